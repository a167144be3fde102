import type { Entry } from './assignments.ts';
import { isOver, outOf, type Moment } from './entry.ts';

/** `closed`: the learner hasn't finished it, and can no longer change its mark. */
export type Group = 'toDo' | 'done' | 'closed';

/** Where an assignment goes in a learner's list. */
export function groupOf(entry: Entry, moment: Moment): Group {
  const { mark, override, parts, isExam } = entry;
  // An incident can't be tried again, so a shift is done even without full marks.
  const isDone = mark?.grades?.every((grade) => grade?.verdict !== 'unfinished') ?? mark?.score === parts.length;
  if (isDone || override?.score === outOf(entry)) return 'done';
  return override || (isExam && isOver(entry, moment)) ? 'closed' : 'toDo';
}
