import type { NodeDescription, TlsInfo } from '../../api/index.ts';
import { NetError, type Connection } from '../../net/index.ts';
import { millisecond, second, sleep, wait, within, type Chance, type Co, type Micros } from '../../sim/index.ts';
import { SwarmError } from '../control.ts';
import type { Registration } from '../dispatcher/messages.ts';
import type { Executor } from '../executor.ts';
import { taskFields } from '../logger.ts';
import type { Node, TaskStatus } from '../objects.ts';
import type { Peer } from '../raft/messages.ts';
import { dialError, greet, ClientConn, type Caller } from '../rpc.ts';
import { same } from '../same.ts';
import { tooLate, type Scope } from '../scope.ts';
import { NodeTasks, type TaskDisk } from './node-tasks.ts';
import { NO_HEARTBEAT, NOT_INITIATED, Session, SILENCE, type Order } from './session.ts';

/**
 * The longest pause before another attempt to open a session: at first 100 ms, then this much more than twice the last
 * one, up to a limit.
 */
const PAUSE = { first: 100 * millisecond, limit: 8 * second };

/** How often a node checks whether its name or labels have changed (SwarmKit's nodeUpdatePeriod). */
const DESCRIBE = 20 * second;

interface AgentOptions {
  readonly scope: Scope;
  readonly chance: Chance;
  readonly caller: Caller;
  readonly executor: Executor;
  readonly disk: TaskDisk;
  readonly managers: () => readonly string[];
  /** Called with the node object of the managers, the managers' addresses and the trusted root CA. */
  readonly onSession: (node: Node, managers: readonly Peer[], tls: TlsInfo) => void;
  /** The root CA and the issuer in the node's certificate. */
  readonly tls: () => TlsInfo;
  /** Called before the terms of a session change, and before it ends. */
  readonly onContact: () => void;
}

/** What every node of a swarm has: it keeps a session with the leader, and runs the tasks that the leader assigns. */
export class Agent {
  readonly #o: AgentOptions;
  readonly #tasks: NodeTasks;
  #session: Session | undefined;
  #manager: string | undefined;
  #longestPause: Micros = 0;
  /** Statuses that are sent together, at the end of the present instant. */
  readonly #news = new Map<string, TaskStatus>();
  #registersAgain = false;
  #hasLeft = false;
  #described: { readonly description: NodeDescription; checked: Micros } | undefined;
  /** How long the managers make certificates valid. Undefined without a session. */
  certificateExpiry: Micros | undefined;
  /** When a manager last answered a registration or a heartbeat. */
  answeredAt: Micros | undefined;

  constructor(options: AgentOptions) {
    this.#o = options;
    const { scope, executor, disk } = options;
    this.#tasks = new NodeTasks(scope.clock, executor, disk, (id, status) => {
      const task = disk.get(id)?.assignment.task;
      if (task && status.err) scope.log('error', 'fatal task error', { error: status.err, ...taskFields(task) });
      this.#report(id, status);
    });
    scope.adopt(() => this.#tasks.abandon());
    scope.run(this.#keepSession());
  }

  /** `IP:port` of the manager that accepted the session. */
  get manager(): string | undefined {
    return this.#manager;
  }

  /** Ends the session, then stops and removes the node's tasks. The coroutine ends when all are gone. */
  leave(): Co<void> {
    this.#hasLeft = true;
    this.#session?.end();
    return this.#tasks.leave();
  }

  /** Registers again, because the node's description has changed. */
  refresh(): void {
    this.#registersAgain = this.#session !== undefined;
    this.#session?.end();
  }

  *#keepSession(): Co<void> {
    const { scope, chance, caller, managers } = this.#o;
    let pause: Micros = 0;
    for (let attempt = 0; !this.#hasLeft; attempt++) {
      const addresses = managers();
      const address = addresses[attempt % Math.max(1, addresses.length)];
      let error: string | undefined;
      if (address === undefined) yield* sleep(scope.clock, pause);
      else error = yield* this.#attend(address, pause);
      if (this.#registersAgain) {
        this.#registersAgain = false;
        pause = 0;
        continue;
      }
      this.#longestPause = Math.min(PAUSE.limit, PAUSE.first + 2 * this.#longestPause);
      const backoff =
        this.#longestPause < second ? `${this.#longestPause / millisecond}ms` : `${this.#longestPause / second}s`;
      const module = 'node/agent';
      if (error === NO_HEARTBEAT)
        scope.log('error', `heartbeat to manager { ${address}} failed`, {
          error,
          method: '(*session).heartbeat',
          module,
        });
      if (error) scope.log('error', 'agent: session failed', { backoff, error, module });
      pause = chance.between('backoff', caller.plug.name, 0, this.#longestPause);
    }
  }

  /** One session with the manager at an address, from the connection to its end, or an attempt that failed. Returns the error. */
  *#attend(address: string, pause: Micros): Co<string | undefined> {
    const { scope, caller } = this.#o;
    const remote = address.startsWith(`${caller.plug.address}:`) ? '' : address;
    scope.log('info', `manager selected by agent for new session: { ${remote}}`, { module: 'node/agent' });
    let connection: Connection;
    try {
      connection = yield* this.#register(address, pause);
    } catch (error) {
      if (error instanceof NetError) return dialError(address, error);
      if (error instanceof SwarmError) return NOT_INITIATED;
      throw error;
    }
    const error = yield* wait<string | undefined>((resume) => {
      this.#session = new Session(scope, connection, {
        onAnswer: () => {
          this.#manager = address;
          this.answeredAt = scope.clock.now;
          this.#checkDescription();
        },
        onOrder: (order) => this.#follow(order),
        onEnd: (reason) => {
          this.#setExpiry(undefined);
          resume.value(reason);
        },
      });
      return () => this.#session?.end();
    });
    this.#session = this.#manager = undefined;
    return error;
  }

  #setExpiry(expiry: Micros | undefined): void {
    this.#o.onContact();
    this.certificateExpiry = expiry;
  }

  #checkDescription(): void {
    const { scope, executor } = this.#o;
    if (!this.#described || scope.clock.steady - this.#described.checked < DESCRIBE) return;
    this.#described.checked = scope.clock.steady;
    if (!same(executor.describe(), this.#described.description)) this.refresh();
  }

  /** The connection is opened at once, as gRPC does, but the registration is sent after the pause. */
  *#register(address: string, pause: Micros): Co<Connection> {
    const { scope, caller, chance, executor, tls } = this.#o;
    const conn = new ClientConn(scope, caller, address, chance);
    yield* sleep(scope.clock, pause);
    this.#described = { description: executor.describe(), checked: scope.clock.steady };
    const registration: Registration = {
      description: { ...this.#described.description, TLSInfo: tls() },
      machine: caller.plug.name,
    };
    try {
      const connection = yield* within(scope.clock, conn.connection(), SILENCE, tooLate);
      greet(connection, caller, 'session', registration);
      return connection;
    } catch (error) {
      conn.close();
      throw error;
    }
  }

  #follow(order: Order): void {
    const { executor, onSession } = this.#o;
    switch (order.type) {
      case 'session':
        this.#setExpiry(order.expiry);
        executor.configure(order.node, order.networks);
        onSession(order.node, order.managers, order.tls);
        return;
      case 'assignments':
        this.#tasks.assign(order.assigned);
        this.#tasks.remove(order.removed);
        if (order.complete) this.#catchUp(new Set(order.assigned.map(({ task }) => task.id)));
        return;
      case 'logs':
        this.#session?.sendLog(order.id, executor.logs(order.task, order.query));
        return;
      case 'logsCancel':
        this.#session?.cancelLog(order.id);
    }
  }

  /** The first list of a session is complete. The managers hear what happened on the node while there was none. */
  #catchUp(assigned: ReadonlySet<string>): void {
    this.#longestPause = 0;
    this.#tasks.keepOnly(assigned);
    for (const [id, { status }] of this.#o.disk) this.#report(id, status);
  }

  #report(taskId: string, status: TaskStatus): void {
    const isFirst = this.#news.size === 0;
    this.#news.set(taskId, status);
    if (isFirst) this.#o.scope.clock.soon(() => this.#sendNews());
  }

  #sendNews(): void {
    this.#session?.send({ type: 'status', statuses: [...this.#news] });
    this.#news.clear();
  }
}
