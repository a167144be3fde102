import type { Micros } from '../../../../emulator/sim/index.ts';

/* What a learner did during an incident. Times are the lab's. */

export type Effect = 'looked' | 'changed';

export type Action =
  | {
      readonly kind: 'command';
      /** Where its shell ran, which after `ssh` isn't the terminal's host. */
      readonly host: string;
      /** The host name of the container, for a shell in one. */
      readonly container?: string;
      readonly text: string;
      /** Absent while it runs, and if its shell ended first. */
      readonly end?: { readonly at: Micros; readonly exit: number };
    }
  /** A page in the browser pane. */
  | { readonly kind: 'page'; readonly url: string }
  /** A file that was saved in the editor. */
  | { readonly kind: 'file'; readonly host: string; readonly path: string }
  | { readonly kind: 'power' | 'engine' | 'cable'; readonly host: string; readonly on: boolean };

export type Activity = Action & { readonly at: Micros; readonly effect: Effect };

export interface OpenedHint {
  readonly at: Micros;
  /** The index of the fault. */
  readonly fault: number;
  /** From 1 to 3. */
  readonly level: number;
}

/** The first line of output that revealed a fault. */
export interface Sighting {
  /** The index of the activity that printed it. */
  readonly activity: number;
  /** The latest time that the lab had reported when the line appeared. */
  readonly at: Micros;
  readonly line: string;
}

/** Everything that happened between the page and the end of an incident. */
export interface ActivityRecord {
  /** Time 0:00. Undefined during the set-up. */
  readonly pagedAt: Micros | undefined;
  readonly end: { readonly at: Micros; readonly resolved: boolean } | undefined;
  readonly activities: readonly Activity[];
  readonly hints: readonly OpenedHint[];
  /** When the learner opened a map that was closed. */
  readonly mapOpenedAt?: Micros | undefined;
  /** When the learner unlocked Why?. */
  readonly whyOpenedAt?: Micros | undefined;
  /** When each fault began, unless they all began together. */
  readonly brokeAt?: readonly (Micros | undefined)[];
  /** One for each fault; undefined if no output revealed it. It gives the cause away, so it's for the debrief only. */
  readonly sightings: readonly (Sighting | undefined)[];
}

/** The mark with which a closed map is opened. */
export const mapMark = 'hint map';
/** The mark that unlocks Why?, the last hint. */
export const whyMark = 'hint why';

export const hintCount = ({ hints, mapOpenedAt, whyOpenedAt }: ActivityRecord): number =>
  hints.length + [mapOpenedAt, whyOpenedAt].filter((at) => at !== undefined).length;
