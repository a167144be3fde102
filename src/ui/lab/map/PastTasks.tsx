import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import type { KeyboardTargets } from './keyboard.ts';

/** The button that shows the hidden past tasks, with their number. */
export function PastTasks(props: {
  n: number;
  open: boolean;
  onToggle: () => void;
  t: Messages;
  /** The attributes that let the map's arrow keys reach the button. */
  target?: ReturnType<KeyboardTargets['target']>;
}): JSX.Element {
  const { n, open, onToggle, t, target } = props;
  return (
    <button type="button" class="more" aria-expanded={open} {...target} onClick={onToggle}>
      <Icon name={open ? 'down' : 'next'} size={12} />
      {fill(t.pastTasks, { n })}
    </button>
  );
}
