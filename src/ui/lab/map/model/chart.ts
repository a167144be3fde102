import type { Micros } from '../../../../client/phase.ts';
import type { Subject } from '../../why/subjects.ts';

/* A picture with a time axis. All times are the lab's, and lie between the chart's ends. */

/** A filled piece is alive: `new`, or `old` if an update replaces it. `failing` is alive too, but fails its visitors. */
export type PieceLook = 'new' | 'old' | 'failing' | 'starting' | 'stuck' | 'wait' | 'answered' | 'failed';

export interface Piece {
  readonly from: Micros;
  readonly until: Micros;
  readonly look: PieceLook;
  /** Plain words, most important first. As many are shown as there is room for. */
  readonly labels?: readonly string[];
  /** It makes way for its successor, which has the lane by then. */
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
  /** A service's number in the palette. */
  readonly colour?: number;
  /** It ends in a cross. */
  readonly hasFailed?: boolean;
}

export interface ChartRow {
  readonly id: string;
  readonly name: string;
  /** Whether the row above has shown this name. */
  readonly isContinued?: boolean;
  /** Says in words what its `pieces` show. */
  readonly summary?: string;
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
}

export interface Chart {
  readonly from: Micros;
  readonly until: Micros;
  /** Nothing is drawn after this. It may be later than the chart's end. */
  readonly now: Micros;
  readonly nowText: string;
  /** A time as the axis tells it. */
  readonly timeOf: (at: Micros) => string;
  readonly ticks: readonly ChartMark[];
  readonly marks: readonly ChartMark[];
  readonly rows: readonly ChartRow[];
  /** The service that an earlier moment of the cluster is about. */
  readonly service: string;
}
