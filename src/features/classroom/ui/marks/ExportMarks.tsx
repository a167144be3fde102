import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { Assignment, GradebookRow } from '../../model/marks/assignments.ts';
import { entryOf, type Moment } from '../../model/marks/entry.ts';
import {
  canvasCsv,
  countEmptyCells,
  lmsTable,
  moodleColumns,
  moodleCsv,
  moodleKeyOf,
  spreadsheetCsv,
} from '../../model/marks/gradebook-csv.ts';
import { classWords, markWords } from '../../words/index.ts';
import { statusText } from './mark-text.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly code: string;
  readonly assignments: readonly Assignment[];
  readonly rows: readonly GradebookRow[];
  readonly moment: Moment;
}

const tick = (label: string, isChecked: boolean, onChange: (isChecked: boolean) => void): JSX.Element => (
  <label class={formsCss.tick}>
    <input type="checkbox" checked={isChecked} onChange={(event) => onChange(event.currentTarget.checked)} />
    {label}
  </label>
);

/** Saves the gradebook as CSV, and says what the files leave out and what an LMS will do with them. */
export function ExportMarks({ locale, code, assignments, rows, moment }: Props): JSX.Element {
  const w = markWords[locale];
  const [only, setOnly] = useState<string>();
  const [countsLateWork, setCountsLateWork] = useState(true);
  const [hasZeros, setHasZeros] = useState(false);
  const options = { language: locale, countsLateWork, zeroIfMissingAt: hasZeros ? moment : undefined };
  const chosen = assignments.filter(({ item }) => only === undefined || item === only);
  const entries = rows.flatMap((row) => chosen.map((assignment) => entryOf(row, assignment)));
  const unsettled = entries.filter(({ mark, override }) => !override && (mark?.isGrading || mark?.unconfirmed)).length;
  const table = lmsTable(assignments, rows, options, only);
  const empty = countEmptyCells(table);
  const key = moodleKeyOf(rows);
  const column = moodleColumns[key];
  const unknown = rows.filter(({ identity }) => !identity[key]).map(({ name }) => name);
  const sheet = (): string =>
    spreadsheetCsv(chosen, rows, options, {
      person: [classWords[locale].learner, w.studentId, w.email],
      summary: [w.section, w.total, w.outOf],
      status: w.status,
      statusOf: (entry) => statusText(entry, moment, w),
    });
  const fileName = (kind: string): string =>
    `${[code, kind, only?.replace('/', '-'), !countsLateWork && 'on-time'].filter(Boolean).join('-')}.csv`;
  const offer = (kind: keyof typeof w.csv, csv: () => string, help: string): JSX.Element => (
    <div class={formsCss.field}>
      <button type="button" class="btn" onClick={() => saveFile(fileName(kind), csv(), 'text/csv')}>
        {w.csv[kind]}
      </button>
      <small>{help}</small>
    </div>
  );
  const hasExcused = entries.some(({ override }) => override?.score === 'excused');
  return (
    <div class={formsCss.fields}>
      {assignments.length > 1 && (
        <label>
          <span>{w.exportWhat}</span>
          <select value={only ?? ''} onChange={(event) => setOnly(event.currentTarget.value || undefined)}>
            <option value="">{w.allAssignments}</option>
            {assignments.map(({ item, title }) => (
              <option key={item} value={item}>
                {title[locale]}
              </option>
            ))}
          </select>
        </label>
      )}
      {unsettled > 0 && <p class={css.caution}>{fill(w.unsettled, { n: unsettled })}</p>}
      {tick(w.countLate, countsLateWork, setCountsLateWork)}
      {tick(w.missingAsZero, hasZeros, setHasZeros)}
      {offer('marks', sheet, w.sheetHelp)}
      <p role="status" class={empty > 0 ? css.caution : ''}>
        {table.lines.length === 0 ? w.noMarksYet : empty > 0 ? w.oneAtATime : w.noEmptyCells}
      </p>
      {table.lines.length > 0 && empty === 0 && (
        <>
          {offer('canvas', () => canvasCsv(table), w.canvasHelp)}
          {unknown.length < rows.length &&
            offer(
              'moodle',
              () => moodleCsv(table),
              `${fill(w.moodleHelp, { column })} ${hasExcused ? w.moodleExcused : ''}`,
            )}
          {unknown.length > 0 && (
            <p class={css.caution}>
              {unknown.length < rows.length ? fill(w.notInMoodle, { column, names: unknown.join(', ') }) : w.noMoodle}
            </p>
          )}
        </>
      )}
    </div>
  );
}
