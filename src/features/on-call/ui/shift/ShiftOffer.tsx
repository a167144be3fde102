import type { JSX } from 'preact';
import type { KeyValueStore } from '../../../../client/storage/backend.ts';
import { formatShiftId } from '../../model/shift/id.ts';
import { storedShifts } from './shift-progress.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import { ShiftForm } from './ShiftForm.tsx';

/** The start screen's section for opening a new shift, or returning to an earlier one. */
export function ShiftOffer({ locale, values }: { locale: Locale; values: KeyValueStore }): JSX.Element {
  const w = shiftWords[locale];
  const shifts = storedShifts(values);
  return (
    <section aria-labelledby="shift-offer">
      <h2 id="shift-offer">{w.offer}</h2>
      <p>{w.offerText}</p>
      <ShiftForm locale={locale} action={w.open} onSubmit={(shift) => (location.hash = `shift=${shift}`)} />
      {shifts.length > 0 && (
        <ul aria-label={w.earlier}>
          {shifts.map(({ shift, finished }) => (
            <li key={formatShiftId(shift)}>
              <a href={`#shift=${formatShiftId(shift)}`}>{fill(w.title, { seed: shift.seed })}</a>{' '}
              <span class="mute">{`${w.levels[shift.level]} · ${fill(w.ended, { done: finished.length, n: shift.length })}`}</span>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
