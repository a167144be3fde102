import type { JSX } from 'preact';
import type { Micros } from '../../client/phase.ts';
import type { KeyboardTargets } from '../lab/map/keyboard.ts';
import type { Subject } from '../lab/why/subjects.ts';
import type { Thing } from '../lab/map/model/things.ts';

/* A picture with a time axis. All that is drawn lies between the chart's ends. */

/** A filled piece is alive: `new`, or `old` if an update replaces it. `failing` lets its visitors down. */
export type PieceLook =
  | 'new'
  | 'old'
  | 'stopping'
  | 'failing'
  | 'starting'
  | 'stuck'
  | 'wait'
  | 'answered'
  | 'failed'
  | 'count'
  | 'healthy-bar'
  | 'failing-bar';

export interface Piece {
  readonly from: Micros;
  readonly until: Micros;
  readonly look: PieceLook;
  /** Plain words, most important first. As many are shown as there is room for. */
  readonly labels?: readonly string[];
  /** How much of its height a `count` or a bar fills, from 0 to 1. */
  readonly level?: number;
  /** It's waiting for its predecessor, which still has the row. */
  readonly isThin?: boolean;
}

/** Something that can be pressed for its details. */
export interface ChartItem {
  readonly id: string;
  readonly title: string;
  readonly pieces: readonly Piece[];
  /** Its text alternative too. */
  readonly lines: readonly { readonly text: string; readonly question?: Subject }[];
  readonly question?: Subject | undefined;
  readonly thing?: Thing;
  /** A service's number in the palette. */
  readonly colour?: number;
  /** It ends in a cross. */
  readonly hasFailed?: boolean;
  /** What the legend calls that cross. */
  readonly cross?: string;
}

export interface ChartRow {
  readonly id: string;
  readonly name: string;
  /** Whether the row above has shown this name. */
  readonly isContinued?: boolean;
  /** It only keeps a place free for now, so it has no name on screen. */
  readonly isSpacer?: boolean;
  /** Says in words what its `pieces` show. */
  readonly summary?: string;
  /** The values at its top and its bottom, which are shown instead of its name. */
  readonly scale?: readonly [top: string, bottom: string];
  /** Words at its end. */
  readonly note?: string;
  /** The number in the palette that its `pieces` have. */
  readonly colour?: number;
  /** What is drawn besides the items, and can't be pressed. */
  readonly pieces?: readonly Piece[];
  readonly items: readonly ChartItem[];
}

/** A named moment: a tick of the axis, a command or a fault. */
export interface ChartMark {
  readonly at: Micros;
  readonly text: string;
  /** The whole of it, with its time. */
  readonly description: string;
  readonly isFault?: boolean;
  /** Shown instead of its text and its line, where marks are too many for those. */
  readonly icon?: JSX.Element;
}

/** An entry of a legend. */
export interface ChartKey {
  readonly text: string;
  readonly look?: PieceLook;
  readonly icon?: JSX.Element;
  readonly colour?: number | undefined;
}

export interface Chart {
  readonly from: Micros;
  readonly until: Micros;
  /** Absent if all of it is over. It may be later than the chart's end. */
  readonly present?: { readonly at: Micros; readonly text: string };
  readonly ticks: readonly ChartMark[];
  readonly marks: readonly ChartMark[];
  readonly rows: readonly ChartRow[];
  readonly legend?: readonly ChartKey[];
}

/** What makes a chart's items and moments pressable. */
export interface ChartControls {
  readonly targets: KeyboardTargets;
  readonly show: (at: Micros) => void;
  /** The label for that. */
  readonly showMoment: string;
  /** The moment that is being worked out. */
  readonly asked: Micros | undefined;
}
