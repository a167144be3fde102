/** A script with this nonce is allowed by the page's policy: see build/policy.ts. */
const nonce = document.currentScript?.nonce ?? '';

/** Loads a style sheet or a classic script. Scripts run in the order of the calls. If the file can't be fetched, the error's message is its address. */
export function loadFile(address: string): Promise<void> {
  const element = new URL(address).pathname.endsWith('.css')
    ? Object.assign(document.createElement('link'), { rel: 'stylesheet', href: address })
    : Object.assign(document.createElement('script'), { async: false, nonce, src: address });
  return new Promise((resolve, reject) => {
    element.onload = () => resolve();
    element.onerror = () => {
      element.remove();
      reject(new Error(address.replace(/\?.*/, '')));
    };
    document.head.append(element);
  });
}
