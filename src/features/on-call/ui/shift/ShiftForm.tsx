import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { generatorVersion, maxSeed } from '../../model/id.ts';
import { formatShiftId, shiftLengths, shiftLevels, type ShiftLevel } from '../../model/shift/id.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import './shift-form.css';

const lengths = Array.from({ length: shiftLengths.max - shiftLengths.min + 1 }, (_, i) => shiftLengths.min + i);

/** Asks for a shift's length and level, and submits the ID of a new one with a random seed. */
export function ShiftForm(props: { locale: Locale; action: string; onSubmit: (shift: string) => void }): JSX.Element {
  const w = shiftWords[props.locale];
  const [length, setLength] = useState(3);
  const [level, setLevel] = useState<ShiftLevel>('mixed');
  return (
    <form
      class="row shift-form"
      onSubmit={(event) => {
        event.preventDefault();
        const seed = 1 + Math.floor(Math.random() * maxSeed);
        props.onSubmit(formatShiftId({ version: generatorVersion, level, length, seed }));
      }}
    >
      <label>
        <span>{w.length}</span>{' '}
        <select value={length} onChange={(event) => setLength(Number(event.currentTarget.value))}>
          {lengths.map((n) => (
            <option key={n} value={n}>
              {n}
            </option>
          ))}
        </select>
      </label>
      <label>
        <span>{w.level}</span>{' '}
        <select value={level} onChange={(event) => setLevel(event.currentTarget.value as ShiftLevel)}>
          {shiftLevels.map((each) => (
            <option key={each} value={each}>
              {w.levels[each]}
            </option>
          ))}
        </select>
      </label>
      <button class="btn">{props.action}</button>
    </form>
  );
}
