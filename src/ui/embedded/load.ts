/** A script with this nonce is allowed by the page's policy: see build/policy.ts. */
const nonce = document.currentScript?.nonce ?? '';

/** Loads a classic script. Several scripts run in the order of the calls. Rejects where the file cannot be fetched. */
export function loadScript(address: string): Promise<void> {
  const script = document.createElement('script');
  script.async = false;
  script.nonce = nonce;
  script.src = address;
  return loaded(script);
}

export function loadStyles(address: string): Promise<void> {
  const link = document.createElement('link');
  link.rel = 'stylesheet';
  link.href = address;
  return loaded(link);
}

function loaded(element: HTMLElement): Promise<void> {
  return new Promise((resolve, reject) => {
    element.onload = () => resolve();
    element.onerror = () => {
      element.remove();
      reject(new Error('not loaded'));
    };
    document.head.append(element);
  });
}
