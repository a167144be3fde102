import { useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { fill } from '../../../../ui/words/index.ts';
import { defaultShift, newShift, ShiftFields } from '../../../on-call/ui/shift/ShiftForm.tsx';
import { examDeadline, maxExamMinutes } from '../../model/exam.ts';
import { examWords } from '../../words/index.ts';
import { durationOnClock } from '../board/durations.ts';
import type { TabProps } from '../board/tab-props.ts';
import { useRequest } from '../state/use-request.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as marksCss from '../marks/marks.module.css';

/** Starts an exam, changes its time limit and ends it. */
export function ExamControls(tab: TabProps): JSX.Element {
  const { locale, board } = tab;
  const w = examWords[locale];
  const exam = board.lastingAction('shift');
  const running = exam?.shift ?? undefined;
  const [choice, setChoice] = useState(defaultShift);
  const [typed, setTyped] = useState<string>();
  const [isEnding, setEnding] = useState(false);
  const { problem, run } = useRequest(locale);
  // A double click must not start two exams.
  const next = useMemo(() => running ?? newShift(choice), [running, choice]);
  const minutes = typed ?? String(exam?.minutes ?? '');
  const send = (change: object): void => run(() => board.request('act', { deed: { type: 'shift', ...change } }));
  const submit = (event: Event): void => {
    event.preventDefault();
    if (board.news.value) send({ shift: next, ...(minutes !== '' && { minutes: Number(minutes) }) });
  };
  return (
    <section class={formsCss.fields}>
      <h2 aria-live="polite">{running ? w.running : w.heading}</h2>
      {running ? <ExamClock {...tab} /> : <p>{w.about}</p>}
      <form class={`row ${formsCss.wrapping} ${marksCss.inputs}`} onSubmit={submit}>
        {!running && <ShiftFields locale={locale} value={choice} onChange={setChoice} />}
        <label>
          <span>{w.limit}</span>
          <input
            type="number"
            min={1}
            max={maxExamMinutes}
            placeholder={w.noLimit}
            value={minutes}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <button class={running ? 'btn' : 'btn primary'} aria-disabled={!board.news.value}>
          {running ? w.changeLimit : w.start}
        </button>
        {running && (
          <button type="button" class="btn danger" onClick={() => setEnding(true)}>
            {w.end}
          </button>
        )}
      </form>
      {problem && <p role="alert">{problem}</p>}
      {isEnding && (
        <Dialog locale={locale} title={w.end} onClose={() => setEnding(false)}>
          <form method="dialog" class={formsCss.fields} onSubmit={() => send({ shift: null })}>
            <ExamClock {...tab} />
            <p>{w.endSure}</p>
            <button class="btn danger">{w.endNow}</button>
          </form>
        </Dialog>
      )}
    </section>
  );
}

function ExamClock({ locale, board }: TabProps): JSX.Element {
  const w = examWords[locale];
  const exam = board.lastingAction('shift')!;
  const extra = Math.max(0, ...board.rows.value.map(({ extraMinutes = 0 }) => extraMinutes));
  const [usual, last] = [examDeadline(exam), examDeadline(exam, extra)];
  const now = board.serverTime.value;
  if (usual === undefined || last === undefined) return <p>{w.untimed}</p>;
  if (now >= last) return <p class={marksCss.caution}>{w.allUp}</p>;
  const time = durationOnClock(Math.ceil(((now < usual ? usual : last) - now) / 1000));
  return (
    <p role="timer" class="num">
      {fill(now < usual ? w.left : w.extraLeft, { time })}
    </p>
  );
}
