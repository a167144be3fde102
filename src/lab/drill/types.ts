import type { Micros } from '../../emulator/sim/index.ts';
import type { DiagramName, Focus } from '../details/names.ts';
import type { TrafficFailure } from '../traffic/failure.ts';

/** A test of a site's design: things go wrong, one after another, while its customers keep shopping. */
export interface Drill {
  readonly port: number;
  /** A text that the front page must contain. */
  readonly expect: string;
  /** The path to which every fourth customer posts an order, as one line of text, and which lists all of them. */
  readonly orders: string;
  /** What happens before the customers arrive. */
  readonly before: readonly DrillEvent[];
  readonly events: readonly DrillEvent[];
  /** Repeats it for each node of the swarm, in a copy of its own. `except` is a host as in `power`. */
  readonly each?: { readonly except?: string };
  /** In one of those copies, the node that the events call `*`. */
  readonly turn?: string;
  /** What its replay shows, if not the step's diagram. */
  readonly diagram?: DiagramName;
  readonly focus?: Focus;
}

export interface DrillEvent {
  /** `{host}` stands for the host of the latest `power`. */
  readonly title: { readonly en: string; readonly ko: string };
  /** The host is a name, `*` for the node whose turn it is, or `@SERVICE` for the one on which that service first ran. */
  readonly power?: { readonly host: string; readonly on: boolean };
  /** Whether the host that it switches off is shown as having lost its disk. */
  readonly losesDisk?: boolean;
  /** Whether that disk's data is really deleted. Older scripts lack it, and keep their files. */
  readonly erasesDisk?: boolean;
  /** Waits for the moment at which the copies of this service's orders on other hosts are most out of date. */
  readonly beforeBackupOf?: string;
  /** The tasks of this service leak memory until they're killed, one after another. */
  readonly leak?: string;
  /** A command that has to succeed. It runs on the first manager that is up, or else on the first host that is. */
  readonly run?: string;
  /** Whether the command deploys the learner's design. It then also fails if Swarm abandons the update of a service. */
  readonly isDeployment?: boolean;
  /** What it means if the command fails. `{output}` stands for the last line that it printed. */
  readonly unmet?: DrillEvent['title'];
  /** Whether the end of its output is kept even if it succeeds. */
  readonly log?: boolean;
  /** Whether there is nothing to see in it, so that a replay may begin after it. */
  readonly quiet?: boolean;
  /** For how long a command that fails is tried again. */
  readonly within?: Micros;
  /** How long one run of the command may take. */
  readonly timeout?: Micros;
  /** The time until the next event. */
  readonly wait?: Micros;
}

/** The most events in each of a drill's lists, and the longest `within`, `timeout` and `wait`. */
export const drillLimits = { events: 12, span: 600_000_000 };

/** A drill is given up after this many simulation events, or microseconds. */
export const drillBudget = { events: 1_000_000, span: 3_600_000_000 };

/** What has become of a drill's customers and their orders. */
export interface Tally {
  readonly customers: number;
  /** Those whose page or order failed. */
  readonly noticed: number;
  /** The orders that the site has confirmed, or had listed at the start. */
  readonly orders: number;
  /** Those of them that it no longer lists. */
  readonly lost: number;
  /** Whether even the orders that it listed at the start are all gone. Absent until it has listed any. */
  readonly isOldestLost?: boolean;
  /** Whether its orders couldn't be listed the last few times, so that `lost` is out of date. */
  readonly isOutOfReach?: boolean;
}

export interface SeenPage {
  readonly contentType: string;
  readonly body: string;
}

/** What a drill's customers see. */
export interface Storefront {
  /** A recent front page that worked. */
  readonly page?: SeenPage;
  /** What the latest customer who noticed ran into. `order` is a page that worked, but whose order failed. */
  readonly trouble?: { readonly at: Micros; readonly failure: TrafficFailure | 'order'; readonly page?: SeenPage };
}

/** Why an event has failed, if it wasn't its command. `name` is that of a service or a task. */
export interface Mishap {
  readonly is: 'notRunning' | 'outOfMemory' | 'notReplaced' | 'rolledBack' | 'paused';
  readonly name: string;
  readonly host?: string;
}

export interface DrillView extends Tally {
  /** When the counting began. Absent until the site has shown that it works. */
  readonly openedAt?: Micros;
  /** The title of the latest event since then. */
  readonly event?: DrillEvent['title'];
  /** The host that the latest `power` was about, if the drill had to look for it. */
  readonly host?: string;
  /** The drill's own. */
  readonly turn?: string;
  /** The last line from a command that the event tries until it succeeds, or the memory of a task that leaks. */
  readonly output?: string | undefined;
  /**
   * The event whose command failed, with the last lines that it printed, and its time limit if it ran into that. No later
   * event takes place.
   */
  readonly failed?: {
    readonly title: DrillEvent['title'];
    readonly lines: readonly string[];
    readonly timeout?: Micros;
    readonly unmet?: DrillEvent['unmet'];
    readonly mishap?: Mishap;
  };
  /** The last lines that the latest event with `log` has printed. */
  readonly log?: readonly string[];
  /** Whether the latest event's command has failed, and is being tried again. */
  readonly isRetrying?: boolean;
  /** The drill's own, for a page that only has its script. */
  readonly diagram?: DiagramName;
  readonly focus?: Focus;
  /** The hosts that have lost their disks. */
  readonly lostDisks?: readonly string[];
  /** What the latest error page that a customer got has said. */
  readonly errorPage?: string;
  readonly storefront?: Storefront;
  /** Set once the drill is over. `failure` is what customers still ran into, if anything, and `error` what the page said. */
  readonly end?: { readonly at: Micros; readonly failure?: string; readonly error?: string };
}
