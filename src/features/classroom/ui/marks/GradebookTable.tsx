import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { Assignment, GradebookRow } from '../../model/marks/assignments.ts';
import { entryOf, totalSoFar, type Moment } from '../../model/marks/entry.ts';
import { unnumbered } from '../../model/people.ts';
import { classWords, markWords } from '../../words/index.ts';
import { detailsOf } from '../people/describe.ts';
import { momentText } from '../term/dates.ts';
import { MarkView } from './MarkView.tsx';
import * as css from './marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly assignments: readonly Assignment[];
  readonly rows: readonly GradebookRow[];
  readonly moment: Moment;
  /** Undefined if the assignments can't be changed. */
  readonly onAssignment: ((assignment: Assignment) => void) | undefined;
  readonly onLearner: (id: string) => void;
}

/** A row for each person, and a column for each assignment. */
export function GradebookTable({ locale, assignments, rows, moment, onAssignment, onLearner }: Props): JSX.Element {
  const w = markWords[locale];
  const namesakes = new Set(rows.flatMap(({ name }) => (name === unnumbered(name) ? [] : unnumbered(name))));
  return (
    <div class={css.gradebook}>
      <table aria-label={w.gradebook} style={{ '--columns': assignments.length }}>
        <thead>
          <tr>
            <th scope="col">{classWords[locale].learner}</th>
            {assignments.map((assignment) => (
              <th scope="col" key={assignment.item}>
                {onAssignment ? (
                  <button type="button" aria-haspopup="dialog" onClick={() => onAssignment(assignment)}>
                    {assignment.title[locale]}
                  </button>
                ) : (
                  assignment.title[locale]
                )}
                {!assignment.isExam && (
                  <small>
                    {assignment.due === undefined ? w.noDueDate : fill(w.due, { date: momentText(assignment.due) })}
                  </small>
                )}
              </th>
            ))}
            <th scope="col">{w.total}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const entries = assignments.map((assignment) => entryOf(row, assignment));
            return (
              <tr key={row.id}>
                <th scope="row">
                  <button type="button" aria-haspopup="dialog" onClick={() => onLearner(row.id)}>
                    {row.name}
                  </button>
                  {namesakes.has(unnumbered(row.name)) && <small>{detailsOf(row)}</small>}
                </th>
                {entries.map((entry) => (
                  <td key={entry.item}>
                    <MarkView {...{ w, entry, moment }} />
                  </td>
                ))}
                <td class="num">{totalSoFar(entries).join(' / ')}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
