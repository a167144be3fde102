/** A script with this nonce is allowed by the page's policy: see build/policy.ts. */
const nonce = document.currentScript?.nonce ?? '';

/** Loads a style sheet or a classic script. Scripts run in the order of the calls. Rejects if the file can't be fetched. */
export function loadFile(address: string): Promise<void> {
  const element = new URL(address).pathname.endsWith('.css')
    ? Object.assign(document.createElement('link'), { rel: 'stylesheet', href: address })
    : Object.assign(document.createElement('script'), { async: false, nonce, src: address });
  return new Promise((resolve, reject) => {
    element.onload = () => resolve();
    element.onerror = () => {
      element.remove();
      reject(new Error('not loaded'));
    };
    document.head.append(element);
  });
}
