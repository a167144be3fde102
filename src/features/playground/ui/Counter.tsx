import type { JSX } from 'preact';
import { fill } from '../../../ui/words/index.ts';
import type { PlaygroundWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import * as css from './workbench.module.css';

interface NumberProps {
  value: number;
  min: number;
  max: number;
  onChange: (value: number) => void;
}

/** A field for a whole number. A value outside the limits is replaced with the nearest limit. */
export function NumberInput({ value, min, max, onChange, label }: NumberProps & { label?: string }): JSX.Element {
  return (
    <input
      type="number"
      aria-label={label}
      value={value}
      // Waiting for the blur would change the form's height under a click on its button.
      onInput={({ currentTarget: { valueAsNumber: typed } }) => {
        if (Number.isInteger(typed) && typed >= min && typed <= max) onChange(typed);
      }}
      onChange={({ currentTarget: field }) => {
        const typed = Math.round(field.valueAsNumber);
        const next = Number.isNaN(typed) ? min : Math.min(max, Math.max(min, typed));
        field.value = String(next);
        onChange(next);
      }}
    />
  );
}

/** A number that can be typed, or changed with two buttons. */
export function Counter(props: NumberProps & { label: string; w: PlaygroundWords }): JSX.Element {
  const { label, value, min, max, w, onChange } = props;
  const button = (step: 1 | -1, isEnabled: boolean): JSX.Element => (
    <button
      type="button"
      class="btn icon s"
      aria-disabled={!isEnabled}
      aria-label={fill(step < 0 ? w.fewer : w.more, { what: label })}
      onClick={() => isEnabled && onChange(value + step)}
    >
      <Icon name={step < 0 ? 'minus' : 'plus'} />
    </button>
  );
  return (
    <div class={css.counter}>
      <span class="grow">{label}</span>
      {button(-1, value > min)}
      <NumberInput {...{ label, value, min, max, onChange }} />
      {button(1, value < max)}
    </div>
  );
}
