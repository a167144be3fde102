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
}

/** A length on a gauge, as a share of the gauge's capacity. */
export interface Amount {
  readonly share: number;
  readonly text: string;
  readonly colour?: Colour | undefined;
  readonly tone?: Tone | undefined;
}

/** Something that a workload holds or is subject to, attached to its symbol. */
export interface Badge {
  readonly icon: IconName;
  /** The same in words. */
  readonly label: string;
  readonly tone?: Tone | undefined;
}

/** What a diagram says about a workload. It can't hide one, or change how it's filled. */
export interface Annotation {
  readonly isDimmed?: boolean | undefined;
  /** A word or two below its name, unless it's in a state that needs the line. */
  readonly note?: string | undefined;
  /** Takes the place of the word for its state. */
  readonly state?: string | undefined;
  /** Draws a ring around it. */
  readonly tone?: Tone | undefined;
  readonly badges?: readonly Badge[] | undefined;
  readonly below?: readonly Shape[] | undefined;
}

export type Shape = {
  /** Makes it an end for links. A workload's ID and a host's name work without this. */
  readonly id?: string | undefined;
  /** Its text alternative: a sentence that says what it shows. The words that are drawn are only names and states. */
  readonly label?: string | undefined;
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
  | { readonly is: 'hex'; readonly symbol: HexProps }
  /** A role, drawn large. */
  | { readonly is: 'emblem'; readonly icon: IconName; readonly text: string; readonly tone?: Tone | undefined }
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
  /** A volume or a folder, with a sheet for each of its first few files. */
  | {
      readonly is: 'store';
      readonly icon: 'volume' | 'folder';
      readonly text: string;
      readonly files: number;
      readonly note?: string | undefined;
      readonly tone?: Tone | undefined;
      readonly colour?: Colour | undefined;
      readonly isDashed?: boolean;
    }
  /** A wait that fills up. `share` is the part that has passed, from 0 to 1, and `end` what happens then. */
  | {
      readonly is: 'meter';
      readonly icon: IconName;
      readonly text: string;
      readonly end?: string;
      readonly share: number;
      readonly tone?: Tone;
    }
  /** How much of a capacity is taken. A `request` follows the amounts, and sticks out if it doesn't fit. */
  | {
      readonly is: 'gauge';
      readonly capacity: string;
      readonly amounts: readonly Amount[];
      readonly request?: Amount | undefined;
    }
  /** `line` is the number of cells before a threshold. */
  | { readonly is: 'cells'; readonly cells: readonly Cell[]; readonly line?: number }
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
  /** A `row` wraps, and with `spread` pushes its shapes apart. With a tone, a color or `isDashed`, it has a frame. A `spec` is the row of what one service asks for. */
  | {
      readonly is: 'row' | 'column' | 'spec';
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
  /** Whether the label keeps clear of a frame that the link passes through, where columns are below each other. */
  readonly isLabelAtStart?: boolean;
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
  /** What the host itself has, such as labels, volumes and room. */
  readonly shelf?: readonly Shape[] | undefined;
  /** It has no part in what the picture is about. */
  readonly isDimmed?: boolean | undefined;
  /** The IDs of the bands that don't reach this host. */
  readonly lacks?: readonly string[];
  /** Replaces the crown that the swarm reports for it. */
  readonly crown?: HostRow['manager'] | 'none';
  /** Whether the picture shows its cut links, so that they needn't be listed. */
  readonly drawsCuts?: boolean;
}

/** Hosts that belong together, such as a swarm or a rack. */
export interface Frame {
  readonly hosts: readonly string[];
  readonly text: string;
  readonly count?: number;
  readonly tone?: Tone;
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
  /** Whether the band has nothing on it but its name. */
  readonly isBare?: boolean;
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
  /** If there are several, the hosts of each are moved next to each other. */
  readonly frames?: readonly Frame[] | undefined;
  /** A break in the network between each of these hosts and the next. */
  readonly breaks?: readonly string[];
  readonly links?: readonly Link[];
  /** Whether it keeps room for arcs between hosts, even while it has none. */
  readonly hasArcs?: boolean;
  /** Whether it keeps room for links from the shapes above to the hosts. Stacked hosts have none. */
  readonly hasLinksAbove?: boolean;
  /** The one service whose spec is drawn in full. Where room is short, its tasks go by their slots alone. */
  readonly specified?: string | undefined;
  /** Whether visitors travel to the tasks, if the lab has any. Otherwise only their strip is shown. */
  readonly hasVisitorPaths?: boolean;
  /** What has just happened. Screen readers announce each change, so it mustn't count seconds. */
  readonly sentence: string;
  /** What went wrong earlier in the step, which the picture no longer shows. It follows the sentence. */
  readonly earlier?: string | undefined;
  /** What Why? explains, unless something more urgent is wrong. */
  readonly question?: Subject | undefined;
  readonly event?: FastEvent | undefined;
}
