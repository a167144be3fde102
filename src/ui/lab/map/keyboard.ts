import { signal } from '@preact/signals';
import * as chartCss from '../../charts/chart.module.css';
import * as denseMapCss from './dense/dense-map.module.css';
import * as css from './host.module.css';

/** The map is one tab stop: the arrow keys move between hosts and tasks, Enter opens details, Esc closes them. */
export interface KeyboardTargets {
  /** The attributes that make an element a target of the arrow keys. */
  target: (id: string) => { 'data-target': string; tabIndex: 0 | -1; onFocus: () => void };
  onKeyDown: (event: KeyboardEvent) => void;
  /** Lets Tab reach the map again after the target that had the tab stop was removed. */
  repair: (map: HTMLElement) => void;
}

const moves: Readonly<Record<string, readonly [column: number, row: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** @param first the target that has the tab stop until another one gets the focus */
export function createKeyboardTargets(first: string): KeyboardTargets {
  const at = signal(first);
  return {
    target: (id) => ({ 'data-target': id, tabIndex: at.value === id ? 0 : -1, onFocus: () => (at.value = id) }),
    onKeyDown: (event) => {
      const map = event.currentTarget as HTMLElement;
      const current = (event.target as HTMLElement).closest<HTMLElement>('[data-target]');
      if (!current || event.altKey || event.ctrlKey) return;
      const next = neighbour(map, current, event.key);
      if (!next) return;
      event.preventDefault();
      next.focus();
    },
    repair: (map) => {
      const all = [...map.querySelectorAll<HTMLElement>('[data-target]')];
      if (all.length > 0 && !all.some((each) => each.dataset['target'] === at.value))
        at.value = all[0]!.dataset['target']!;
    },
  };
}

function neighbour(map: HTMLElement, here: HTMLElement, key: string): HTMLElement | undefined {
  const columns = [...map.querySelectorAll(`.${css.host}, .${denseMapCss.tile}, .${chartCss.chartRow}`)]
    .map((host) => [...host.querySelectorAll<HTMLElement>('[data-target]')])
    .filter((targets) => targets.length > 0);
  const column = columns.findIndex((each) => each.includes(here));
  const row = columns[column]?.indexOf(here) ?? 0;
  if (key === 'Home') return columns[column]?.[0];
  if (key === 'End') return columns[column]?.at(-1);
  // A chart's targets are in rows rather than columns, and so are those of hosts on a phone.
  const [first, second] = map.querySelectorAll<HTMLElement>(`.${css.host}`);
  const isInRow = here.closest(`.${chartCss.chartRow}`) ?? (second && second.offsetLeft === first!.offsetLeft);
  const move = isInRow ? moves[key]?.toReversed() : moves[key];
  if (!move) return undefined;
  const [across = 0, along = 0] = move;
  const target = columns[column + across];
  if (!target) return undefined;
  return across === 0 ? target[row + along] : target[Math.min(row, target.length - 1)];
}
