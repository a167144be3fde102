import { useMemo } from 'preact/hooks';
import type { JSX } from 'preact';
import { isLong } from '../../../../../ui/controls/CommandWords.tsx';
import { Icon } from '../../../../../ui/controls/icons.tsx';
import { richText } from '../../../../../ui/controls/RichText.tsx';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import type { LearnerRow } from '../../../model/protocol.ts';
import type { LessonChoice } from '../../teach/LessonOptions.tsx';
import { classWords, type ClassWords } from '../../../words/index.ts';
import { hasFinished, stepNumber } from '../../state/board-lessons.ts';
import { hasHandUp, isAway, isStuck } from '../../state/board-order.ts';
import { incidentCount, placeInExam } from '../../state/tally.ts';
import { durationInWords } from '../durations.ts';
import { StepCells, type StepState } from './StepCells.tsx';
import * as css from './learner-table.module.css';

interface Props {
  readonly locale: Locale;
  readonly row: LearnerRow;
  /** The learner's lesson, and the one whose steps the table has columns for. */
  readonly lesson: LessonChoice | undefined;
  readonly columns: LessonChoice | undefined;
  /** The exam that is running. */
  readonly shift: string | undefined;
  readonly now: number;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly onLower: () => void;
}

/** A learner's row in the table. */
export function LearnerLine({
  locale,
  row,
  lesson,
  columns,
  shift,
  now,
  isChosen,
  onChoose,
  onLower,
}: Props): JSX.Element {
  const w = classWords[locale];
  const { standing } = row;
  const [stuck, away, hand] = [isStuck(row, now), isAway(row, now), hasHandUp(row, now)];
  // The row is drawn every second for its times. These cells are most of it, and rarely change.
  const progress = useMemo(
    () =>
      columns && (row.standing ? lesson === columns : row.lab === 0) ? (
        <StepCells w={w} states={columns.steps.map(({ id }) => stateOf(row, id, stuck))} />
      ) : (
        <td class={css.place} colSpan={columns?.steps.length} title={shift ? undefined : lesson?.title}>
          {placeOf(row, lesson, shift, w)}
        </td>
      ),
    [w, row, lesson, columns, shift, stuck],
  );
  const command = useMemo(() => standing?.command && <Command line={standing.command} />, [standing?.command]);
  const spent = standing?.shift ? standing.shift.seconds * 1000 : row.heldSince && now - row.heldSince;
  const unmet = stuck ? standing?.unmet?.text[locale] : undefined;
  return (
    <tr
      class={stuck ? css.stuck : hand ? css.asking : away ? css.away : ''}
      aria-current={isChosen ? 'true' : undefined}
    >
      <th scope="row" class={css.learner}>
        <button type="button" onClick={onChoose}>
          {row.name}
        </button>
        {hand && <span class="vh">{w.hand}</span>}
      </th>
      {progress}
      <td class={css.spent}>
        {!shift && lesson && hasFinished(row, lesson) ? (
          <span class={css.finished}>{w.finished}</span>
        ) : (
          !away && spent !== undefined && durationInWords(spent, w)
        )}
      </td>
      <td class={css.held}>
        <div>
          {unmet && <Icon name="cross" size={12} />}
          <p class="grow">
            {standing?.runs && !away && <b class={css.warn}>{w.runs} </b>}
            {row.tooLarge && <b class={css.warn}>{w.labTooLarge} </b>}
            {unmet ? richText(unmet) : command}
            {row.seen === 0 && w.notHereYet}
          </p>
          {hand && (
            <button type="button" class="btn s" onClick={onLower}>
              <Icon name="flag" size={12} /> {w.lower}
            </button>
          )}
          {!unmet && !hand && row.seen > 0 && (
            <small>
              {fill(away ? w.lastSeen : w.timeAgo, {
                time: durationInWords(now - (away ? row.seen : (row.commandSince ?? row.seen)), w),
              })}
            </small>
          )}
        </div>
      </td>
    </tr>
  );
}

/** Wraps between words. Unlike in a lesson, a long word such as a token wraps too, so that nothing is out of sight. */
const Command = ({ line }: { line: string }): JSX.Element => (
  <code class={css.command}>
    {line.split(/(\s+)/).map((word, i) =>
      i % 2 === 1 || isLong(word) ? (
        word
      ) : (
        <span key={i} class="w">
          {word}
        </span>
      ),
    )}
  </code>
);

function stateOf({ standing }: LearnerRow, step: string, stuck: boolean): StepState {
  if (standing?.shown?.includes(step)) return 'shown';
  if (standing?.solved.includes(step)) return 'solved';
  if (standing?.step !== step) return 'open';
  return stuck ? 'stuck' : 'doing';
}

/** Where a learner is, if the table's columns can't show it. */
function placeOf(row: LearnerRow, lesson: LessonChoice | undefined, exam: string | undefined, w: ClassWords): string {
  if (row.seen === 0) return '';
  const shift = exam ?? row.standing?.shift?.id;
  if (shift !== undefined) {
    const place = placeInExam(shift, row);
    return typeof place === 'string' ? w[place] : fill(w.placeInExam, { n: place + 1, all: incidentCount(shift) });
  }
  if (!lesson) return w.freeLab;
  const [n, all] = [stepNumber(row, lesson), lesson.steps.length];
  return n > 0 && all > 1 ? fill(w.placeInLesson, { lesson: lesson.label, n, all }) : lesson.title;
}
