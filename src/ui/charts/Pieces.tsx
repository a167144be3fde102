import type { JSX } from 'preact';
import type { Micros } from '../../client/phase.ts';
import type { Piece } from './chart.ts';
import * as css from './chart.module.css';

type Span = Pick<Piece, 'from' | 'until'>;

/** Where a time lies in an element that stands for a longer one. */
export function placeOf(within: Span, from: Micros, until: Micros): { left: string; width: string } {
  const share = (span: Micros): string => `${((100 * span) / (within.until - within.from)).toFixed(2)}%`;
  return { left: share(from - within.from), width: share(until - from) };
}

/** Gives an element's pieces a service's colors. */
export const paintOf = (colour: number | undefined): Record<string, string> =>
  colour === undefined ? {} : { '--paint': `var(--svc-${colour})`, '--tint': `var(--svc-${colour}-tint)` };

/** The time at a pointer's position in such an element. */
export function timeAt({ from, until }: Span, element: Element, x: number): Micros {
  const { left, width } = element.getBoundingClientRect();
  return Math.round(from + (until - from) * Math.min(1, Math.max(0, (x - left) / width)));
}

/** Their labels are attributes, because the item that they belong to says it all to screen readers. */
export const Pieces = ({ pieces, within }: { pieces: readonly Piece[]; within: Span }): JSX.Element => (
  <>
    {pieces.map(({ from, until, look, labels = [], level, isThin }, i) => (
      <span
        key={i}
        class={isThin ? `${css.piece} ${css.thin}` : css.piece}
        data-look={look}
        style={{ ...placeOf(within, from, until), '--level': level }}
        aria-hidden="true"
      >
        {labels.map((label) => (
          <span key={label} data-label={label} />
        ))}
      </span>
    ))}
  </>
);
