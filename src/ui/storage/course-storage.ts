import { localStore, tabStore } from './safe-store.ts';

/*
 * Prefixes for the names of keys, databases and channels. Sites of different courses may share an origin, so each course has
 * its own; ours has none. People may share a browser, so each profile adds another; the browser's owner has none.
 *
 * Visit.astro looks up the profile once, as the page loads. An open page therefore never mixes two people's work.
 */

const ofPage = (name: string): string =>
  typeof document === 'undefined' ? '' : (document.documentElement.dataset[name] ?? '');

export const coursePrefix = (): string => ofPage('courseStorage');

/** The ID of the profile whose work the page shows; empty for the browser's owner. */
export const pageProfile = (): string => ofPage('profile');

/** The prefix of the course, followed by that of the profile. */
export const storagePrefix = (): string => ofPage('storage');

/** The name under which the page's course stores something of the person who is using it. */
export const inCourse = (name: string): string => storagePrefix() + name;

/** The name under which the page's course stores something for the whole browser, such as a teacher's classes. */
export const acrossProfiles = (name: string): string => coursePrefix() + name;

/** What `storagePrefix` is on the pages of a profile other than the owner's. */
export const profilePrefix = (id: string): string => acrossProfiles(`profile:${id}:`);

const profileKey = (): string => acrossProfiles('swarmbox:profile');

/** Chooses the profile for all pages that load from now on, outside a visit. Returns false if storage is blocked or full. */
export const switchProfile = (id: string): boolean => localStore.writeText(profileKey(), id === '' ? undefined : id);

/** Loads the page again, without the fragment, which holds the previous person's place or lab. */
export const reopenPage = (): void => location.replace(location.pathname + location.search);

/**
 * Reopens the page if another tab switches the profile, or if Back returns to the page after a switch. Other events are
 * ignored: a page that has switched the profile itself may be on its way to another page, which reopening would cancel.
 */
export function followProfile(): void {
  addEventListener('storage', onStorage);
  addEventListener('pageshow', onPageShow);
  // Another tab may have switched it while this script was loading.
  reopenIfSwitched();
}

function onStorage({ key }: StorageEvent): void {
  // There's no key when the storage has been cleared.
  if (key === null || key === profileKey()) reopenIfSwitched();
}

function onPageShow({ persisted }: PageTransitionEvent): void {
  if (persisted) reopenIfSwitched();
}

function reopenIfSwitched(): void {
  // A tab that has a visit follows that instead.
  const hasVisit = tabStore.readText(acrossProfiles('swarmbox:visit')) !== undefined;
  if (hasVisit || (localStore.readText(profileKey()) ?? '') === pageProfile()) return;
  // Ask only once, if the page has unsaved edits and its user chooses to stay.
  removeEventListener('storage', onStorage);
  reopenPage();
}
