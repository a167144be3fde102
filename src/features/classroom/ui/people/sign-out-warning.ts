import type { PeopleWords } from '../../words/index.ts';
import type { Membership } from '../state/membership.ts';
import type { WorkCopy } from '../state/work-copy.ts';

/** What a learner must know before they sign out. */
export function signOutWarning(w: PeopleWords, { isInLms }: Membership, { status }: WorkCopy): string {
  const wayBack = isInLms ? w.backThroughLms : w.backWithLink;
  return status.value === 'unsent' ? `${w.signOutUnsent} ${wayBack}` : wayBack;
}
