import { tabStore } from '../storage/safe-store.ts';

const key = 'swarmbox:leaving-language';

/**
 * Offline, the service worker answers a link to a language that isn't stored with the same page again. Returns whether
 * that's how this page was reached, and watches its own links for the next one.
 */
export function hasLanguageLinkFailed(): boolean {
  const left = tabStore.readText(key);
  tabStore.writeText(key, undefined);
  for (const link of document.querySelectorAll<HTMLElement>('a[data-language]'))
    link.addEventListener('click', ({ ctrlKey, metaKey, shiftKey }) => {
      if (!ctrlKey && !metaKey && !shiftKey) tabStore.writeText(key, location.pathname);
    });
  return left === location.pathname;
}
