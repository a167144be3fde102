import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { generatorVersion, maxSeed } from '../../model/id.ts';
import { formatShiftId, shiftLengths, shiftLevels, type ShiftId, type ShiftLevel } from '../../model/shift/id.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

const lengths = Array.from({ length: shiftLengths.max - shiftLengths.min + 1 }, (_, i) => shiftLengths.min + i);

type ShiftChoice = Pick<ShiftId, 'length' | 'level'>;

export const defaultShift: ShiftChoice = { length: 3, level: 'mixed' };

/** The ID of a shift with a random seed. */
export const newShift = (choice: ShiftChoice): string =>
  formatShiftId({ ...choice, version: generatorVersion, seed: 1 + Math.floor(Math.random() * maxSeed) });

/** Asks for a shift's length and level. */
export function ShiftFields(props: {
  locale: Locale;
  value: ShiftChoice;
  onChange: (choice: ShiftChoice) => void;
}): JSX.Element {
  const { locale, value, onChange } = props;
  const w = shiftWords[locale];
  return (
    <>
      <label>
        <span>{w.length}</span>{' '}
        <select
          value={value.length}
          onChange={(event) => onChange({ ...value, length: Number(event.currentTarget.value) })}
        >
          {lengths.map((n) => (
            <option key={n} value={n}>
              {n}
            </option>
          ))}
        </select>
      </label>
      <label>
        <span>{w.level}</span>{' '}
        <select
          value={value.level}
          onChange={(event) => onChange({ ...value, level: event.currentTarget.value as ShiftLevel })}
        >
          {shiftLevels.map((each) => (
            <option key={each} value={each}>
              {w.levels[each]}
            </option>
          ))}
        </select>
      </label>
    </>
  );
}

/** Submits the ID of a new shift. */
export function ShiftForm(props: { locale: Locale; action: string; onSubmit: (shift: string) => void }): JSX.Element {
  const [choice, setChoice] = useState(defaultShift);
  return (
    <form
      class={formsCss.fields}
      onSubmit={(event) => {
        event.preventDefault();
        props.onSubmit(newShift(choice));
      }}
    >
      <ShiftFields locale={props.locale} value={choice} onChange={setChoice} />
      <button class="btn">{props.action}</button>
    </form>
  );
}
