/*
 * Sites of different courses may share an origin, and with it the browser's storage. Each puts its own prefix before the
 * names of its keys, databases and channels. Our own course has none.
 */

export const storagePrefix = (): string =>
  typeof document === 'undefined' ? '' : (document.documentElement.dataset['storage'] ?? '');

/** The name under which the page's course stores something. */
export const inCourse = (name: string): string => storagePrefix() + name;
