import type { EngineEvent } from '../../emulator/engine/trace-events.ts';
import type { HostEvent } from '../../emulator/host/trace-events.ts';
import type { NetEvent, Table, TableName } from '../../emulator/net/index.ts';
import type { Micros, Settled } from '../../emulator/sim/index.ts';
import type { StoreChange } from '../../emulator/swarm/store/tables.ts';
import type { SwarmEvent } from '../../emulator/swarm/trace-events.ts';
import type { LabEvent } from '../trace-events.ts';

/** What a recording works out or observes for itself. */
type Observation = { readonly about: string } &
  /** About an object of the store: a committed change, and the host of the leader that proposed it. */
  (
    | { readonly kind: 'version'; readonly change: StoreChange; readonly leader: string }
    /** An activity: a command line that was typed. */
    | {
        readonly kind: 'typed';
        readonly commandId: number;
        readonly host: string;
        readonly text: string;
        readonly seq: number;
      }
    | {
        readonly kind: 'finished';
        readonly commandId: number | string;
        readonly exit: number;
        readonly output: string;
        readonly isInterrupted: boolean;
      }
    | { readonly kind: 'request'; readonly requestId: number }
    /** About a host. */
    | { readonly kind: 'power'; readonly isOn: boolean }
    | {
        readonly kind: 'rules';
        readonly tables: Readonly<Partial<Record<TableName, Table>>>;
        readonly forwards: boolean;
        readonly digest: string;
      }
    /** About a host or a container: an input has changed one of its files. */
    | { readonly kind: 'file'; readonly path: string; readonly change: 'written' | 'access' | 'removed' }
    /** About an image's name and tag. */
    | { readonly kind: 'tagged'; readonly host: string; readonly imageId: string }
    | { readonly kind: 'pushed' }
    /** About a container. */
    | { readonly kind: 'died'; readonly exit: number }
    | { readonly kind: 'oom' }
    /** A line of its log, unless it's about a request that the container was answering. */
    | { readonly kind: 'logged-error'; readonly line: string }
  );

export type Recorded = SwarmEvent | EngineEvent | HostEvent | NetEvent | LabEvent | Observation;
export type EntryKind = Recorded['kind'];

/** A point in a recording. `order` tells apart what happened at the same instant. */
export interface Moment {
  readonly at: Micros;
  readonly order: number;
}

interface Links extends Moment {
  /** The activity in which it happened. */
  readonly parent: Entry | undefined;
  /** The latest steps of an activity, including the activities that it started. */
  readonly steps: Entry[];
  /** Absent while an activity lasts, and if it was cut short. */
  result?: Settled<undefined>;
}

export type Entry<K extends EntryKind = EntryKind> = Recorded & { readonly kind: K } & Links;

export const stepsOf = <K extends EntryKind>(activity: Entry | undefined, kind: K): Entry<K>[] =>
  (activity?.steps ?? []).filter((step) => step.kind === kind) as Entry<K>[];

/** The command or other input that did something directly. Undefined if a task, or a simulated user, did it. */
export function originOf(entry: Entry | undefined): Entry<'input' | 'typed'> | undefined {
  for (let each = entry; each; each = each.parent) {
    if (each.kind === 'input' || each.kind === 'typed') return each;
    if (each.kind === 'agent' || each.kind === 'visit') break;
  }
  return undefined;
}

/** Whether something is part of a health check. */
export const isProbe = (entry: Entry | undefined): boolean =>
  entry !== undefined && (entry.kind === 'probe' || isProbe(entry.parent));

/** Whether a request got no response, or an error status. */
export function hasFailed(call: Entry): boolean {
  const status = stepsOf(call, 'response').at(-1)?.status ?? 200;
  return (
    !call.result?.ok ||
    status >= 400 ||
    status === 0 ||
    call.steps.some(({ kind }) => kind === 'untrusted' || kind === 'closed-port')
  );
}
