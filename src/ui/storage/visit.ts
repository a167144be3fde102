import { acrossProfiles, pageProfile } from './course-storage.ts';
import { localStore, tabStore } from './safe-store.ts';

/*
 * A visit is a sign-in that lasts for as long as one of its tabs runs. Only those tabs have it, in
 * `sessionStorage`. The browser has just its ID, so beginning a visit ends the one before. Visit.astro has the half that
 * runs on every page.
 */

export interface Visit {
  /** The same whenever the same person signs in. It's no secret. */
  readonly id: string;
  /** The profile whose work its tabs show. */
  readonly profile: string;
  /** When it last changed, in milliseconds since 1970. Of two tabs' copies, the later one counts. */
  readonly changed?: number;
}

const key = (): string => acrossProfiles('swarmbox:visit');

/** This tab's visit, with whatever was stored along with it. */
export function currentVisit<V extends Visit>(): V | undefined {
  const visit = tabStore.readJson<V>(key());
  return visit && visit.id === localStore.readText(key()) ? visit : undefined;
}

/** Begins a visit, or changes it in all of its tabs. Returns false if storage is blocked or full. */
export function storeVisit(visit: Visit & Readonly<Record<string, unknown>>): boolean {
  stopAsking();
  const stored = { ...visit, changed: Math.max(Date.now(), (currentVisit()?.changed ?? 0) + 1) };
  if (!tabStore.writeJson(key(), stored) || !localStore.writeText(key(), visit.id)) return false;
  const tabs = new BroadcastChannel(key());
  tabs.postMessage(stored);
  tabs.close();
  return true;
}

/** Ends the browser's visit, in whichever tabs it is. */
export function endVisit(): boolean {
  tabStore.writeText(key(), undefined);
  return localStore.writeText(key(), undefined);
}

/**
 * Keeps this tab from reloading to join another tab's visit. Call it before taking a key out of the address.
 * Returns false if that has already begun, so the key has to stay there.
 */
export function stopAsking(): boolean {
  const dataset = globalThis.document?.documentElement.dataset ?? {};
  if (dataset['visitState'] === 'resuming') return false;
  delete dataset['visitState'];
  return true;
}

/** The name of the learner whose work the page shows; undefined for the browser's owner. */
export function profileName(): string | undefined {
  if (pageProfile() === '') return undefined;
  return (
    currentVisit<Visit & { name?: string }>() ??
    localStore.readJson<{ name?: string }>(acrossProfiles('swarmbox:class'))
  )?.name;
}
