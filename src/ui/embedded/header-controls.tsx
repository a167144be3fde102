import type { JSX } from 'preact';
import { Icon } from '../controls/icons.tsx';
import { fill } from '../words/index.ts';
import type { EmbedWords } from '../words/sections/embed.ts';
import * as css from './header-controls.module.css';

/* The buttons in a frame's header. They also work as static HTML, before the lab starts. */

interface Props {
  /** The index of the shown step. */
  at: number;
  all: number;
  w: EmbedWords;
  onMove?: (by: 1 | -1) => void;
}

export function StepChoice({ at, all, w, onMove }: Props): JSX.Element | null {
  if (all === 1) return null;
  const button = (by: 1 | -1, label: string): JSX.Element => (
    <button
      type="button"
      class="btn icon s quiet"
      value={by}
      title={label}
      aria-label={label}
      aria-disabled={at + by < 0 || at + by === all}
      onClick={() => onMove?.(by)}
    >
      <Icon name={by < 0 ? 'back' : 'next'} size={14} />
    </button>
  );
  return (
    <div class={css.stepChoice}>
      {button(-1, w.previous)}
      <span class="num nowrap" aria-live="polite">
        {fill(w.stepOf, { n: at + 1, all })}
      </span>
      {button(1, w.next)}
    </div>
  );
}

/** expand.ts handles its clicks, and lesson.css shows the label that applies. */
export const ExpandButton = ({ w }: { w: EmbedWords }): JSX.Element => (
  <button type="button" class="btn quiet s" id="expand">
    {(['expand', 'collapse', 'fullScreen', 'exitFullScreen'] as const).map((label, i) => (
      <span key={label} class="row" data-label={label} title={w[label]}>
        <Icon name={i % 2 === 0 ? 'expand' : 'cross'} size={14} />
        <span class={css.word}>{w[label]}</span>
      </span>
    ))}
  </button>
);
