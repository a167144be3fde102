import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import * as css from './cluster-table.module.css';

/** The button that shows the hidden past tasks, with their number. */
export function PastTasks(props: { n: number; open: boolean; onToggle: () => void; t: Messages }): JSX.Element {
  const { n, open, onToggle, t } = props;
  return (
    <button type="button" class={css.more} aria-expanded={open} onClick={onToggle}>
      <Icon name={open ? 'down' : 'next'} size={12} />
      {fill(t.pastTasks, { n })}
    </button>
  );
}
