import { useId } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { day } from '../../model/term.ts';
import { termWords } from '../../words/index.ts';
import { dateText, dateValue } from './dates.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly locale: Locale;
  readonly now: number;
  readonly maxDays: number;
  readonly value: string;
  readonly onInput: (date: string) => void;
}

/** Asks for the last day on which a class takes work. */
export function LastDayField({ locale, now, maxDays, value, onInput }: Props): JSX.Element {
  const w = termWords[locale];
  const [help, latest] = [useId(), now + maxDays * day];
  return (
    <div class={formsCss.field}>
      <label>
        <span>{w.lastDay}</span>
        <input
          type="date"
          required
          min={dateValue(now)}
          max={dateValue(latest)}
          aria-describedby={help}
          value={value}
          onInput={(event) => onInput(event.currentTarget.value)}
        />
      </label>
      <small id={help}>{fill(w.lastDayNote, { date: dateText(latest) })}</small>
    </div>
  );
}
