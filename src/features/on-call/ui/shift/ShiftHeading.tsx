import type { JSX } from 'preact';
import { currentShift } from './current-shift.ts';
import type { ShiftProgress } from './shift-progress.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import * as css from './shift.module.css';

/** Names a shift, and warns if the browser hasn't stored it. */
export function ShiftHeading({ locale, progress }: { locale: Locale; progress: ShiftProgress }): JSX.Element {
  const w = shiftWords[locale];
  const { seed, length, level } = progress.shift;
  return (
    <>
      <div>
        <h1 id="_top">{currentShift().value?.title.value ?? fill(w.title, { seed })}</h1>
        <p class="mute">{fill(w.summary, { n: length, level: w.levels[level] })}</p>
      </div>
      {progress.isUnstored.value && (
        <p class={css.warning} role="alert">
          {w.notStored}
        </p>
      )}
    </>
  );
}
