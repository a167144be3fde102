import type { ClusterSpec, ConfigSpec, NetworkCreate, NodeSpec, SecretSpec, ServiceSpec } from '../../api/index.ts';
import { NetError } from '../../net/index.ts';
import {
  load,
  millisecond,
  second,
  sleep,
  within,
  type Clock,
  type Co,
  type Micros,
  type Source,
} from '../../sim/index.ts';
import { SwarmError, type Control, type Kinds } from '../control.ts';
import type { Dispatcher } from '../dispatcher/dispatcher.ts';
import type { LogItem, LogSelector } from '../dispatcher/logs.ts';
import type { LogQuery } from '../executor.ts';
import type { Cluster, Config, Network, Node, Secret, Service } from '../objects.ts';
import type { Raft } from '../raft/raft.ts';
import { tooLate } from '../scope.ts';
import type { Leader, Store } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import { updateCluster, type Rotation } from './cluster.ts';
import { fail, need } from '../errors.ts';
import { nodeChanges } from './on-demand.ts';
import { parts } from './parts.ts';
import type { ServiceCount } from './services.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** How long a client waits for an answer. */
const REQUEST_LIMIT = 20 * second;
/** If there has been no leader for this long, requests are refused at once. */
const LOST_QUORUM = 10 * second;
const RETRY = 200 * millisecond;
export const NO_LEADER =
  "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";

/** Refuses a request if this manager has been without a leader for too long. */
export function needQuorum(raft: Raft): void {
  if (raft.leaderless > LOST_QUORUM) fail('Unknown', NO_LEADER);
}

const methods = [
  'list',
  'get',
  'createService',
  'updateService',
  'updateNode',
  'updateCluster',
  'createNetwork',
  'createSecret',
  'updateSecret',
  'createConfig',
  'updateConfig',
  'remove',
  'removeNode',
  'serviceStatuses',
  'logs',
  'write',
] as const satisfies readonly (keyof Control)[];

/** The calls that the leader answers from its own store without waiting. */
const reads: ReadonlySet<string> = new Set(['list', 'get', 'serviceStatuses', 'logs']);

/** A call as one manager sends it to another. */
export interface ControlCall {
  readonly method: (typeof methods)[number];
  readonly args: readonly unknown[];
}

interface ControlServerOptions {
  readonly clock: Clock;
  readonly raft: Raft;
  readonly store: Store;
  /** Sends a call to the leader, which is another manager. */
  readonly forward: (call: ControlCall, limit: Micros) => Co<unknown>;
}

/**
 * The control API of one manager: it executes calls while it leads, otherwise the leader does (models
 * protobuf/plugin/raftproxy).
 */
export class ControlServer {
  readonly api: Control;
  readonly #o: ControlServerOptions;
  #leader: LeaderControl | undefined;

  constructor(options: ControlServerOptions) {
    this.#o = options;
    const calls = methods.map(
      (method) => [method, (...args: unknown[]) => this.#traced(this.#call({ method, args }))] as const,
    );
    const watch: Control['watch'] = (listener) =>
      options.store.changes.subscribe((changes) => {
        for (const change of changes) listener(change);
      });
    this.api = Object.assign({ watch }, Object.fromEntries(calls) as Omit<Control, 'watch'>);
  }

  /** Called when this manager begins to lead, or without an argument when it no longer leads. */
  lead(leader: LeaderControl | undefined): void {
    this.#leader = leader;
  }

  /** Executes a call on the leader. */
  execute({ method, args }: ControlCall): Co<unknown> {
    const leader = this.#leader as unknown as Readonly<Record<string, (...args: unknown[]) => Co<unknown>>>;
    return leader[method]?.(...args) ?? fail('Unimplemented', `unknown method ${method}`);
  }

  #traced(call: Co<unknown>): Co<unknown> {
    const { clock, raft } = this.#o;
    return clock.trace?.activity<SwarmEvent>({ kind: 'control', ...raft.progress })(call) ?? call;
  }

  /** Handles a request of this node's clients. While there is no leader, the request is repeated. */
  *#call(call: ControlCall): Co<unknown> {
    const { clock, raft, forward } = this.#o;
    needQuorum(raft);
    const deadline = clock.now + REQUEST_LIMIT;
    for (;;) {
      try {
        if (this.#leader && reads.has(call.method)) return yield* this.execute(call);
        if (this.#leader) return yield* within(clock, this.execute(call), deadline - clock.now, tooLate);
        if (raft.leader) return yield* forward(call, deadline - clock.now);
      } catch (error) {
        if (!isTransient(error)) throw error;
      }
      if (clock.now >= deadline) tooLate();
      yield* sleep(clock, Math.min(RETRY, deadline - clock.now));
    }
  }
}

/** Whether a request didn't reach a leader. One that did isn't repeated, because it may have taken effect. */
function isTransient(error: unknown): boolean {
  if (error instanceof NetError) return true;
  if (!(error instanceof SwarmError)) return false;
  return error.code === 'Unavailable' || error.message === 'raft: no elected cluster leader';
}

type Removable = 'service' | 'network' | 'secret' | 'config';

/** The control API as executed by the leader. */
export class LeaderControl implements Omit<Control, 'watch'> {
  readonly #leader: Leader;
  readonly #raft: Raft;
  readonly #dispatcher: Dispatcher;
  readonly #managers = new WeakMap<Node, Node>();

  constructor(leader: Leader, raft: Raft, dispatcher: Dispatcher) {
    this.#leader = leader;
    this.#raft = raft;
    this.#dispatcher = dispatcher;
  }

  *list<K extends keyof Kinds>(kind: K): Co<readonly Kinds[K][]> {
    const objects = this.#leader.store.all(kind);
    return kind === 'node' ? (objects as Node[]).map((node) => this.#withStatus(node) as Kinds[K]) : objects;
  }

  *get<K extends keyof Kinds>(kind: K, id: string): Co<Kinds[K]> {
    const object = need(this.#leader.store, kind, id);
    return kind === 'node' ? (this.#withStatus(object as Node) as Kinds[K]) : object;
  }

  /** A node object with the state of the node as a member of the raft group. It's the same object until either changes. */
  #withStatus(node: Node): Node {
    const raft = this.#raft;
    const peer = raft.members.get(node.id);
    if (!peer) return node;
    const reachability = raft.reachable(node.id) ? 'reachable' : 'unreachable';
    const leader = raft.leader === node.id;
    const known = this.#managers.get(node);
    const was = known?.managerStatus;
    if (known && was?.leader === leader && was.reachability === reachability && was.addr === peer.addr) return known;
    const manager: Node = { ...node, managerStatus: { leader, reachability, addr: peer.addr } };
    this.#managers.set(node, manager);
    return manager;
  }

  #write<T>(work: (tx: Transaction) => T): Co<T> {
    return this.#leader.store.write(work);
  }

  *createService(spec: ServiceSpec): Co<Service> {
    const { checkService, checkSize, createService } = yield* load(parts.services);
    return yield* this.#write((tx) => {
      checkSize(tx, spec, '', this.#leader.scope.clock.budget);
      checkService(tx, spec);
      return createService(this.#leader, tx, spec);
    });
  }

  *updateService(id: string, version: number, spec: ServiceSpec, options: { rollback?: 'previous' }): Co<Service> {
    const { checkService, checkSize, rollBack, updateService } = yield* load(parts.services);
    return yield* this.#write((tx) => {
      const service = need(tx, 'service', id);
      const next = options.rollback ? (service.previousSpec ?? service.spec) : spec;
      checkSize(tx, next, id, this.#leader.scope.clock.budget);
      if (!options.rollback) checkService(tx, spec, id);
      return options.rollback ? rollBack(tx, service, version) : updateService(tx, service, version, spec);
    });
  }

  *updateNode(id: string, version: number, spec: NodeSpec): Co<Node> {
    const { updateNode } = yield* load(nodeChanges);
    return this.#withStatus(yield* this.#write((tx) => updateNode(tx, this.#raft, id, version, spec)));
  }

  *updateCluster(version: number, spec: ClusterSpec, rotate: Rotation): Co<Cluster> {
    return yield* this.#write((tx) => updateCluster(this.#leader, tx, version, spec, rotate));
  }

  *createNetwork(spec: NetworkCreate): Co<Network> {
    const { createNetwork } = yield* load(parts.networks);
    return yield* this.#write((tx) => createNetwork(this.#leader, tx, spec));
  }

  *createSecret(spec: SecretSpec): Co<Secret> {
    const { createPayload } = yield* load(parts.payloads);
    return yield* this.#write((tx) => createPayload(this.#leader, tx, 'secret', spec));
  }

  *updateSecret(id: string, version: number, spec: SecretSpec): Co<Secret> {
    const { updatePayload } = yield* load(parts.payloads);
    return yield* this.#write((tx) => updatePayload(tx, 'secret', id, version, spec));
  }

  *createConfig(spec: ConfigSpec): Co<Config> {
    const { createPayload } = yield* load(parts.payloads);
    return yield* this.#write((tx) => createPayload(this.#leader, tx, 'config', spec));
  }

  *updateConfig(id: string, version: number, spec: ConfigSpec): Co<Config> {
    const { updatePayload } = yield* load(parts.payloads);
    return yield* this.#write((tx) => updatePayload(tx, 'config', id, version, spec));
  }

  *remove(kind: Removable, id: string): Co<void> {
    const { removeNetwork } = yield* load(parts.networks);
    const { removePayload } = yield* load(parts.payloads);
    yield* this.#write((tx) => {
      if (kind === 'network') return removeNetwork(tx, id);
      if (kind !== 'service') return removePayload(tx, kind, id);
      need(tx, kind, id);
      return tx.remove(kind, id);
    });
  }

  *removeNode(id: string, force: boolean): Co<void> {
    const { removeNode } = yield* load(nodeChanges);
    yield* this.#write((tx) => removeNode(tx, this.#raft, id, force));
  }

  *serviceStatuses(ids: readonly string[]): Co<ReadonlyMap<string, ServiceCount>> {
    const { store } = this.#leader;
    const { countTasks } = yield* load(parts.services);
    const found = ids.flatMap((id) => store.get('service', id) ?? []);
    return new Map(found.map((service) => [service.id, countTasks(store, service)]));
  }

  *write(work: (parts: never) => void): Co<void> {
    yield* this.#write((tx) => work({ leader: this.#leader, tx } as never));
  }

  *logs(selector: LogSelector, query: LogQuery): Co<Source<LogItem>> {
    const { LogBroker } = yield* load(parts.logs);
    return this.#dispatcher.logs(LogBroker).subscribe(selector, query);
  }
}
