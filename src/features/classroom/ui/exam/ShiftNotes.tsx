import type { JSX } from 'preact';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { shiftPath } from '../../../on-call/model/shift/id.ts';
import { examWords } from '../../words/index.ts';
import { durationOnClock } from '../board/durations.ts';
import type { Learner } from '../state/learner.ts';
import type { ClassShift } from './class-shift.ts';
import * as css from '../class.module.css';

interface Props {
  readonly locale: Locale;
  readonly learner: Learner;
  /** The shift that the page is showing. */
  readonly openShift?: ClassShift | undefined;
}

/** Seconds before the end at which the learner is warned. */
const warnBefore = 300;

/** Leads to the class's exam, or says how much of the open shift the teacher has. */
export function ShiftNotes({ locale, learner, openShift }: Props): JSX.Element | null {
  const w = examWords[locale];
  const exam = learner.shift.value?.id;
  if (exam !== undefined && exam !== openShift?.id)
    return (
      <p class={css.note}>
        {w.started} <a href={pageAddress(shiftPath(exam))}>{w.goThere}</a>
      </p>
    );
  if (!openShift?.setting) return null;
  const { received, isSending, wasRefused } = openShift.handIns;
  const left = openShift.secondsLeft.value ?? 0;
  return (
    <>
      {left > 0 && left < warnBefore && <p class="vh">{w.almostUp}</p>}
      {wasRefused && <p class={css.warn}>{w.refused}</p>}
      {isSending ? <p>{w.sending}</p> : received > 0 && <p>{fill(w.received, { n: received })}</p>}
    </>
  );
}

/** It ticks, so it belongs outside the notes, which screen readers announce. */
export function ExamTimer({ locale, openShift }: Omit<Props, 'learner'>): JSX.Element | null {
  const left = openShift?.secondsLeft.value;
  if (!left) return null;
  return (
    <b role="timer" class={left < warnBefore ? `num ${css.warn}` : 'num'}>
      {fill(examWords[locale].left, { time: durationOnClock(left) })}
      <small class="hide-s"> {examWords[locale].keepsRunning}</small>
    </b>
  );
}
