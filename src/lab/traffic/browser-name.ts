/** The name of the browser's machine in requests and hops. */
export const browserName = 'browser';
