import type { JSX } from 'preact';
import { fill } from '../../words/index.ts';
import type { PlaygroundWords } from '../../words/sections.ts';
import { Icon } from '../icons.tsx';

/** A number between two limits, with a button for each direction. */
export function Counter(props: {
  label: string;
  value: number;
  low: number;
  high: number;
  w: PlaygroundWords;
  onChange: (value: number) => void;
}): JSX.Element {
  const { label, value, low, high, w, onChange } = props;
  const button = (by: 1 | -1, can: boolean): JSX.Element => (
    <button
      type="button"
      class="btn icon s"
      aria-disabled={!can}
      aria-label={fill(by < 0 ? w.fewer : w.more, { what: label })}
      onClick={() => can && onChange(value + by)}
    >
      <Icon name={by < 0 ? 'minus' : 'plus'} />
    </button>
  );
  return (
    <div class="counter" role="group" aria-label={label}>
      <span class="grow">{label}</span>
      {button(-1, value > low)}
      <output class="num">{value}</output>
      {button(1, value < high)}
    </div>
  );
}
