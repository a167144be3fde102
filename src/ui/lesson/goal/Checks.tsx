import type { JSX } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import { richText } from '../../controls/RichText.tsx';
import type { LabPage } from '../../lab/lab-page.ts';
import type { Messages } from '../../words/index.ts';
import { checkRows, type CheckRow } from './check-rows.ts';
import * as css from './goal.module.css';

/** The checks of a step with their present results; none until the page has its lesson. */
export function checksOf(page: LabPage | undefined, id: string, words: readonly string[] = []): CheckRow[] {
  const runner = page?.lesson;
  const step = runner?.lesson.steps[runner.indexOf(id)];
  if (!page || !runner || !step) return [];
  const rows = checkRows(step, words, runner.resultsOf(id)?.verdicts ?? runner.progress.isSolved(id), page.locale);
  // Nothing is being checked while the cluster is at another step, even if it looks as if the goal were met.
  if (runner.results && runner.results.step !== id)
    return rows.map((row, i) => (i === 0 && !row.isMet ? { ...row, now: page.t.startStepFirst } : row));
  if (!page.lab.time.isPaused) return rows;
  return rows.map((row) => (row.now && !row.isQuestion ? { ...row, now: `${row.now} ${page.t.goalPaused}` } : row));
}

/** One line for each check, with the present state where it fails. */
export function Checks({ rows, t }: { rows: readonly CheckRow[]; t: Messages }): JSX.Element {
  return (
    <ul class={css.checks}>
      {rows.map(({ words, isMet, now, isStatus }, i) => (
        <li key={i} class={isMet ? css.ok : isStatus ? css.status : css.no}>
          <Icon name={isMet ? 'check' : isStatus ? 'next' : 'circle'} size={14} />
          <span>
            {!isStatus && <span class="vh">{isMet ? t.checkMet : t.toDo} </span>}
            {richText(words)}
            {now && <small>{richText(now)}</small>}
          </span>
        </li>
      ))}
    </ul>
  );
}
