import { load, run, type Co } from '../../emulator/sim/index.ts';
import { outdatedCheck, type Control, type Kinds } from '../../emulator/swarm/index.ts';
import { faultsOf } from './faults.ts';
import { Cached } from './cached.ts';
import { containerChangesOf } from './container-changes.ts';
import { peek } from './without-waiting.ts';
import { withoutLeader } from './leaderless.ts';
import type { ViewDiffer } from './view-differ.ts';
import { diff } from './patch.ts';
import type { LabHeader } from '../port.ts';
import * as present from './swarm-view.ts';
import { requestsOf } from './requests.ts';
import type { ContainerView, HostView, Patch, SwarmView, View } from './view.ts';
import type { Machine, Cluster } from '../cluster.ts';

type ContainerFacts = ReturnType<Machine['engine']['containers']>[number];
type SwarmObjects = Parameters<typeof present.swarm>[0];

/** Reads the parts of the view that are outside the cluster. */
interface Outside {
  readonly terminals: () => View['terminals'];
  readonly traffic: () => View['traffic'];
  readonly visitors: () => View['visitors'];
  readonly drill: () => View['drill'];
}

const viewDiffer = () => import('./view-differ.ts');

/** With more containers than these, comparing whole views costs more than following what changes. */
const few = 50;

/**
 * Computes the view of a lab after each instant with an event. Most events change nothing visible, so each part is
 * cached until its own input changes.
 */
export class Observer {
  readonly #cluster: Cluster;
  readonly #machines: Machine[];
  readonly #header: LabHeader;
  readonly #outside: Outside;
  readonly #hosts: ((cuts: Cluster['fabric']['cuts']) => HostView)[];
  readonly #hostsByName = new Cached((hosts: readonly HostView[]) =>
    Object.fromEntries(hosts.map((host) => [host.name, host])),
  );
  readonly #containers = new Cached((byHost: readonly (readonly ContainerView[])[]) =>
    Object.fromEntries(byHost.flat().map((view) => [view.id, view])),
  );
  readonly #containersOf: (() => readonly ContainerView[])[];
  readonly #faults: () => View['faults'];
  readonly #requests: ReturnType<typeof requestsOf>;
  readonly #swarmOf = readSwarm();
  /** Readers of the other swarms, by the host that leads them. */
  readonly #otherSwarmOf = new Map<string, ReturnType<typeof readSwarm>>();
  readonly #otherSwarms = new Cached((swarms: readonly SwarmView[]) => swarms);
  /** Undefined after a link may have changed. */
  #cuts: Cluster['fabric']['cuts'] | undefined;
  readonly #parts = new Cached((parts: readonly unknown[]) => parts);
  #untimed: { readonly parts: readonly unknown[]; readonly view: View } | undefined;
  /** The untimed view that `changes` last saw. */
  #compared: View | undefined;
  /** The view that the next patches are based on. */
  #published: View | undefined;
  #differ: ViewDiffer | undefined;
  #isLoadingDiffer = false;
  #containerChanges: readonly (() => Patch[])[] | undefined;
  /** The last view of the swarm with a leader. */
  #known: SwarmView | undefined;
  readonly #leaderless = new Cached(([known, ...hosts]: readonly unknown[]) =>
    withoutLeader(known as SwarmView, hosts as HostView[]),
  );

  constructor(cluster: Cluster, header: LabHeader, outside: Outside) {
    const machines = [...cluster.machines.values()];
    this.#cluster = cluster;
    this.#machines = machines;
    cluster.fabric.changed.subscribe(() => {
      this.#cuts = undefined;
    });
    this.#header = header;
    this.#outside = outside;
    this.#hosts = machines.map(hostOf);
    this.#containersOf = machines.map(containersOf);
    cluster.hostAdded.subscribe((machine) => {
      machines.push(machine);
      this.#hosts.push(hostOf(machine));
      this.#containersOf.push(containersOf(machine));
      this.#differ?.add(machine);
    });
    this.#faults = faultsOf(cluster);
    this.#requests = requestsOf(cluster);
  }

  /** The whole view, at this instant. */
  observe(): View {
    return this.#timed(this.#observeUntimed());
  }

  #observeUntimed(): View {
    const hosts = this.hostViews();
    const containers = this.#containersOf.map((containersOnHost) => containersOnHost());
    return this.#untimedAround(hosts, this.swarm(hosts), this.#containers.of(containers));
  }

  #timed(untimed: View): View {
    return { ...untimed, clock: { now: this.#cluster.clock.now, start: this.#header.start } };
  }

  hostViews(): readonly HostView[] {
    const cuts = (this.#cuts ??= this.#cluster.fabric.cuts);
    return this.#hosts.map((host) => host(cuts));
  }

  /** The view with this swarm and these containers. */
  around(hosts: readonly HostView[], swarm: SwarmView | undefined, containers: View['containers']): View {
    return this.#timed(this.#untimedAround(hosts, swarm, containers));
  }

  /** The view with an outdated clock. It's the same object until anything else changes. */
  #untimedAround(hosts: readonly HostView[], swarm: SwarmView | undefined, containers: View['containers']): View {
    const otherSwarms = this.#others(swarm);
    const traffic = this.#outside.traffic();
    const visitors = this.#outside.visitors();
    const drill = this.#outside.drill();
    const terminals = this.#outside.terminals();
    const hostsByName = this.#hostsByName.of(hosts);
    const faults = this.#faults();
    const requests = this.#requests();
    const parts = this.#parts.of([
      hostsByName,
      swarm,
      otherSwarms,
      containers,
      faults,
      requests,
      traffic,
      visitors,
      drill,
      terminals,
    ]);
    if (parts === this.#untimed?.parts) return this.#untimed.view;
    const view: View = {
      version: 1,
      clock: { now: this.#cluster.clock.now, start: this.#header.start },
      hosts: hostsByName,
      swarm,
      ...(otherSwarms.length > 0 ? { otherSwarms } : {}),
      containers,
      faults,
      ...requests,
      ...(traffic ? { traffic } : {}),
      ...(visitors ? { visitors } : {}),
      ...(drill ? { drill } : {}),
      terminals,
    };
    this.#untimed = { parts, view };
    return view;
  }

  /** Changes since the last call; none if only the clock moved. */
  changes(): Patch[] {
    if (this.#differ) return this.#differ.changes();
    const untimed = this.#observeUntimed();
    if (untimed === this.#compared) return [];
    this.#compared = untimed;
    const after = this.#timed(untimed);
    const patches = this.#published ? diff(this.#published, after) : [{ path: [], value: after }];
    if (patches.every(({ path }) => path[0] === 'clock')) return [];
    this.#published = after;
    if (!this.#isLoadingDiffer && Object.keys(after.containers).length > few) {
      this.#isLoadingDiffer = true;
      run(this.#cluster.clock, this.#loadDiffer(), () => undefined);
    }
    return patches;
  }

  /** Changes of containers since the last call. An observer is asked either for these or for `changes`. */
  containerChanges(): Patch[] {
    this.#containerChanges ??= this.#machines.map((machine) => containerChangesOf(machine, {}));
    const patches: Patch[] = [];
    for (const changes of this.#containerChanges) for (const patch of changes()) patches.push(patch);
    return patches;
  }

  *#loadDiffer(): Co<void> {
    const { ViewDiffer } = yield* load(viewDiffer);
    this.#differ = new ViewDiffer(this, this.#machines, this.#published!);
  }

  /** The swarm from the leader's store, or from the last leader's if there is none. */
  swarm(hosts: readonly HostView[]): SwarmView | undefined {
    for (const { host, engine } of this.#machines) {
      if (!host.powered || !engine.running || !engine.member.isLeader) continue;
      const { control, nodeId } = engine.member;
      const swarm = control && this.#swarmOf(control, nodeId);
      if (!swarm) continue;
      this.#known = swarm;
      return swarm;
    }
    if (!this.#known || !this.#machines.some(({ engine }) => engine.member.state !== 'inactive')) return undefined;
    return this.#leaderless.of([this.#known, ...hosts]);
  }

  /** The swarms of managers that do not belong to the main one. */
  #others(main: SwarmView | undefined): readonly SwarmView[] {
    const found: SwarmView[] = [];
    for (const { host, engine } of this.#machines) {
      const { isLeader, control, nodeId } = engine.member;
      if (!main || !host.powered || !engine.running || !isLeader || !control || main.nodes[nodeId]) continue;
      let read = this.#otherSwarmOf.get(host.name);
      if (!read) this.#otherSwarmOf.set(host.name, (read = readSwarm()));
      const swarm = read(control, nodeId);
      if (swarm) found.push(swarm);
    }
    return this.#otherSwarms.of(found);
  }
}

/** Returns a function that reads the view of a host. It returns the same object until something changes. */
function hostOf({ host, engine }: Machine): (cuts: Cluster['fabric']['cuts']) => HostView {
  const { name, address, releases } = host;
  const latestEngine = releases[0].behavior === 29 ? { latestEngine: releases[0].version } : {};
  const names = new Cached((volumes: readonly string[]) => volumes);
  const filesOf = new Cached(
    (files: readonly (readonly [string, string])[]): HostView['volumeFiles'] => Object.fromEntries(files),
    ([path, text], [oldPath, oldText]) => path === oldPath && text === oldText,
  );
  const networksOf = new Cached((networks: HostView['networks']) => networks);
  const make = new Cached((parts: readonly unknown[]): HostView => {
    const [powered, on, state, nodeId, manager, cuts, volumes, volumeFiles, networks] = parts as [
      boolean,
      boolean,
      HostView['swarm']['state'],
      string,
      boolean,
      Cluster['fabric']['cuts'],
      readonly string[],
      HostView['volumeFiles'],
      HostView['networks'],
    ];
    const cutFrom = cuts.flatMap((cut) => (cut.includes(name) ? cut.filter((other) => other !== name) : []));
    return {
      name,
      address,
      powered,
      engine: on ? 'running' : 'stopped',
      ...latestEngine,
      cutFrom,
      swarm: { state, nodeId, manager },
      volumes,
      volumeFiles,
      networks,
    };
  });
  return (cuts) => {
    const { member, running } = engine;
    const on = host.powered && running;
    const volumes = names.of(engine.volumes());
    const volumeFiles = filesOf.of(engine.volumeFiles());
    const networks = networksOf.of(engine.networks());
    const state = on ? member.state : 'inactive';
    return make.of([
      host.powered,
      on,
      state,
      member.nodeId,
      on && member.isManager,
      cuts,
      volumes,
      volumeFiles,
      networks,
    ]);
  };
}

function containersOf({ host, engine }: Machine): () => readonly ContainerView[] {
  const views = new Cached((all: readonly ContainerFacts[]) =>
    all.map((facts): ContainerView => ({ ...facts, host: host.name })),
  );
  return () => views.of(host.powered ? engine.containers() : []);
}

/**
 * Reads the swarm from a manager if it is the leader: another manager would have to ask the leader over the network.
 */
function readSwarm(): (control: Control, self: string) => SwarmView | undefined {
  const kinds = ['cluster', 'node', 'service', 'task', 'network', 'secret', 'config'] as const;
  const lists = kinds.map(() => new Cached((objects: readonly Kinds[keyof Kinds][]) => objects));
  const isOutdated = outdatedCheck();
  const view = new Cached(([clusters, nodes, services, tasks, networks, secrets, configs]: readonly unknown[]) =>
    present.swarm(
      {
        cluster: (clusters as SwarmObjects['cluster'][])[0],
        ...{ nodes, services, tasks, networks, secrets, configs },
      } as SwarmObjects,
      isOutdated,
    ),
  );
  let stored: readonly unknown[] = [];
  let [watched, unwatch, stale] = [undefined as Control | undefined, (): void => undefined, true];
  /** Subscribes to commits. These do not include the reachability of managers, so the nodes are listed each time. */
  const follow = (control: Control): void => {
    if (control === watched) return;
    unwatch();
    watched = control;
    stale = true;
    unwatch = control.watch(() => {
      stale = true;
    });
  };
  const list = <K extends keyof Kinds>(control: Control, kind: K): unknown => {
    const at = kinds.indexOf(kind);
    return lists[at]?.of(peek<readonly Kinds[keyof Kinds][]>(control.list(kind)) ?? []);
  };
  return (control, self) => {
    const nodes = list(control, 'node') as readonly Kinds['node'][];
    if (!nodes.some(({ id, managerStatus }) => id === self && managerStatus?.leader)) return undefined;
    follow(control);
    if (stale || nodes !== stored[kinds.indexOf('node')])
      stored = kinds.map((kind, i) => (kind === 'node' ? nodes : stale ? list(control, kind) : stored[i]));
    stale = false;
    return (stored[0] as readonly unknown[]).length === 0 ? undefined : view.of(stored);
  };
}
