import type { Connection } from '../../net/index.ts';
import { millisecond, second, type Micros } from '../../sim/index.ts';
import { expiryOf } from '../ca/expiry.ts';
import { clusterTls } from '../ca/root.ts';
import type { Network, Task, TaskStatus } from '../objects.ts';
import type { Peer } from '../raft/messages.ts';
import type { Identity } from '../rpc.ts';
import { same } from '../same.ts';
import type { Scope } from '../scope.ts';
import { before } from '../states.ts';
import { watch, type Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import type { Wait } from '../wait.ts';
import { Liveness } from './liveness.ts';
import type { LogBroker } from './logs.ts';
import type { Assignment, FromAgent, Registration, ToAgent } from './messages.ts';

/** Reports of agents are written together, at each tick of a timer that starts with the dispatcher. */
const REPORT_BATCH = 100 * millisecond;
/** Assignments are sent when there has been no further change for this long. */
const ASSIGNMENT_BATCH = 100 * millisecond;
/** How often a node may register again, each time within RATE_PERIOD of the previous time. */
const RATE_LIMIT = 3;
const RATE_PERIOD = 8 * second;
/**
 * How long the connection of a node that has gone silent outlives its session: gRPC closes it when data has been
 * unacknowledged for this long. Until then, the node is asked for logs (recording 09).
 */
const UNACKNOWLEDGED = 20 * second;

/** The leader's part of the sessions with all agents (models moby/swarmkit manager/dispatcher). */
export class Dispatcher {
  /** How long new certificates are valid. The CA only reads that setting with a new leader or root (recording 138). */
  certificateExpiry: Micros;
  #logs: LogBroker | undefined;
  readonly #leader: Leader;
  readonly #managers: () => readonly Peer[];
  readonly #liveness: Liveness;
  #sessions = new Map<string, Session>();
  /** The lifetimes of connections whose nodes were marked down without closing them. */
  #silent = new Map<string, Scope>();
  /** When each node last registered, and how many times in quick succession. Nodes that are down are not counted. */
  #rates = new Map<string, { at: Micros; attempts: number }>();
  /** Reports that are not written yet: registrations by node, statuses by task. */
  #registrations = new Map<string, { registration: Registration; addr: string; session: Session }>();
  #statuses = new Map<string, { nodeId: string; status: TaskStatus }>();
  #armed = false;
  readonly #began: Micros;

  constructor(leader: Leader, managers: () => readonly Peer[]) {
    this.#leader = leader;
    this.certificateExpiry = expiryOf(leader.store.cluster);
    this.#began = leader.scope.clock.steady;
    this.#managers = managers;
    this.#liveness = new Liveness(leader, (nodeId) => {
      this.#rates.delete(nodeId);
      if (this.#sessions.has(nodeId)) this.#linger(nodeId);
      this.#close(nodeId);
    });
    leader.scope.log('info', 'dispatcher starting', { module: 'dispatcher' });
    this.#liveness.start(leader.store.all('node'));
    watch(leader, (change) => {
      if (change.kind === 'node') {
        const id = (change.after ?? change.before)?.id ?? '';
        if (change.after) this.#sessions.get(id)?.describe();
        else this.#forget(id);
      } else if (change.kind === 'task') {
        const { before: old, after } = change;
        this.#sessions.get((after ?? old)?.nodeId ?? '')?.changed((after ?? old)?.id ?? '', after);
      } else if (change.kind === 'cluster') {
        if (change.before?.nextRootCa !== change.after?.nextRootCa)
          this.certificateExpiry = expiryOf(leader.store.cluster);
        this.describe();
      }
    });
  }

  /**
   * Accepts a session that an agent opened with this manager or another one. The session is closed at once if the node
   * is unknown or registers too often.
   */
  accept(connection: Connection, registration: Registration, from: Identity | undefined): void {
    const nodeId = from?.nodeId ?? '';
    const denied = 'rpc error: code = PermissionDenied desc = Permission denied:';
    if (!this.#leader.store.get('node', nodeId))
      return connection.close(`${denied} unauthorized peer role: ${denied} node ${nodeId} was removed from swarm`);
    if (!this.#admit(nodeId)) return connection.close();
    this.#silent.get(nodeId)?.end();
    this.#close(nodeId);
    const session = new Session(this.#leader, nodeId, connection, this.#managers, () => this.certificateExpiry);
    this.#sessions.set(nodeId, session);
    this.#leader.scope.log('info', `worker ${nodeId} was successfully registered`, {
      method: '(*Dispatcher).register',
      'node.id': undefined,
    });
    this.#registrations.set(nodeId, { registration, addr: registration.addr ?? connection.peerAddress, session });
    this.#arm();
    // The certificate of a removed node is no longer valid, so its next call is refused.
    const beat = (): void => {
      if (this.#leader.store.get('node', nodeId)) session.send({ type: 'period', period: this.#liveness.beat(nodeId) });
      else this.#drop(session);
    };
    connection.onMessage((message) => {
      const report = message as FromAgent;
      if (session.scope.ended) return;
      if (report.type === 'heartbeat') beat();
      else if (report.type === 'log') this.#logs?.receive(report.id, nodeId, report.line);
      else if (report.type === 'logEnd') this.#logs?.finish(report.id, nodeId);
      else {
        for (const [taskId, status] of report.statuses) this.#statuses.set(taskId, { nodeId, status });
        this.#arm();
      }
    });
    connection.onClose(() => this.#drop(session));
    beat();
    session.describe();
    session.assign();
  }

  /** See `Liveness.waits`. */
  get heartbeatWaits(): ReadonlyMap<string, Wait> {
    return this.#liveness.waits;
  }

  /** Informs all nodes that the set of managers has changed. */
  describe(): void {
    for (const session of this.#sessions.values()) session.describe();
  }

  #arm(): void {
    if (this.#armed) return;
    this.#armed = true;
    const { clock } = this.#leader.scope;
    this.#leader.scope.after(REPORT_BATCH - ((clock.steady - this.#began) % REPORT_BATCH), () => {
      this.#armed = false;
      this.#leader.store.update((tx) => this.#write(tx));
    });
  }

  #write(tx: Transaction): void {
    const registrations = this.#registrations;
    const statuses = this.#statuses;
    this.#registrations = new Map();
    this.#statuses = new Map();
    for (const [nodeId, { registration, addr, session }] of registrations) {
      const node = tx.get('node', nodeId);
      if (!node || session.scope.ended) continue;
      tx.update('node', {
        ...node,
        description: registration.description,
        machine: registration.machine,
        status: { state: 'ready', message: '', addr },
      });
    }
    for (const [taskId, { nodeId, status }] of statuses) {
      const task = tx.get('task', taskId);
      if (task?.nodeId !== nodeId || before(status.state, task.status.state)) continue;
      const next = { ...status, appliedAt: tx.now };
      if (!same({ ...next, appliedAt: 0 }, { ...task.status, appliedAt: 0 }))
        tx.update('task', { ...task, status: next });
    }
  }

  #forget(nodeId: string): void {
    this.#liveness.forget(nodeId);
    this.#rates.delete(nodeId);
  }

  /** Whether a node may register again already. */
  #admit(nodeId: string): boolean {
    const { now } = this.#leader.scope.clock;
    const rate = this.#rates.get(nodeId);
    const attempts = rate === undefined ? 0 : now - rate.at > RATE_PERIOD ? 1 : rate.attempts + 1;
    const admitted = attempts <= RATE_LIMIT;
    this.#rates.set(nodeId, { at: admitted || !rate ? now : rate.at, attempts });
    return admitted;
  }

  /** The part that collects logs. Its code is fetched with the first request for logs. */
  logs(Broker: typeof LogBroker): LogBroker {
    const unheard = { send: (): void => undefined };
    return (this.#logs ??= new Broker(
      this.#leader,
      (nodeId) => this.#sessions.get(nodeId) ?? (this.#silent.has(nodeId) ? unheard : undefined),
    ));
  }

  #linger(nodeId: string): void {
    const scope = this.#leader.scope.child();
    this.#silent.set(nodeId, scope);
    scope.after(UNACKNOWLEDGED, () => scope.end());
    scope.adopt(() => {
      this.#silent.delete(nodeId);
      this.#logs?.lost(nodeId);
    });
  }

  #close(nodeId: string): void {
    const session = this.#sessions.get(nodeId);
    if (session) this.#drop(session);
  }

  #drop(session: Session): void {
    if (this.#sessions.get(session.nodeId) === session) {
      this.#sessions.delete(session.nodeId);
      if (!this.#silent.has(session.nodeId)) this.#logs?.lost(session.nodeId);
    }
    session.scope.end();
  }
}

/**
 * Whether two versions of a task are the same assignment. The status does not count, because it comes from the agent
 * itself.
 */
const stable = (a: Task, b: Task): boolean =>
  a.spec === b.spec && a.desiredState === b.desiredState && a.networks === b.networks && a.endpoint === b.endpoint;

/**
 * One agent's session with the leader, which sends it its node object and its tasks (models moby/swarmkit
 * manager/dispatcher).
 */
export class Session {
  readonly nodeId: string;
  readonly scope: Scope;
  readonly #leader: Leader;
  readonly #connection: Connection;
  readonly #managers: () => readonly Peer[];
  #sent = new Map<string, Task>();
  #complete = true;
  #armed = false;
  /** When the last change arrived that has not been sent yet. */
  #changedAt: Micros = 0;
  readonly #expiry: () => Micros;

  constructor(
    leader: Leader,
    nodeId: string,
    connection: Connection,
    managers: () => readonly Peer[],
    expiry: () => Micros,
  ) {
    this.#expiry = expiry;
    this.#leader = leader;
    this.#connection = connection;
    this.#managers = managers;
    this.nodeId = nodeId;
    this.scope = leader.scope.child();
    this.scope.adopt(() => connection.close());
  }

  send(message: ToAgent): void {
    this.#connection.send(message);
  }

  /** Sends the node object that the managers have stored. */
  describe(): void {
    const { store } = this.#leader;
    const node = store.get('node', this.nodeId);
    if (!node) return;
    const networks = Object.keys(node.attachments)
      .map((id) => store.get('network', id))
      .filter((network): network is Network => network !== undefined);
    this.send({
      type: 'session',
      node,
      networks,
      tls: clusterTls(store.cluster),
      managers: this.#managers(),
      expiry: this.#expiry(),
    });
  }

  /**
   * Called when a task of this node has changed or was removed. If the agent knows the change already, nothing is sent.
   */
  changed(id: string, task: Task | undefined): void {
    const known = this.#sent.get(id);
    if (task ? before(task.status.state, 'assigned') || (known && stable(known, task)) : !known) return;
    this.#changedAt = this.scope.clock.steady;
    if (this.#armed) return;
    this.#armed = true;
    this.#gather(ASSIGNMENT_BATCH);
  }

  #gather(span: Micros): void {
    this.scope.after(span, () => {
      const left = this.#changedAt + ASSIGNMENT_BATCH - this.scope.clock.steady;
      if (left > 0) this.#gather(left);
      else {
        this.#armed = false;
        this.assign();
      }
    });
  }

  /** Sends the changes since the last assignment; the first time, all tasks. */
  assign(): void {
    const tasks = this.#leader.store.tasksOn(this.nodeId).filter((task) => !before(task.status.state, 'assigned'));
    const assigned: Assignment[] = [];
    const known = this.#sent;
    this.#sent = new Map();
    for (const task of tasks) {
      const old = known.get(task.id);
      if (!old || !stable(old, task)) assigned.push(this.#withDependencies(task));
      this.#sent.set(task.id, task);
      known.delete(task.id);
    }
    const removed = [...known.keys()];
    if (this.#complete || assigned.length + removed.length > 0)
      this.send({ type: 'assignments', complete: this.#complete, assigned, removed });
    this.#complete = false;
  }

  #withDependencies(task: Task): Assignment {
    const { store } = this.#leader;
    const { Secrets = [], Configs = [] } = task.spec.ContainerSpec ?? {};
    const secrets = Secrets.flatMap(({ SecretID }) => store.get('secret', SecretID) ?? []);
    const configs = Configs.flatMap(({ ConfigID }) => store.get('config', ConfigID) ?? []);
    return { task, dependencies: { secrets, configs } };
  }
}
