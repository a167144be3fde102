import type { JSX } from 'preact';
import type { LearnerProgress } from '../../model/protocol.ts';
import { toCsv } from '../../../../text/csv.ts';
import {
  clockText,
  isSettled,
  marksTable,
  notesOn,
  resultText,
  scoreOf,
  type ShiftMarks,
} from '../../../on-call/model/shift/marks.ts';
import { isOrdinary, type IncidentGrade } from '../../../on-call/model/shift/verdict.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classShiftWords } from '../../../on-call/words/index.ts';
import { classWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { RowName } from './RowName.tsx';
import * as css from '../class.module.css';
import * as learnerTableCss from './learners/learner-table.module.css';
import * as resultsTableCss from '../../../../ui/controls/results-table.module.css';

export interface ShiftRow extends ShiftMarks {
  /** What a live class calls the shift. */
  readonly title?: string;
  /** The incident that the learner has open, in a live class. */
  readonly working?: LearnerProgress['shift'] | undefined;
}

interface Props<R extends ShiftRow> {
  readonly locale: Locale;
  readonly rows: readonly R[];
  /** Only where the names come from files. */
  readonly onRename?: ((row: R, name: string) => void) | undefined;
}

/** A table of marks for each shift, and a button that saves them all. */
export function ShiftTables<R extends ShiftRow>({ locale, rows, onRename }: Props<R>): JSX.Element | null {
  const w = classShiftWords[locale];
  if (rows.length === 0) return null;
  const save = (): void => saveFile('swarmbox-shift-marks.csv', toCsv(marksTable(rows, locale)), 'text/csv');
  return (
    <>
      {[...new Set(rows.map(({ shift }) => shift))].map((id) => (
        <ShiftTable key={id} {...{ locale, id, onRename }} rows={rows.filter(({ shift }) => shift === id)} />
      ))}
      <div class="row">
        <button type="button" class="btn s" onClick={save}>
          {w.csv}
        </button>
      </div>
    </>
  );
}

function ShiftTable<R extends ShiftRow>({ locale, id, rows, onRename }: Props<R> & { id: string }): JSX.Element {
  const w = classShiftWords[locale];
  const caption = rows[0]!.title ?? fill(w.caption, { id });
  return (
    // The table scrolls sideways, and has nothing else that could take the focus.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div class={resultsTableCss.scroll} role="region" aria-label={caption} tabIndex={0}>
      <table class={`${resultsTableCss.board} ${css.shiftMarks}`}>
        <caption>{caption}</caption>
        <thead>
          <tr>
            <th scope="col">{classWords[locale].learner}</th>
            <th scope="col">{w.marks}</th>
            {rows[0]!.grades.map((_, i) => (
              <th scope="col" key={i}>
                {fill(w.incident, { i: i + 1 })}
              </th>
            ))}
            <th scope="col">{w.notes}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, n) => (
            <tr key={n}>
              <th scope="row" aria-label={row.name}>
                {onRename ? (
                  <RowName locale={locale} name={row.name} onRename={(name) => onRename(row, name)} />
                ) : (
                  row.name
                )}
              </th>
              <td class="num">
                {row.isAbsent ? '–' : `${isSettled(row) ? scoreOf(row) : '?'} / ${row.grades.length}`}
              </td>
              {row.grades.map((grade, i) => (
                <GradeCell
                  key={i}
                  {...{ locale, grade }}
                  working={row.working?.index === i ? row.working : undefined}
                />
              ))}
              <td>{[...(row.file === undefined ? [] : [row.file]), ...notesOn(row, rows, locale)].join(' · ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function GradeCell(props: { locale: Locale; grade: IncidentGrade | null; working: ShiftRow['working'] }): JSX.Element {
  const { locale, grade, working } = props;
  const w = classShiftWords[locale];
  if (!grade) return <td class="mute">{w.grading}</td>;
  if (grade.verdict === 'unfinished' && working)
    return (
      <td>
        <Icon name="play" size={14} /> {w.working} <span class="num">{clockText(working.seconds)}</span>
      </td>
    );
  const isResolved = grade.verdict === 'resolved';
  return (
    <td class={isResolved ? resultsTableCss.solved : isOrdinary(grade.verdict) ? 'mute' : learnerTableCss.stuck}>
      {isResolved && <Icon name="check" size={14} />} {resultText(grade, locale)}
    </td>
  );
}
