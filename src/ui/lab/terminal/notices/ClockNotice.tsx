import type { JSX } from 'preact';
import { Icon } from '../../../controls/icons.tsx';
import { fill, type Locale, type Messages } from '../../../words/index.ts';
import { useLab } from '../../context.tsx';
import { typeOn } from '../enter.ts';
import * as css from './notice.module.css';

const units = [
  ['hour', 3600],
  ['minute', 60],
] as const;

function inWords(milliseconds: number, locale: Locale): string {
  const seconds = milliseconds / 1000;
  const [unit, size] = units.find(([, each]) => seconds >= 2 * each) ?? ['second', 1];
  return new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' }).format(Math.round(seconds / size));
}

/** Says, below the terminal, how long the clock has rested, or that a fast-forward found nothing to wait for. */
export function ClockNotice({ t }: { t: Messages }): JSX.Element | null {
  const { clockNote, locale } = useLab();
  const note = clockNote.current.value;
  if (!note) return null;
  const close = (): void => {
    clockNote.dismiss();
    typeOn();
  };
  return (
    <div class={css.notice} role="status">
      <Icon name={note.kind === 'rested' ? 'asleep' : 'skip'} />
      <p class="grow">{fill(t[note.kind], { length: inWords(note.length, locale) })}</p>
      <button type="button" class="btn s quiet" onClick={close}>
        {t.close}
      </button>
    </div>
  );
}
