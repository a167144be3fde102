import { acrossProfiles, pageProfile } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { storeVisit } from '../../../../ui/storage/visit.ts';
import { classVisit, type Membership } from './sign-in.ts';

export type { Membership, TeacherMessage } from './sign-in.ts';

/* The class that this tab takes part in. */

export const membershipKey = (): string => acrossProfiles('swarmbox:class');

/** Before 2.0.0, a learner who had asked not to be remembered was stored without their token. */
export const rememberedMembership = (key = membershipKey()): Membership | undefined =>
  localStore.readJson<Membership>(key, (member) => (member.token ? member : undefined));

/** The current membership, which may be that of somebody who has signed in since the page was loaded. */
export function storedMembership(): Membership | undefined {
  const visit = classVisit();
  return visit ? visit.member : rememberedMembership();
}

/** The membership of the person whose work the page shows. */
export function membership(): Membership | undefined {
  const member = storedMembership();
  return (member?.profile ?? '') === pageProfile() ? member : undefined;
}

/** Changes or ends a membership, unless the learner has signed out or somebody else has signed in. */
export function updateMembership({ token }: Membership, changes: Partial<Membership> | undefined): void {
  const [stored, visit] = [storedMembership(), classVisit()];
  if (stored?.token !== token) return;
  const member = changes && { ...stored, ...changes };
  // If storage is full, the teacher's latest messages are shown again after a reload.
  if (visit) storeVisit({ ...visit, member });
  else localStore.writeJson(membershipKey(), member);
}
