import type { JSX } from 'preact';
import { minutesLeft } from '../../model/agenda.ts';
import type { Agenda } from '../../model/agenda.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords } from '../../words/index.ts';
import * as css from './projector.module.css';

/** How long the current item of a plan has left, or by how much it has run over. */
export function TimeLeft({ locale, agenda, now }: { locale: Locale; agenda: Agenda; now: number }): JSX.Element | null {
  const w = agendaWords[locale];
  const left = minutesLeft(agenda, now);
  // Hours later, the class has gone home rather than run over.
  if (left === undefined || left < -180) return null;
  return (
    <b class={`${css.timeLeft} num ${left > 0 ? '' : css.over}`} role="timer">
      {left === 0 ? w.timeUp : fill(left > 0 ? w.left : w.over, { n: Math.abs(left) })}
    </b>
  );
}
