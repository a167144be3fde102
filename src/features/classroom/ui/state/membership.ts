import { acrossProfiles, pageProfile } from '../../../../ui/storage/course-storage.ts';
import { localStore, tabStore } from '../../../../ui/storage/safe-store.ts';

/* The class that this browser takes part in. */

/** A message to the learner, which is shown until they close it. */
export interface TeacherMessage {
  readonly n: number;
  readonly type: 'hint' | 'message' | 'lesson';
  /** The teacher's text, or the ID of the lesson that the class continues with. */
  readonly text: string;
  /** The title of that lesson. */
  readonly title?: string | undefined;
}

export interface Membership {
  readonly code: string;
  readonly id: string;
  readonly token: string;
  readonly name: string;
  /** The number of the teacher's last action that the page has received. */
  readonly heard: number;
  /** The notes that the learner has not closed. */
  readonly notes?: readonly TeacherMessage[];
  readonly hand?: boolean;
  /** The learner has just joined with the code, and has yet to be told about their personal link. */
  readonly isNew?: boolean;
  /** The profile that holds the learner's work. By default it's the browser owner's, as for a teacher's own lab. */
  readonly profile?: string;
  /** The learner has asked not to be remembered, so only their tabs have the token: see guests.ts. */
  readonly isGuest?: boolean | undefined;
}

export const membershipKey = (): string => acrossProfiles('swarmbox:class');

/** A guest's token, with the profile that it belongs to. */
export type GuestToken = Pick<Membership, 'profile' | 'token'>;

const tokenKey = (): string => acrossProfiles('swarmbox:guest-token');

export const keepGuestToken = (guest: GuestToken | undefined): boolean =>
  tabStore.writeJson(tokenKey(), guest && { profile: guest.profile, token: guest.token });

/** The browser's current membership, which may be that of somebody who has joined since the page was loaded. */
export function storedMembership(key = membershipKey()): Membership | undefined {
  const member = localStore.readJson<Membership>(key);
  if (!member?.isGuest) return member;
  const kept = tabStore.readJson<GuestToken>(tokenKey());
  return kept && kept.profile === member.profile ? { ...member, token: kept.token } : undefined;
}

/** Returns false if storage is blocked or full. */
export function storeMembership(member: Membership | undefined): boolean {
  if (member?.isGuest) return keepGuestToken(member) && localStore.writeJson(membershipKey(), { ...member, token: '' });
  keepGuestToken(undefined);
  return localStore.writeJson(membershipKey(), member);
}

/** The membership of the person whose work the page shows. */
export function membership(): Membership | undefined {
  const member = storedMembership();
  return (member?.profile ?? '') === pageProfile() ? member : undefined;
}

/** Changes or ends a membership, unless the learner has left or somebody else has joined in another tab. */
export function updateMembership({ token }: Membership, changed: Membership | undefined): void {
  const stored = storedMembership();
  if (stored?.token !== token) return;
  // If storage is full, the teacher's latest messages are shown again after a reload.
  // Whether the learner is remembered may have changed in another tab.
  storeMembership(changed && { ...changed, isGuest: stored.isGuest });
}
