import type { Micros } from '../../../../client/phase.ts';
import type { Chart } from '../../../charts/chart.ts';
import type { IconName } from '../../../controls/icons.tsx';
import type { HexProps } from '../../../controls/status.tsx';
import type { Subject } from '../../why/subjects.ts';
import type { HostRow } from './hosts.ts';
import type { PublishedPort } from './published-ports.ts';
import type { Thing } from './things.ts';
import type { Workload } from './workloads.ts';

/*
 * A picture of a lab, as plain data. A diagram says what to show, and `MapView` lays it out for the room that it has.
 * In every text, names are marked with `code`.
 */

/** `accent` is for messages and paths. Red and amber mean that something is wrong. */
export type Tone = 'good' | 'warn' | 'bad' | 'accent' | 'quiet' | 'plain';

/** A service's number in the palette. */
type Colour = number;

export interface Cell {
  readonly look: 'solid' | 'dashed' | 'empty' | 'pass' | 'fail';
  readonly tone?: Tone | undefined;
  readonly colour?: Colour | undefined;
  readonly text?: string | undefined;
  /** Its width, relative to the others. Cells that have one fill their row. */
  readonly weight?: number;
}

/** What a diagram says about a workload. It can't hide one, or change how it's filled. */
export interface Annotation {
  readonly isDimmed?: boolean | undefined;
  /** Takes the place of its image. */
  readonly note?: string | undefined;
  /** Takes the place of the word for its state. */
  readonly state?: string | undefined;
  /** Draws a ring around it. */
  readonly tone?: Tone | undefined;
  readonly below?: readonly Shape[] | undefined;
}

export type Shape = {
  /** Makes it an end for links. A workload's ID and a host's name work without this. */
  readonly id?: string | undefined;
  /** What it stands for. Pressing it then opens that thing's details. */
  readonly thing?: Thing | undefined;
  /** It isn't what the picture is about, so it's paler, and the first to shrink. */
  readonly isDimmed?: boolean | undefined;
  /** It's left out where the picture wouldn't fit otherwise. */
  readonly isOptional?: boolean | undefined;
  /** It's one of several like it, and is left out before the optional shapes are. */
  readonly isSpare?: boolean | undefined;
  /** It stands for such shapes, and only appears while they're left out. */
  readonly counts?: 'spare' | 'optional';
} & (
  | {
      readonly is: 'text';
      readonly text: string;
      readonly tone?: Tone | undefined;
      readonly icon?: IconName;
      readonly isBold?: boolean;
      /** It can have any length, so it ends in `…` where room is short. */
      readonly isLong?: boolean;
    }
  | { readonly is: 'workloads'; readonly items: readonly (Workload & Annotation)[] }
  /** `name` is for one that has no name beside it. */
  | ({ readonly is: 'hex'; readonly name?: string } & HexProps)
  /** A small labeled thing, such as a token, an address or a volume. */
  | {
      readonly is: 'tag';
      readonly text: string;
      readonly note?: string | undefined;
      readonly icon?: IconName;
      readonly tone?: Tone | undefined;
      readonly colour?: Colour | undefined;
      readonly isDashed?: boolean;
    }
  /** A wait. `share` is the part that has passed, from 0 to 1. */
  | { readonly is: 'meter'; readonly text: string; readonly end?: string; readonly share: number; readonly tone?: Tone }
  /** `label` says the same in words. `line` is the number of cells before a threshold. */
  | { readonly is: 'cells'; readonly cells: readonly Cell[]; readonly label: string; readonly line?: number }
  /** A service's published ports, which open in the browser pane and take visitors. */
  | { readonly is: 'ports'; readonly ports: readonly PublishedPort[] }
  /** A button that makes something the diagram's subject. */
  | {
      readonly is: 'choice';
      readonly subject: string;
      readonly text: string;
      readonly isChosen: boolean;
      readonly colour?: Colour;
      readonly tone?: Tone | undefined;
    }
  /** A `row` wraps, and with `spread` pushes its shapes apart. With a tone, a color or `isDashed`, it has a frame. */
  | {
      readonly is: 'row' | 'column';
      readonly shapes: readonly Shape[];
      readonly spread?: boolean;
      /** Each of its shapes leads to the next. */
      readonly isSequence?: boolean;
      /** Its shapes stand on one line, with room for links between those of a column. */
      readonly isStack?: boolean;
      readonly tone?: Tone | undefined;
      readonly colour?: Colour | undefined;
      readonly isDashed?: boolean;
    }
);

export interface Link {
  readonly from: string;
  readonly to: string;
  /** Between two hosts it's an arc. Others leave at the top or bottom if there's room, or with `side`, at the sides. */
  readonly route?: 'side';
  /** The tiers, one in each end's host, along whose lower edge it runs. See `tierAnchor`. */
  readonly lanes?: readonly [from: string, to: string];
  /** Only one part of such a way: to the lane, along it, or from it. */
  readonly leg?: 'out' | 'along' | 'in';
  readonly tone?: Tone | undefined;
  readonly colour?: Colour | undefined;
  readonly isDashed?: boolean;
  /** A word or two, at its middle. */
  readonly label?: string | undefined;
  /** Whether it ends in an arrowhead. */
  readonly isArrow?: boolean;
  /** Where it ends in a cross. Midway is at the first break that it meets, if there is one. */
  readonly stops?: 'midway' | 'at end' | undefined;
  /** A dot travels along it whenever this changes. Use the time of the latest message. */
  readonly pulse?: number | undefined;
  /** The step of the event that it belongs to, counted from 1. It appears with that step, and carries a dot during it. */
  readonly step?: number | undefined;
}

export interface HostPicture {
  /** The shapes in each of the picture's tiers. */
  readonly tiers: readonly (readonly Shape[])[];
  /** The IDs of the bands that don't reach this host. */
  readonly lacks?: readonly string[];
  /** Replaces the crown that the swarm reports for it. */
  readonly crown?: HostRow['manager'] | 'none';
  /** Whether the picture shows its cut links, so that they needn't be listed. */
  readonly drawsCuts?: boolean;
  /** Leaves out the node's status, unless it's `Down` or `Locked`. */
  readonly isTerse?: boolean;
  /** Whether it has a Power button in a lab without a task. By default, it does unless it's terse. */
  readonly invitesPowerCut?: boolean;
}

/** Something that was over too quickly to see. The page plays it one step at a time. */
export interface FastEvent {
  /** Differs for each occurrence. */
  readonly id: string;
  readonly at: Micros;
  /** One short sentence for each step. */
  readonly steps: readonly string[];
}

export interface Tier {
  /** Gives it a lane for links. */
  readonly id?: string;
  /** Makes it a network: one band through the hosts, or a separate box in each. */
  readonly band?: 'shared' | 'local';
  readonly isDimmed?: boolean;
}

/** No name has a space. */
export const tierAnchor = (tier: string, host: string): string => `${tier} on ${host}`;

export interface Picture {
  /** Across the whole width, above and below the hosts. */
  readonly above?: readonly Shape[];
  readonly below?: readonly Shape[];
  /** By name. All hosts are drawn, in their usual order. */
  readonly hosts?: Readonly<Record<string, HostPicture>>;
  /** The picture is a close-up of this host, without the others. */
  readonly closeUp?: string;
  /** Tiers line up across the hosts. */
  readonly tiers?: readonly Tier[];
  /** Take the place of the hosts, where it doesn't matter on which one something runs. */
  readonly columns?: readonly (readonly Shape[])[];
  /** Whether the columns are only as wide as their shapes, which leaves the rest to labeled links. */
  readonly isGraph?: boolean;
  /** Takes the place of the hosts and of the visitors' strip, where it's about time. */
  readonly chart?: Chart & {
    /** The service that an earlier moment of the cluster is about. */
    readonly service: string;
    /** A time as the axis tells it. */
    readonly timeOf: (at: Micros) => string;
  };
  /** An outline around these hosts. */
  readonly enclosure?: { readonly hosts: readonly string[]; readonly label: string } | undefined;
  /** A break in the network between each of these hosts and the next. */
  readonly breaks?: readonly string[];
  readonly links?: readonly Link[];
  /** Whether it keeps room for arcs between hosts, even while it has none. */
  readonly hasArcs?: boolean;
  /** Whether it keeps room for links from the shapes above to the hosts. Stacked hosts have none. */
  readonly hasLinksAbove?: boolean;
  /** Whether visitors travel to the tasks, if the lab has any. Otherwise only their strip is shown. */
  readonly hasVisitorPaths?: boolean;
  /** What has just happened. Screen readers announce each change, so it mustn't count seconds. */
  readonly sentence: string;
  /** What Why? explains, unless something more urgent is wrong. */
  readonly question?: Subject | undefined;
  readonly event?: FastEvent | undefined;
}
