import { useLayoutEffect } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import type { LearnerRow } from '../../../model/protocol.ts';
import { classWords } from '../../../words/index.ts';
import type { BoardState } from '../../state/board.ts';
import type { LessonChoice } from '../../teach/LessonOptions.tsx';
import { hasFinished, lessonForColumns, lessonOf, stepNumber } from '../../state/board-lessons.ts';
import { hasHandUp, isAttending, isAway, isStuck } from '../../state/board-order.ts';
import { placesInExam } from '../../state/tally.ts';
import { LearnerLine } from './LearnerLine.tsx';
import { StepHexagon } from './StepCells.tsx';
import * as css from './learner-table.module.css';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  /** In the order of the rows. */
  readonly learners: readonly LearnerRow[];
  /** Every revision of every lesson. */
  readonly revisions: readonly LessonChoice[];
  readonly now: number;
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

/** Browsers drop the focus of an element that is moved, as a row is when the order changes. */
function useFocusAcrossMoves(): void {
  const focused = document.activeElement;
  useLayoutEffect(() => {
    if (focused instanceof HTMLElement && document.activeElement === document.body && focused !== document.body)
      focused.focus({ preventScroll: true });
  });
}

/** The whole class in one table, so that those who need help are on top whichever lesson they're in. */
export function LearnerTable({ locale, board, learners, revisions, now, chosen, onChoose }: Props): JSX.Element {
  const w = classWords[locale];
  useFocusAcrossMoves();
  const shift = board.lastingAction('shift')?.shift ?? undefined;
  const columns = shift ? undefined : lessonForColumns(learners, revisions, board.lesson, now);
  const inLesson = learners.filter((row) => isAttending(row, now) && lessonOf(row, revisions) === columns);
  const steps = columns ? inLesson.map((row) => stepNumber(row, columns)) : [];
  const count = (test: typeof isAway): number => learners.filter((row) => test(row, now)).length;
  const figures = [
    ['present', learners.length - count(isAway)],
    ['stuck', shift ? undefined : count(isStuck)],
    ['hands', count(hasHandUp) || undefined],
    ['mean', steps.length > 0 ? (steps.reduce((sum, n) => sum + n) / steps.length).toFixed(1) : undefined],
    [
      'finished',
      shift
        ? placesInExam(shift, learners, now).finished
        : columns && inLesson.filter((row) => hasFinished(row, columns)).length,
    ],
  ] as const;
  const longestName = Math.max(...learners.map(({ name }) => name.length));
  return (
    <>
      <div class={css.classSummary}>
        {figures.map(
          ([name, figure]) =>
            figure !== undefined && (
              <span key={name}>
                <b>{figure}</b> {fill(w.summary[name], { n: learners.length })}
              </span>
            ),
        )}
        {columns && (
          <span class={css.stepKey} aria-hidden="true">
            {(['solved', 'doing', 'stuck', 'open'] as const).map((state) => (
              <span key={state}>
                <StepHexagon state={state} /> {w[state]}
              </span>
            ))}
          </span>
        )}
      </div>
      <table
        class={css.learnerTable}
        aria-label={w.learners}
        style={{ '--steps': columns?.steps.length ?? 1, '--letters': longestName }}
      >
        <thead>
          <tr>
            <th scope="col" class={css.learner}>
              {columns && (
                <span class={css.stepLabels} aria-hidden="true">
                  <b>{w.stepLabels.step}</b> <small>{w.stepLabels.count}</small>
                </span>
              )}
              {w.learner}
            </th>
            {columns?.steps.map(({ id, title }, i) => {
              const reached = steps.filter((n) => n > i).length;
              const label = fill(w.stepColumn, { n: i + 1, title, count: reached });
              return (
                <th scope="col" class={css.mark} key={id} title={label} aria-label={label}>
                  <b>{i + 1}</b> <small>{reached}</small>
                </th>
              );
            }) ?? (
              <th scope="col" class={css.place}>
                {w.place}
              </th>
            )}
            <th scope="col" class={css.spent}>
              {w.time}
            </th>
            <th scope="col" class={css.held}>
              {columns && <b>{columns.title}</b>} {w.heldBy}
            </th>
          </tr>
        </thead>
        <tbody>
          {learners.map((row) => (
            <LearnerLine
              key={row.id}
              {...{ locale, row, columns, shift, now }}
              lesson={lessonOf(row, revisions)}
              isChosen={row.id === chosen}
              onChoose={() => onChoose(row.id)}
              onLower={() => void board.act({ type: 'lower' }, [row.id])}
            />
          ))}
        </tbody>
      </table>
    </>
  );
}
