import type { JSX } from 'preact';
import { toCsv } from '../../../classroom/csv.ts';
import type { LearnerRow, LessonRecord } from '../../../classroom/protocol.ts';
import { scoreIn } from '../../state/class/revisions.ts';
import { fill, type Locale } from '../../words/index.ts';
import { classWords, type ClassWords } from '../../words/sections.ts';
import { saveFile } from '../save-file.ts';
import type { LessonChoice } from './Teach.tsx';

interface Props {
  readonly locale: Locale;
  readonly code: string;
  readonly learners: readonly LearnerRow[];
  readonly lessons: readonly LessonChoice[];
}

const recordOf = ({ records }: LearnerRow, { id }: LessonChoice): LessonRecord | undefined =>
  records.find(({ lesson }) => lesson === id);

/** A line for each learner and lesson, for a spreadsheet. */
function csvOf(learners: readonly LearnerRow[], lessons: readonly LessonChoice[], w: ClassWords): string {
  return toCsv([
    [w.learner, w.lesson, w.solvedCount, w.stepCount, w.hintsUsed],
    ...learners.flatMap((row) => {
      const lines = lessons.flatMap((lesson) => {
        const record = recordOf(row, lesson);
        return record ? [[row.name, lesson.title, ...scoreIn(lesson, record.solved), record.hints] as const] : [];
      });
      return lines.length > 0 ? lines : [[row.name, w.freeLab, 0, 0, 0] as const];
    }),
  ]);
}

/** What everybody has done in the class, in one table that fits on a printed page. */
export function ClassRecord({ locale, code, learners, lessons }: Props): JSX.Element {
  const w = classWords[locale];
  const taught = lessons.filter((lesson) => learners.some((row) => recordOf(row, lesson)));
  const names = [...learners].sort((a, b) => a.name.localeCompare(b.name, locale));
  return (
    <details class="record">
      <summary>{w.record}</summary>
      <div class="scroll">
        <table class="board">
          <caption>
            {fill(w.recordOf, { code, date: new Date().toLocaleDateString(locale, { dateStyle: 'long' }) })}
          </caption>
          <thead>
            <tr>
              <th scope="col">{w.learner}</th>
              {taught.map(({ id, title }) => (
                <th scope="col" key={id}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {names.map((row) => (
              <tr key={row.id}>
                <th scope="row">{row.name}</th>
                {taught.map((lesson) => {
                  const record = recordOf(row, lesson);
                  const [solved, all] = scoreIn(lesson, record?.solved ?? []);
                  return (
                    <td key={lesson.id} class={`num ${record && solved === all ? 'solved' : ''}`}>
                      {record ? `${solved} / ${all}` : '–'}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div class="row">
        <button
          type="button"
          class="btn s"
          onClick={() => saveFile(`${code}.csv`, csvOf(names, lessons, w), 'text/csv')}
        >
          {w.csv}
        </button>
        <button type="button" class="btn s" onClick={() => print()}>
          {w.print}
        </button>
      </div>
    </details>
  );
}
