import { isSameThing, type Thing } from '../map/model/things.ts';
import type { Entry } from './directory.ts';

export type Direction = -1 | 1;

/** A part of the page whose text names things. */
export interface Surface {
  /** Whether an element is part of it. */
  readonly has: (element: Element) => boolean;
  /** What is named at a point of the window, within an element. */
  readonly at: (element: Element, x: number, y: number) => Entry | undefined;
  /** Highlights a thing's names, until the returned function is called. */
  readonly highlight: (thing: Thing) => () => void;
  /** Scrolls to the next thing in a direction. Without a current one, it begins with what is in sight. */
  readonly step: (direction: Direction, current: Thing | undefined) => Entry | undefined;
}

/** The things of a line at which the keyboard stops. A task's node isn't one, since the task leads there too. */
export const stopsAmong = <T extends Entry>(entries: readonly T[]): T[] =>
  entries.filter(
    ({ thing }, i) =>
      entries.findIndex((other) => isSameThing(other.thing, thing)) === i &&
      !(thing.kind === 'node' && entries[0]!.thing.kind === 'task'),
  );
