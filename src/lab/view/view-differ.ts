import type { Control, Kinds } from '../../emulator/swarm/index.ts';
import { Cached } from './cached.ts';
import type { Machine } from '../cluster.ts';
import { containerChangesOf } from './container-changes.ts';
import { diff } from './patch.ts';
import { peek } from './without-waiting.ts';
import { SwarmChanges } from './swarm-changes.ts';
import type { HostView, Patch, SwarmView, View } from './view.ts';

type Nodes = readonly Kinds['node'][];

/** The parts of the view, as the lab's observer reads them. */
interface Reader {
  readonly hostViews: () => readonly HostView[];
  readonly swarm: (hosts: readonly HostView[]) => SwarmView | undefined;
  readonly around: (hosts: readonly HostView[], swarm: SwarmView | undefined, containers: View['containers']) => View;
}

/**
 * Finds what changes in the view of a lab with many containers and tasks. Of these, it looks only at those that may have
 * changed; the rest of the view is small, and is compared as a whole.
 */
export class ViewDiffer {
  readonly #observer: Reader;
  readonly #machines: Machine[];
  readonly #containerChanges: (() => Patch[])[];
  readonly #nodes = new Cached((nodes: Nodes) => nodes);
  /** The view that the next patches are based on, without containers and the swarm. */
  #published: View;
  /** The swarm as it was published, while no leader is followed. */
  #swarm: SwarmView | undefined;
  #changes: SwarmChanges | undefined;

  /** @param published the view that the next patches are based on */
  constructor(observer: Reader, machines: readonly Machine[], published: View) {
    this.#observer = observer;
    this.#machines = [...machines];
    this.#containerChanges = machines.map((machine) => containerChangesOf(machine, published.containers));
    this.#swarm = published.swarm;
    this.#published = { ...published, swarm: undefined, containers: none };
  }

  /** Also follows a host that was just added to the lab. */
  add(machine: Machine): void {
    this.#machines.push(machine);
    this.#containerChanges.push(containerChangesOf(machine, none));
  }

  /** Changes since the last call; none if only the clock moved. */
  changes(): Patch[] {
    const hosts = this.#observer.hostViews();
    const swarm = this.#swarmChanges(hosts);
    const rest = this.#changes?.rest ?? this.#swarm;
    const after = { ...this.#observer.around(hosts, rest as SwarmView | undefined, none), swarm: undefined };
    const patches = [
      ...diff(this.#published, after),
      ...swarm,
      ...this.#containerChanges.flatMap((changes) => changes()),
    ];
    if (patches.every(({ path }) => path[0] === 'clock')) return [];
    this.#published = after;
    return patches;
  }

  #swarmChanges(hosts: readonly HostView[]): Patch[] {
    const leader = this.#leader();
    if (leader && leader.control === this.#changes?.control) return this.#changes.patches(leader.nodes);
    const before = this.#changes?.view ?? this.#swarm;
    this.#changes?.stop();
    this.#swarm = this.#observer.swarm(hosts);
    this.#changes = leader && this.#swarm && new SwarmChanges(leader.control, this.#swarm);
    return diff(before, this.#swarm, ['swarm']);
  }

  /** The control API of the swarm's leader, with its nodes. */
  #leader(): { readonly control: Control; readonly nodes: Nodes } | undefined {
    for (const { host, engine } of this.#machines) {
      const { control, nodeId, isLeader } = engine.member;
      if (!host.powered || !engine.running || !isLeader || !control) continue;
      const nodes = this.#nodes.of(peek(control.list('node')) ?? []);
      if (nodes.some(({ id, managerStatus }) => id === nodeId && managerStatus?.leader)) return { control, nodes };
    }
    return undefined;
  }
}

const none: View['containers'] = {};
