import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { defaultShift, newShift, ShiftFields } from '../../../on-call/ui/shift/ShiftForm.tsx';
import { isLmsKey } from '../../model/access.ts';
import { maxPoints, shiftItem, shiftOf, type Assignment } from '../../model/marks/assignments.ts';
import { day } from '../../model/term.ts';
import { classWords, ltiWords, markWords } from '../../words/index.ts';
import type { TabProps } from '../board/tab-props.ts';
import { useRequest } from '../state/use-request.ts';
import { LessonOptions } from '../teach/LessonOptions.tsx';
import { dateValue, endOfMinute, timeValue } from '../term/dates.ts';
import { DueAfterEnd } from '../term/DueAfterEnd.tsx';
import { DueFields } from './DueFields.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './marks.module.css';

interface Props extends TabProps {
  readonly assignments: readonly Assignment[];
  /** The assignment to change; undefined to set a new one. */
  readonly edited: Assignment | undefined;
  readonly onSaved: () => Promise<void>;
}

/** Sets homework, changes its due date or points, or withdraws it. */
export function AssignmentForm({
  locale,
  board,
  lessons,
  hasShifts,
  assignments,
  edited,
  onSaved,
}: Props): JSX.Element {
  const w = markWords[locale];
  const now = board.serverTime.peek();
  const choices = lessons.filter(({ id }) => !assignments.some(({ item }) => item === id));
  const [folder, setFolder] = useState(choices[0]?.folder ?? '');
  const [shift, setShift] = useState(defaultShift);
  const firstDue = edited ? edited.due : endOfMinute(dateValue(now + 7 * day));
  const [{ date, time }, setDue] = useState(
    firstDue === undefined ? { date: '', time: '23:59' } : { date: dateValue(firstDue), time: timeValue(firstDue) },
  );
  const [points, setPoints] = useState(String(edited?.points ?? ''));
  const { problem, run } = useRequest(locale);
  if (!edited && choices.length === 0 && !hasShifts) return <p>{w.allAssigned}</p>;
  if (edited?.isExam && shiftOf(edited.item) === board.lastingAction('shift')?.shift) return <p>{w.examRunning}</p>;

  const due = date === '' ? null : endOfMinute(date, time || undefined);
  const save = (change: object): void => {
    const item = edited?.item ?? choices.find((choice) => choice.folder === folder)?.id ?? shiftItem(newShift(shift));
    run(() => board.request('assign', { item, ...change }).then(onSaved));
  };
  return (
    <form
      class={formsCss.fields}
      onSubmit={(event) => {
        event.preventDefault();
        save({ due, points: points === '' ? null : Number(points) });
      }}
    >
      {!edited && (
        <label>
          <span>{w.what}</span>
          <select value={folder} onChange={(event) => setFolder(event.currentTarget.value)}>
            <LessonOptions w={classWords[locale]} lessons={choices} />
            {hasShifts && <option value="">{w.newShift}</option>}
          </select>
        </label>
      )}
      {!edited && folder === '' && (
        <div class={`row ${formsCss.wrapping}`}>
          <ShiftFields locale={locale} value={shift} onChange={setShift} />
        </div>
      )}
      {!edited?.isExam && (
        <>
          <DueFields w={w} value={{ date, time }} onChange={setDue} />
          {due !== null && due < now && (
            <p role="status" class={css.caution}>
              {w.duePassed}
            </p>
          )}
          <DueAfterEnd {...{ locale, due }} endsAt={board.news.value?.settings.endsAt} />
        </>
      )}
      <label>
        <span>{w.points}</span>
        <input
          type="number"
          min={0.01}
          max={maxPoints}
          step={0.01}
          aria-describedby="points-help"
          value={points}
          onInput={(event) => setPoints(event.currentTarget.value)}
        />
        <small id="points-help">{w.pointsHelp}</small>
      </label>
      {isLmsKey(board.teacher.key) && (
        <p class={css.caution}>{ltiWords[locale].board[edited ? 'ownMaximum' : 'assigning']}</p>
      )}
      {problem && <p role="alert">{problem}</p>}
      <div class={`row ${formsCss.wrapping}`}>
        <button class="btn primary">{edited ? w.save : w.assignNow}</button>
        {edited && (
          <button type="button" class="btn" onClick={() => save({ isWithdrawn: true })}>
            {w.withdraw}
          </button>
        )}
      </div>
      {edited && <small>{w.withdrawHelp}</small>}
    </form>
  );
}
