import type { PeopleWords } from '../../words/index.ts';
import type { WorkCopy } from '../state/work-copy.ts';

/** What a learner who isn't remembered must know before they leave. */
export const guestWarning = (w: PeopleWords, { status }: WorkCopy): string =>
  status.value === 'unsent' ? `${w.guestLeavingUnsent} ${w.guestLeaving}` : w.guestLeaving;
