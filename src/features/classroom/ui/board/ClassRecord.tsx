import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { toCsv } from '../../../../text/csv.ts';
import type { LearnerRow, LessonRecord } from '../../model/protocol.ts';
import { scoreIn } from '../state/revisions.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classWords, markWords } from '../../words/index.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import type { LessonChoice } from '../teach/LessonOptions.tsx';
import type { TabProps } from './tab-props.ts';
import * as css from '../class.module.css';
import * as resultsTableCss from '../../../../ui/controls/results-table.module.css';

interface Props {
  readonly locale: Locale;
  readonly code: string;
  readonly learners: readonly LearnerRow[];
  readonly lessons: readonly LessonChoice[];
}

const recordOf = ({ records }: LearnerRow, { id }: LessonChoice): LessonRecord | undefined =>
  records.find(({ lesson }) => lesson === id);

/** A line for each learner and lesson. Someone who has opened none has empty cells. */
function csvOf({ locale, learners, lessons }: Props): string {
  const w = classWords[locale];
  return toCsv([
    [w.learner, w.lesson, w.solvedCount, w.stepCount, w.hintsUsed, w.shownCount],
    ...byName(learners, locale).flatMap((row): (readonly (string | number)[])[] => {
      const lines = lessons.flatMap((lesson) => {
        const record = recordOf(row, lesson);
        return record
          ? [[row.name, lesson.title, ...scoreIn(lesson, record), record.hints, record.shown?.length ?? 0] as const]
          : [];
      });
      return lines.length > 0 ? lines : [[row.name, '', '', '', '', ''] as const];
    }),
  ]);
}

/** The most lessons in one table: as many as fit across a sheet of A4 or Letter. */
const maxColumns = 12;

const byName = (learners: readonly LearnerRow[], locale: Locale): LearnerRow[] =>
  learners.toSorted((a, b) => a.name.localeCompare(b.name, locale));

/** How far everyone got in every lesson, by their own pages' reports. It's large, so it's only drawn while it's open. */
export function ClassRecord({ locale, board, lessons }: TabProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class={css.record} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{classWords[locale].record}</summary>
      {isOpen && (
        <Sheets
          {...{ locale, lessons }}
          code={board.teacher.code}
          learners={board.rows.value.filter(({ teacher }) => !teacher)}
        />
      )}
    </details>
  );
}

/** Columns are headed by numbers, which a legend explains. */
function Sheets(props: Props): JSX.Element {
  const { locale, code, learners, lessons } = props;
  const w = classWords[locale];
  const taught = lessons.filter((lesson) => learners.some((row) => recordOf(row, lesson)));
  const tables = Array.from({ length: Math.max(1, Math.ceil(taught.length / maxColumns)) }, (_, i) =>
    taught.slice(i * maxColumns, (i + 1) * maxColumns),
  );
  const caption = fill(w.recordOf, {
    code,
    date: new Date().toLocaleDateString(document.documentElement.lang, { dateStyle: 'long' }),
  });
  return (
    <>
      <p class="mute">{markWords[locale].recordHelp}</p>
      {tables.map((columns, i) => (
        <RecordTable key={i} {...{ locale, caption }} lessons={columns} learners={byName(learners, locale)} />
      ))}
      <RecordButtons {...props} />
    </>
  );
}

function RecordTable(props: {
  locale: Locale;
  caption: string;
  lessons: readonly LessonChoice[];
  learners: readonly LearnerRow[];
}): JSX.Element {
  const { locale, caption, lessons, learners } = props;
  const w = classWords[locale];
  const headingOf = ({ id, folder, place }: LessonChoice): string =>
    id === folder ? place : fill(w.challengeColumn, { n: place });
  const wasShown = (record: LessonRecord | undefined): boolean => (record?.shown?.length ?? 0) > 0;
  return (
    <div class={css.sheet}>
      <div class={resultsTableCss.scroll}>
        <table class={resultsTableCss.board}>
          <caption>{caption}</caption>
          <thead>
            <tr>
              <th scope="col">{w.learner}</th>
              {lessons.map((lesson) => (
                <th scope="col" key={lesson.id} title={lesson.title} aria-label={lesson.title}>
                  {headingOf(lesson)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {learners.map((row) => (
              <tr key={row.id}>
                <th scope="row">{row.name}</th>
                {lessons.map((lesson) => {
                  const record = recordOf(row, lesson);
                  const [solved, all] = scoreIn(lesson, record ?? { solved: [] });
                  return (
                    <td
                      key={lesson.id}
                      class={`num ${record && solved === all && !wasShown(record) ? resultsTableCss.solved : ''}`}
                    >
                      {record ? `${solved} / ${all}${wasShown(record) ? '*' : ''}` : '–'}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <ul class={css.columns}>
        {lessons.map((lesson) => (
          <li key={lesson.id}>
            <b>{headingOf(lesson)}</b> {lesson.name[locale]}
          </li>
        ))}
        {learners.some((row) => lessons.some((lesson) => wasShown(recordOf(row, lesson)))) && <li>{w.shownNote}</li>}
      </ul>
    </div>
  );
}

/** Saves or prints the record. */
function RecordButtons(props: Props): JSX.Element {
  const w = classWords[props.locale];
  const save = (): void => saveFile(`${props.code}.csv`, csvOf(props), 'text/csv');
  return (
    <div class="row">
      <button type="button" class="btn s" onClick={save}>
        {w.csv}
      </button>
      <button type="button" class="btn s" onClick={() => print()}>
        {w.print}
      </button>
    </div>
  );
}
