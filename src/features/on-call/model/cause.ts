import type { Input, OwnRegistries, TrafficFailure } from '../../../lab/index.ts';
import type { Text } from '../../../i18n/text.ts';
import type { App, Role } from './app.ts';

/*
 * What a file in `causes/` says. Its commands and texts may contain the placeholders of `names.ts`, and Korean texts a
 * particle after one: `{web|이/가}`.
 */

/** The parts of a system in the order in which a request meets them. The causes of one incident break different parts. */
export const areas = ['swarm', 'node', 'network', 'entry', 'web', 'cache', 'database', 'payments'] as const;
export type Area = (typeof areas)[number];

/** A command line. A plain string runs on the manager. */
export type Line = string | { readonly host: string; readonly line: string };

/** Something that happens to the hardware or the date, which no command can bring about. */
export type Happening = Extract<Input, { type: 'skip' | 'nic' | 'link.quality' }>;

/** Replaces the first occurrence of a text in one of the application's files. */
export interface Edit {
  /** `stack.yml` by default. */
  readonly file?: string;
  /** Looks only at this service's part of the stack file. */
  readonly service?: Role;
  readonly from: string;
  readonly to: string;
}

/** Something that is done to the system: first the edits, then a deployment if there were any, then the commands. */
export interface Change {
  readonly edits?: readonly Edit[];
  readonly commands?: readonly (Line | Happening)[];
}

/** What users run into, and whether that happens to all of their requests. */
export interface Symptom {
  readonly failure: TrafficFailure;
  readonly extent: 'all' | 'some';
  /** The front page works, and only storing or listing records fails. */
  readonly isOnlyRecords?: true;
}

export interface CauseDetails {
  /** Further releases of images, and registries that need a login. */
  readonly own?: OwnRegistries;
  /** How the system differs from the usual one while it still works. The edits are part of the first deployment. */
  readonly before?: Change;
  readonly inject: Change;
  /** A placement constraint of the other team's service, which a careless repair would leave unsatisfied. */
  readonly neighborNeeds?: string;
  /** Another stack that causes the fault. A repair to it has to be in its file. */
  readonly causingStack?: { readonly name: string; readonly file: string };
  /** The message with which the changes to the application's folder are committed. It gives the intention, not the flaw. */
  readonly commit?: string;
  /** What the change leaves in the hosts' shell histories. These lines aren't run. */
  readonly history?: readonly Line[];
  readonly symptom: Symptom;
  /** True remarks, such as "There was a release earlier." The colleague's message has one. They never name the cause. */
  readonly remarks?: readonly Text[];
  readonly title: Text;
  readonly event: Text;
  readonly explanation: Text;
  readonly prevention: Text;
  readonly hints: readonly [where: Text, what: Text];
  readonly diagnosis: readonly [DiagnosisStep, ...DiagnosisStep[]];
  /** A regular expression for a line of output that reveals the cause. The diagnosis prints none in a healthy system. */
  readonly evidence: string;
  /**
   * They must work in any order with the repairs of other causes, which may deploy the stack file again. So they correct
   * that file where it's wrong, and don't wait for a service to converge.
   */
  readonly repairs: readonly [KnownRepair, ...KnownRepair[]];
  /** Other ways to restore the service, which only tests use. They need to work only if this is the one cause. */
  readonly workarounds: readonly (readonly Line[])[];
}

interface DiagnosisStep {
  readonly run: Line;
  readonly purpose: Text;
}

interface KnownRepair {
  readonly name: Text;
  readonly commands: readonly Line[];
}

export interface Cause {
  /** The name of its file. */
  readonly id: string;
  /** 1: the first usual commands show it. 2: it takes logs, or a look at one host. 3: the usual commands mislead. */
  readonly level: 1 | 2 | 3;
  /** No general remedy undoes it: rolling back, reverting and redeploying, restarting, or flushing the firewall. */
  readonly isStubborn?: true;
  /** The ID of the lesson that its review recommends. Who is ready for it follows from its commands: see `readiness.ts`. */
  readonly lesson: string;
  readonly area: Area;
  /** Areas, and IDs of causes, that it can't be combined with; `all` if it only occurs alone. */
  readonly excludes?: readonly string[] | 'all';
  /** Whether it can happen to an application. By default it can happen to all. */
  readonly fits?: (app: App) => boolean;
  readonly details: (app: App) => CauseDetails;
}

/** The symptom while no task of the `web` service answers. */
export const webIsDown = ({ services }: App): Symptom => ({
  failure: services.proxy === undefined ? 'refused' : 'error',
  extent: 'all',
});
