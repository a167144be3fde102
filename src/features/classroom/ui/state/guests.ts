import { BrowserBackend } from '../../../../client/storage/browser.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import { acrossProfiles, pageProfile, profilePrefix } from '../../../../ui/storage/course-storage.ts';
import { localStore, tabStore } from '../../../../ui/storage/safe-store.ts';
import { connectToClass, type ClassConnection } from '../../model/server-connection.ts';
import { keepGuestToken, membership, membershipKey, type GuestToken, type Membership } from './membership.ts';
import { guestProfiles, setGuestProfile, switchTo } from './people.ts';
import { eraseWork } from './sign-out.ts';
import { hasUnsentWork } from './unsent-work.ts';

/*
 * A guest is a learner who has asked not to be remembered. Their token is only in `sessionStorage`, so it goes with their
 * last tab. A page can't reliably clean up as it closes, so the next one to load deletes their work.
 */

/** Milliseconds for which a new tab waits for one of the guest's other tabs to answer. */
const patience = 2_000;

const signedOutKey = (): string => acrossProfiles('swarmbox:guest-signed-out');
const openChannel = (): BroadcastChannel => new BroadcastChannel(acrossProfiles('swarmbox:guest'));

/** Whether the page shows a guest's work, in a tab that doesn't have their token. */
export const lacksGuestToken = (): boolean =>
  guestProfiles().some(({ profile }) => profile === pageProfile()) && !membership();

/** Whether this tab has just signed a guest out. It says so only once. */
export function takeSignOutNotice(): boolean {
  const isSet = tabStore.readText(signedOutKey()) !== undefined;
  tabStore.writeText(signedOutKey(), undefined);
  return isSet;
}

/** Deletes the work of guests who have left, unless their class is still waiting for some of it. */
async function eraseFormerGuests(post: ClassConnection['post']): Promise<void> {
  for (const { profile, code, id } of guestProfiles()) {
    const current = localStore.readJson<Membership>(membershipKey())?.profile;
    if (profile === pageProfile() || profile === current) continue;
    if (hasUnsentWork(profile) && (await post<{ isEnrolled: boolean }>('enrolled', { code, id })).isEnrolled) continue;
    await eraseWork(new LabStore(new BrowserBackend(profilePrefix(profile))));
    setGuestProfile(profile, undefined);
  }
}

function askOtherTabs(): Promise<GuestToken | undefined> {
  const channel = openChannel();
  return new Promise<GuestToken | undefined>((resolve) => {
    channel.onmessage = ({ data }: MessageEvent<GuestToken | 'ask'>) => {
      if (data !== 'ask' && data.profile === pageProfile()) resolve(data);
    };
    channel.postMessage('ask');
    setTimeout(() => resolve(undefined), patience);
  }).finally(() => channel.close());
}

/** Takes the token from another of the guest's tabs. If none is open, the guest has gone. */
async function resumeOrSignOut(): Promise<void> {
  const { code } = guestProfiles().find(({ profile }) => profile === pageProfile())!;
  const token = await askOtherTabs();
  if (token && keepGuestToken(token) && membership()) return location.reload();
  // Somebody else may have joined in another tab by now.
  const isStillTheirs = (localStore.readJson<Membership>(membershipKey())?.profile ?? pageProfile()) === pageProfile();
  if (!isStillTheirs) return location.reload();
  if (!switchTo(undefined)) return;
  tabStore.writeText(signedOutKey(), 'yes');
  // The address of the page for joining may have the next person's link in it.
  if (location.href.startsWith(pageAddress('join/'))) location.reload();
  else location.replace(pageAddress(`join/#${code}`));
}

/** Call this once on each page that can join a class. If `lacksGuestToken`, it loads another page. */
export function attendToGuests(): void {
  if (lacksGuestToken()) return void resumeOrSignOut();
  // The guest may have left in another tab.
  if (!membership()) keepGuestToken(undefined);
  const channel = openChannel();
  channel.onmessage = ({ data }) => {
    const member = membership();
    if (data === 'ask' && member?.isGuest) channel.postMessage({ profile: member.profile, token: member.token });
  };
  // The next page tries again.
  eraseFormerGuests(connectToClass(siteRoot()).post).catch(() => undefined);
}
