import type { ComponentChildren, JSX } from 'preact';

/* SVG paths of 16 × 16, drawn as strokes. */
const icons = {
  search: 'M2.7 7a4.3 4.3 0 1 0 8.6 0 4.3 4.3 0 1 0-8.6 0M10.2 10.2l3.3 3.3',
  language: 'M2 4h7M5.5 2.5V4c0 3-1.5 5.4-3.5 6.6M3.6 6.4c.8 1.8 2.3 3.2 4.4 4M8 13.5l3-7 3 7M9 11.4h4',
  moon: 'M13 9.6A5.6 5.6 0 1 1 6.4 3 4.5 4.5 0 0 0 13 9.6z',
  asleep: 'M2.5 7h5l-5 6h5M9.5 3h4l-4 4.5h4',
  sun: 'M5.4 8a2.6 2.6 0 1 0 5.2 0 2.6 2.6 0 1 0-5.2 0M8 1.6v1.6M8 12.8v1.6M1.6 8h1.6M12.8 8h1.6M3.5 3.5l1.1 1.1M11.4 11.4l1.1 1.1M12.5 3.5l-1.1 1.1M4.6 11.4l-1.1 1.1',
  browser: 'M3.6 3.2h8.8c.4 0 .6.3.6.6v5.8c0 .3-.2.6-.6.6H3.6c-.4 0-.6-.3-.6-.6V3.8c0-.3.2-.6.6-.6zM1.5 12.8h13',
  expand: 'M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10',
  save: 'M8 2v8M4.8 7 8 10.2 11.2 7M2.8 13.4h10.4',
  undo: 'M6.2 3.2 2.8 6.4l3.4 3.2M3 6.4h6.4a3.6 3.6 0 0 1 0 7.2H6.4',
  link: 'M6.6 9.4a2.8 2.8 0 0 0 4 0l2.2-2.2a2.8 2.8 0 0 0-4-4L8 4M9.4 6.6a2.8 2.8 0 0 0-4 0L3.2 8.8a2.8 2.8 0 0 0 4 4L8 12',
  eye: 'M1.8 8S4 3.8 8 3.8 14.2 8 14.2 8 12 12.2 8 12.2 1.8 8 1.8 8zM6.2 8a1.8 1.8 0 1 0 3.6 0 1.8 1.8 0 1 0-3.6 0',
  prompt: 'M3 4.5 6.5 8 3 11.5M8 12h5',
  copy: 'M6.7 5.5h5.6q1.2 0 1.2 1.2v5.6q0 1.2-1.2 1.2H6.7q-1.2 0-1.2-1.2V6.7q0-1.2 1.2-1.2zm3.8-2.3v-.7h-8v8h.7',
  flag: 'M4 14V2.5h7.5L9.8 5.6l1.7 3.1H4',
  bulb: 'M6 12.2h4M6.6 14h2.8M8 2.2a4 4 0 0 0-2.4 7.2c.4.4.6.8.6 1.3h3.6c0-.5.2-.9.6-1.3A4 4 0 0 0 8 2.2z',
  back: 'M10 3.5 5.5 8l4.5 4.5',
  next: 'M6 3.5 10.5 8 6 12.5',
  map: 'M5.2 1.8h3l1.5 2.6L8.2 7h-3L3.7 4.4zM9.7 7.4h2.6l1.4 2.4-1.4 2.4H9.7L8.3 9.8zM4 8.8h2.6L8 11.2l-1.4 2.4H4l-1.4-2.4z',
  text: 'M3 3.5h10M3 6.5h10M3 9.5h7M3 12.5h8.5',
  network: 'M6 2.2h4v3.6H6zM2 10.2h4v3.6H2zM10 10.2h4v3.6h-4zM8 5.8V8M4 10.2V8h8v2.2',
  port: 'M7 2.8h6v10.4H7M1.8 8h7.4M6.6 5.2 9.4 8l-2.8 2.8',
  table: 'M3.2 3h9.6c.6 0 1 .4 1 1v8c0 .6-.4 1-1 1H3.2c-.6 0-1-.4-1-1V4c0-.6.4-1 1-1zM2.2 6.4h11.6M6.2 6.4V13',
  power: 'M8 2v5.5M4.4 4.2a5.2 5.2 0 1 0 7.2 0',
  cable: 'M1.2 8h2.6M12.2 8h2.6M3.8 5.2h1.4v5.6H3.8zM10.8 5.2h1.4v5.6h-1.4zM5.2 6.8h1.6M5.2 9.2h1.6',
  drain: 'M8 2v7.4M4.8 6.6 8 9.8l3.2-3.2M2.8 13.2h10.4',
  reset: 'M13.2 8a5.2 5.2 0 1 1-1.6-3.7M13.4 2.2v3h-3',
  minus: 'M3 8h10',
  plus: 'M8 3v10M3 8h10',
  terminal:
    'M3 2.8h10c.7 0 1.2.5 1.2 1.2v8c0 .7-.5 1.2-1.2 1.2H3c-.7 0-1.2-.5-1.2-1.2V4c0-.7.5-1.2 1.2-1.2zM4.4 6l2 2-2 2M8 10.2h3.2',
  down: 'M3.5 6 8 10.5 12.5 6',
  up: 'M3.5 10 8 5.5 12.5 10',
  check: 'm3 8.4 3.2 3.2L13 4.6',
  cross: 'm4 4 8 8M12 4l-8 8',
  folder: 'M2 12.5v-9h4l1.5 1.7H14v7.3z',
  key: 'M1.8 8a2.7 2.7 0 1 0 5.4 0 2.7 2.7 0 1 0-5.4 0M7.2 8h7M11.2 8v2.6M13.8 8v2',
  file: 'M3.5 2h5.7l3.3 3.3V14h-9zM9 2.2v3.3h3.3',
  volume: 'M2.8 4c0-2.6 10.4-2.6 10.4 0S2.8 6.6 2.8 4v8c0 2.6 10.4 2.6 10.4 0V4',
  chart: 'M4 13V8M8 13V3M12 13V6',
  circle: 'M3 8a5 5 0 1 0 10 0 5 5 0 1 0-10 0',
  clock: 'M2.2 8a5.8 5.8 0 1 0 11.6 0A5.8 5.8 0 1 0 2.2 8M8 4.8V8l2.2 1.6',
  pause: 'M5 3v10M11 3v10',
  engine:
    'M2 6.2h3v3H2zM5.6 6.2h3v3h-3zM9.2 6.2h3v3h-3zM5.6 2.6h3v3h-3zM1.6 10.4h12.6c0 2-2 3.2-4.8 3.2H6c-2.6 0-4.4-1.2-4.4-3.2z',
  tools: 'M9.6 6.4 3 13M13.4 4.6 11.2 6.8 9.2 4.8l2.2-2.2a3.5 3.5 0 0 0-4.6 4.4M13.4 4.6a3.5 3.5 0 0 1-4.4 4.6',
  visitors:
    'M3.8 5.2a2.2 2.2 0 1 0 4.4 0 2.2 2.2 0 1 0-4.4 0M1.5 13.5c0-2.4 1.9-4 4.5-4s4.5 1.6 4.5 4M10.4 3.1a2.2 2.2 0 0 1 0 4.2M12 9.8c1.5.6 2.5 1.9 2.5 3.7',
  more: 'M2.4 8a.6.6 0 1 1 0 .01M7.4 8a.6.6 0 1 1 0 .01M12.4 8a.6.6 0 1 1 0 .01',
  heart: 'M8 13.4C3.6 10.4 2 8.2 2 6a3.1 3.1 0 0 1 6-1.1A3.1 3.1 0 0 1 14 6c0 2.2-1.6 4.4-6 7.4z',
  below: 'M8 2.5v11M3.5 9 8 13.5 12.5 9',
  lock: 'M3.6 7.2h8.8v6.4H3.6zM5.4 7.2V5a2.6 2.6 0 0 1 5.2 0v2.2',
  label: 'M2.2 2.2h5.6l6 6-5.6 5.6-6-6zM5.4 5.4v.1',
  shield: 'M8 1.8 13.2 3.6v4.2c0 3-2.2 5.2-5.2 6.4-3-1.2-5.2-3.4-5.2-6.4V3.6z',
  bell: 'M2.8 11.6c1-1 1.4-2.2 1.4-5a3.8 3.8 0 0 1 7.6 0c0 2.8.4 4 1.4 5zM6.6 14h2.8',
  crown: 'M2.4 12.6V4.8l3.2 2.8L8 3.2l2.4 4.4 3.2-2.8v7.8z',
  layers: 'M8 2 14 5.2 8 8.4 2 5.2zM2 8.2l6 3.2 6-3.2M2 11l6 3.2 6-3.2',
  chip: 'M4 4h8v8H4zM6.4 1.6V4M9.6 1.6V4M6.4 12v2.4M9.6 12v2.4M1.6 6.4H4M1.6 9.6H4M12 6.4h2.4M12 9.6h2.4',
  faults: 'M8 2.2 14.2 13H1.8zM8 6.4v3.2M8 11.4v.1',
} satisfies Record<string, string>;

export type IconName = keyof typeof icons | 'play' | 'step' | 'skip' | 'stop';

const solid: Record<string, ComponentChildren> = {
  play: <path d="M4.5 3.2v9.6l8-4.8z" fill="currentColor" stroke="none" />,
  step: (
    <>
      <path d="M3.5 3.5v9l6-4.5z" fill="currentColor" stroke="none" />
      <path d="M12 3.5v9" stroke-width="2" />
    </>
  ),
  skip: (
    <>
      <path d="M2.2 3.5v9L7.4 8zM7.4 3.5v9L12.6 8z" fill="currentColor" stroke="none" />
      <path d="M13.6 3.5v9" stroke-width="2" />
    </>
  ),
  stop: <path d="M4 4h8v8H4z" fill="currentColor" stroke="none" />,
};

/** An icon. It is hidden from screen readers, because the control that it is in has a name. */
export function Icon({ name, size = 15 }: { name: IconName; size?: number }): JSX.Element {
  const bold = name === 'check' ? 2 : name === 'pause' ? 2.4 : undefined;
  return (
    <svg width={size} height={size} viewBox="0 0 16 16" class="line-icon" aria-hidden="true">
      {solid[name] ?? <path d={icons[name as keyof typeof icons]} stroke-width={bold} />}
    </svg>
  );
}

/** The logo: three cells in a hexagon. */
export function Logo(): JSX.Element {
  return (
    <svg width="22" height="22" viewBox="0 0 24 24" aria-hidden="true">
      <path
        d="M7 2.6h10L22 12l-5 9.4H7L2 12z"
        fill="none"
        stroke="currentColor"
        stroke-width="1.9"
        stroke-linejoin="round"
      />
      <path d="M9.6 5.8h4.8l2.2 3.8H7.4z" fill="var(--accent)" />
      <path d="M6 11.2h4.6l1.6 2.9-2.3 4.1H7.6L5.2 13z" fill="currentColor" opacity=".85" />
      <path d="M13.4 11.2H18l.8 1.8-2.4 5.2h-2.3l-2.3-4.1z" fill="currentColor" opacity=".45" />
    </svg>
  );
}
