import type { ComponentChildren, JSX } from 'preact';
import * as css from './status.module.css';

const hexagon = 'M3.5 1.7h5L11 6l-2.5 4.3h-5L1 6z';
const crown = 'M2.2 9.2V4.7l2 1.7L6 3.3l1.8 3.1 2-1.7v4.5z';
const line = { fill: 'none', stroke: 'currentColor' } as const;

/* Shapes of 12 × 12 for the states of tasks and nodes. Each differs from the others in more than its colour. */
const glyphs = {
  running: <circle cx="6" cy="6" r="4.6" fill="currentColor" />,
  complete: (
    <path
      fill="currentColor"
      fill-rule="evenodd"
      d="M6 1.2a4.8 4.8 0 1 0 0 9.6 4.8 4.8 0 0 0 0-9.6zM5.2 8.4 2.9 6.1l.9-.9 1.4 1.4 3-3 .9.9z"
    />
  ),
  starting: (
    <>
      <circle cx="6" cy="6" r="4" {...line} stroke-width="1.4" />
      <path d="M6 2a4 4 0 0 1 0 8z" fill="currentColor" />
    </>
  ),
  stopping: (
    <>
      <rect x="2.2" y="2.2" width="7.6" height="7.6" {...line} stroke-width="1.5" />
      <path d="M6 2.2h3.8v7.6H6z" fill="currentColor" />
    </>
  ),
  pending: <circle cx="6" cy="6" r="4.2" {...line} stroke-width="1.5" stroke-dasharray="2.2 2.2" />,
  failed: <path d="m2.4 2.4 7.2 7.2M9.6 2.4 2.4 9.6" {...line} stroke-width="2.3" />,
  rejected: (
    <>
      <circle cx="6" cy="6" r="4.4" {...line} stroke-width="1.6" />
      <path d="m2.9 9.1 6.2-6.2" {...line} stroke-width="1.6" />
    </>
  ),
  shutdown: <rect x="2.2" y="2.2" width="7.6" height="7.6" {...line} stroke-width="1.5" />,
  orphaned: (
    <>
      <path d={hexagon} {...line} stroke-width="1.3" stroke-dasharray="2 1.4" />
      <circle cx="6" cy="6" r="1.2" fill="currentColor" />
    </>
  ),
  ready: <path d={hexagon} fill="currentColor" />,
  down: (
    <>
      <path d={hexagon} {...line} stroke-width="1.4" />
      <path d="m4.2 4.2 3.6 3.6m0-3.6L4.2 7.8" {...line} stroke-width="1.5" />
    </>
  ),
  unknown: <path d={hexagon} {...line} stroke-width="1.4" stroke-dasharray="2 1.4" />,
  locked: (
    <>
      <rect x="2" y="5.4" width="8" height="5.4" rx="1" fill="currentColor" />
      <path d="M3.8 5.4V3.9a2.2 2.2 0 0 1 4.4 0v1.5" {...line} stroke-width="1.5" />
    </>
  ),
  drain: <path d="M6 1v5.6M3.4 4.4 6 7l2.6-2.6M2 10h8" {...line} stroke-width="1.6" />,
  pause: <path d="M4 2.4v7.2M8 2.4v7.2" {...line} stroke-width="2" />,
  leader: <path d="M1.6 9.8V3.4l2.5 2.2L6 2.2l1.9 3.4 2.5-2.2v6.4z" fill="currentColor" />,
  reachable: <path d={crown} {...line} stroke-width="1.3" stroke-linejoin="round" />,
  unreachable: (
    <>
      <path d={crown} {...line} stroke-width="1.2" stroke-dasharray="1.8 1.2" />
      <path d="m1.4 11 9.2-9.6" {...line} stroke-width="1.4" />
    </>
  ),
} satisfies Record<string, ComponentChildren>;

export type GlyphName = keyof typeof glyphs;

export const isGlyphName = (name: string): name is GlyphName => Object.hasOwn(glyphs, name);

const colors: Readonly<Partial<Record<string, string>>> = {
  running: css.stRunning,
  complete: css.stComplete,
  ready: css.stReady,
  starting: css.stStarting,
  pending: css.stPending,
  failed: css.stFailed,
  rejected: css.stRejected,
  down: css.stDown,
  stopping: css.stStopping,
  shutdown: css.stShutdown,
  drain: css.stDrain,
  pause: css.stPause,
  unknown: css.stUnknown,
  locked: css.stLocked,
  orphaned: css.stOrphaned,
};

/** The class that gives an element a state's color. */
export const statusColor = (glyph: string): string => colors[glyph] ?? '';

export function Glyph({ name }: { name: GlyphName }): JSX.Element {
  return (
    <svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
      {glyphs[name]}
    </svg>
  );
}

/** A state, as a shape and a word. */
export function Status({ glyph, word }: { glyph: GlyphName; word: string }): JSX.Element {
  return (
    <span class={`${css.st} ${statusColor(glyph)}`}>
      <Glyph name={glyph} />
      <span>{word}</span>
    </span>
  );
}

const cell = '9,1.5 23,1.5 30.5,14 23,26.5 9,26.5 1.5,14';
const square = '5,3 27,3 27,25 5,25';
const hatch = 'M1.9 14.6 15 1.5M4.1 18.4 21 1.5M6.4 22.1 24.5 4M8.6 25.9 26.7 7.8M14 26.5 29 11.5M20 26.5 27.8 18.7';

export interface HexProps {
  /** The number of the service's colour, 1 to 8. A standalone container has none, and is a square. */
  colour: number | undefined;
  /** The slot, if there is one. */
  label?: string;
  /** `new` and `old` are alive. Of one that is `unknown`, the learner has to find that out. */
  look?: 'new' | 'old' | 'pending' | 'past' | 'unknown';
  failed?: boolean;
  /** It has done its work, as a job's task does. */
  isDone?: boolean;
}

/** A task as a hexagon: the colour stands for the service, the number for the slot, the fill for being alive. */
export function Hex({ colour, label, look = 'new', failed = false, isDone = false }: HexProps): JSX.Element {
  const text = look === 'unknown' ? '?' : !isDone && label;
  return (
    <svg
      class={css.hexg}
      viewBox="0 0 32 28"
      aria-hidden="true"
      data-look={look}
      data-square={colour === undefined || undefined}
      style={colour === undefined ? undefined : { '--own': `var(--svc-${colour})` }}
    >
      <polygon points={colour === undefined ? square : cell} />
      {colour === undefined && look !== 'unknown' && <path class={css.ribs} d="M11 8.5v11M16 8.5v11M21 8.5v11" />}
      {look === 'old' && <path class={css.hatch} d={hatch} />}
      {text && (
        <text x="16" y="14" dy=".36em" class={text.length > 2 ? css.long : undefined}>
          {text}
        </text>
      )}
      {isDone && <path class={css.tick} d="m10.5 14.2 4 4 7.5-8.4" />}
      {failed && (
        <g transform="translate(20 15)" style={{ color: 'var(--st-failed)' }}>
          <circle cx="6" cy="6" r="7.4" fill="var(--surface)" />
          {glyphs.failed}
        </g>
      )}
    </svg>
  );
}
