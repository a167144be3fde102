import { fill } from '../../../../ui/words/index.ts';
import type { Assignment, Entry, Mark } from '../../model/marks/assignments.ts';
import { isOver, outOf, pointsFor, type Moment } from '../../model/marks/entry.ts';
import type { MarkWords } from '../../words/index.ts';
import { momentText } from '../term/dates.ts';

/** What the replays have earned. */
export const scoreText = (assignment: Assignment, { score, isGrading, unconfirmed }: Mark): string =>
  `${score === 0 && (isGrading || unconfirmed) ? '?' : pointsFor(assignment, score)} / ${outOf(assignment)}`;

/** What there is to say about a mark besides its score. */
function notesOn({ score, late, isGrading, unconfirmed, shown, sameAs }: Mark, w: MarkWords): string[] {
  return [
    score === 0 && !isGrading && !unconfirmed && w.nothingSolved,
    score > 0 && !late && w.onTime,
    isGrading && w.grading,
    late && (late === score ? w.late : fill(w.partlyLate, { n: late })),
    unconfirmed && fill(w.unconfirmedCount, { n: unconfirmed }),
    shown && fill(w.shownCount, { n: shown }),
    sameAs && fill(w.sameAs, { names: sameAs.join(', ') }),
  ].filter((note) => typeof note === 'string');
}

export function statusText(entry: Entry, moment: Moment, w: MarkWords): string {
  const { mark, override, isExtended, due } = entry;
  const work = mark ? notesOn(mark, w) : [isOver(entry, moment) ? w.missing : w.notStarted];
  return [
    ...(override
      ? [fill(override.score === 'excused' ? w.excusedBecause : w.overriddenBecause, { reason: override.reason })]
      : []),
    ...(override && mark ? [fill(w.earned, { score: scoreText(entry, mark) })] : []),
    ...(isExtended ? [due === undefined ? w.waived : fill(w.extendedTo, { date: momentText(due) })] : []),
    ...(override && !mark ? [] : work),
  ].join('; ');
}
