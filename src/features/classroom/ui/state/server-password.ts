import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { tabStore } from '../../../../ui/storage/safe-store.ts';
import { stopAsking } from '../../../../ui/storage/visit.ts';

/* The password for creating classes. The tab keeps it while the teacher reads other pages, until Visit.astro drops it. */

const key = (): string => acrossProfiles('swarmbox:server-password');

export const keepServerPassword = (password: string): void => void tabStore.writeText(key(), password || undefined);

export const forgetServerPassword = (): void => keepServerPassword('');

/** From the link that the server has printed, or else from the tab. It leaves the address, which may be projected. */
export function serverPassword(): string {
  const linked = new URLSearchParams(location.hash.slice(1)).get('password');
  if (linked === null) return tabStore.readText(key()) ?? '';
  keepServerPassword(linked);
  if (stopAsking()) history.replaceState(null, '', location.pathname + location.search);
  return linked;
}
