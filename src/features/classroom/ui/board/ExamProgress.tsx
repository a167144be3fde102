import type { JSX } from 'preact';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classShiftWords } from '../../../on-call/words/index.ts';
import { agendaWords } from '../../../plans/words/index.ts';
import type { LearnerRow } from '../../model/protocol.ts';
import { classWords } from '../../words/index.ts';
import { placesInExam } from '../state/tally.ts';
import { durationOnClock } from './durations.ts';
import { Places } from './Places.tsx';
import * as css from './board.module.css';
import * as projectorCss from '../../../plans/ui/slides/projector.module.css';

interface Props {
  readonly locale: Locale;
  readonly shift: string;
  /** An exam that was started before 1.0.0 may have no times, and so no clock. */
  readonly exam: { readonly since?: number; readonly minutes?: number };
  readonly learners: readonly LearnerRow[];
  readonly now: number;
}

/** An exam on the projector. It gives away no names or marks, and nobody's extra time. */
export function ExamProgress({ locale, shift, exam: { since, minutes }, learners, now }: Props): JSX.Element {
  const w = classWords[locale];
  const { notStarted, atIncident, finished } = placesInExam(shift, learners, now);
  const elapsed = Math.max(0, Math.floor((now - (since ?? now)) / 1000));
  const left = minutes === undefined ? undefined : minutes * 60 - elapsed;
  const isUp = left !== undefined && left <= 0;
  const lines = [
    { sign: '–', title: w.notStarted, count: notStarted },
    ...atIncident.map((count, i) => ({
      sign: i + 1,
      title: fill(classShiftWords[locale].incident, { i: i + 1 }),
      count,
    })),
    { sign: <Icon name="check" />, title: w.finished, count: finished },
  ];
  return (
    <>
      {since !== undefined && (
        <div class={`${projectorCss.card} ${css.examClock}`} role="timer">
          {isUp ? (
            <b>{agendaWords[locale].timeUp}</b>
          ) : (
            <>
              <span>{left === undefined ? w.timeElapsed : w.timeLeft}</span>{' '}
              <b class="num">{durationOnClock(left ?? elapsed)}</b>
            </>
          )}
        </div>
      )}
      <Places {...{ locale, lines }} />
    </>
  );
}
