import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { shiftOf, type Entry } from '../../model/marks/assignments.ts';
import { entryOf } from '../../model/marks/entry.ts';
import { examWords } from '../../words/index.ts';
import { ShiftTables, type ShiftRow } from '../board/ShiftTable.tsx';
import type { TabProps } from '../board/tab-props.ts';
import { HandInFiles } from '../marks/HandInFiles.tsx';
import { useGradebook } from '../marks/use-gradebook.ts';
import { isAway } from '../state/board-order.ts';
import { ExamControls } from './ExamControls.tsx';
import { ExtraTime } from './ExtraTime.tsx';
import * as marksCss from '../marks/marks.module.css';

/** Starts and ends an exam, and shows the results of each one, the latest first. */
export function ExamTab(tab: TabProps): JSX.Element {
  const { locale, board } = tab;
  const gradebook = useGradebook(board);
  const { assignments = [], rows = [] } = gradebook.answer ?? {};
  const present = board.rows.value.filter((row) => !isAway(row, board.serverTime.peek()));
  const places = new Map(present.map(({ id, standing }) => [id, standing?.shift]));
  const exams = assignments.filter(({ isExam, isWithdrawn }) => isExam && !isWithdrawn).reverse();
  const results = exams.flatMap(({ item, parts, title }) =>
    rows.map(({ id, name, marks }): ShiftRow => {
      const [shift, place] = [shiftOf(item)!, places.get(id)];
      const grades = marks[item]?.grades ?? parts.map(() => ({ verdict: 'unfinished' }));
      return {
        name,
        shift,
        title: title[locale],
        grades,
        isAbsent: !marks[item],
        working: place?.id === shift ? place : undefined,
      };
    }),
  );
  const namesOf = (test: (entry: Entry) => unknown, among: typeof exams): string[] =>
    rows.filter((row) => among.some((exam) => test(entryOf(row, exam)))).map(({ name }) => name);
  const unconfirmed = namesOf(({ mark, override }) => mark?.unconfirmed && !override, exams.slice(0, 1));
  const overridden = namesOf(({ override }) => override, exams);
  return (
    <>
      {board.canLead && (
        <div class={marksCss.examSettings}>
          <ExamControls {...tab} />
          <ExtraTime {...tab} />
        </div>
      )}
      {unconfirmed.length > 0 && (
        <p class={marksCss.caution} role="alert">
          {fill(examWords[locale].tooLate, { names: unconfirmed.join(', ') })}
        </p>
      )}
      {overridden.length > 0 && (
        <p class={marksCss.caution}>{fill(examWords[locale].overridden, { names: overridden.join(', ') })}</p>
      )}
      <ShiftTables locale={locale} rows={results} />
      {board.canLead && <HandInFiles {...tab} gradebook={gradebook} />}
    </>
  );
}
