import { NetError, type Connection } from '../../net/index.ts';
import { second, sleep, wait, within, type Chance, type Co, type Micros } from '../../sim/index.ts';
import { allocate, DEFAULT_POOL } from '../allocator/allocator.ts';
import { attachNetwork, detachNetwork, type AttachRequest, type DetachRequest } from '../allocator/attach.ts';
import { expiryOf } from '../ca/expiry.ts';
import { clusterTls } from '../ca/root.ts';
import { rotateRoots, rotateKeys } from '../ca/rotation.ts';
import { certify, renew, signCertificates, type Admission, type Application } from '../ca/server.ts';
import { SwarmError, type Control } from '../control.ts';
import { ControlServer, LeaderControl, needQuorum, NO_LEADER, type ControlCall } from '../control/control.ts';
import { fail, need } from '../errors.ts';
import { Dispatcher } from '../dispatcher/dispatcher.ts';
import type { Registration } from '../dispatcher/messages.ts';
import { enforceConstraints } from '../orchestrator/enforcer.ts';
import { orchestrate } from '../orchestrator/orchestrator.ts';
import { reap } from '../orchestrator/reaper.ts';
import type { Starts } from '../orchestrator/starts.ts';
import type { Message, Peer, Voter } from '../raft/messages.ts';
import { Raft } from '../raft/raft.ts';
import { REMOVED, Transport } from '../raft/transport.ts';
import { ask, endpoint, open, relay, serve, type Caller, type Method, type Stream } from '../rpc.ts';
import type { Choices } from '../scheduler/choice.ts';
import { schedule } from '../scheduler/scheduler.ts';
import type { Scope } from '../scope.ts';
import type { Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import type { ManagerDisk } from './disk.ts';
import { checkHealth, serving } from './joining.ts';
import { manageRoles } from './roles.ts';

/** How long the leader may need for a call that another manager forwards. */
const REQUEST_LIMIT = 20 * second;
/** How long a gRPC server that stops waits for a client that doesn't acknowledge it (recording 33). */
const GRACEFUL_STOP = 6 * second;
/** After how long without a packet the kernel closes a client's connection. */
const KEEPALIVE_LIMIT = 30 * second;

interface ManagerOptions {
  readonly scope: Scope;
  readonly chance: Chance;
  readonly follows?: Leader['follows'];
  readonly caller: Caller;
  /** Whether the node joined without `--advertise-addr`. */
  readonly isAddressDetected: boolean;
  readonly nodeId: string;
  /** The port on which other nodes reach this manager. */
  readonly port: number;
  readonly disk: ManagerDisk;
  /** Fills the store of a new swarm. */
  readonly bootstrap?: (tx: Transaction) => void;
  /** Called when this manager was removed from the raft group. */
  readonly onRemoved: () => void;
}

/** A manager: a member of the raft group that serves the swarm's API, and leads when elected (models swarmkit manager). */
export class Manager {
  readonly raft: Raft;
  readonly #o: ManagerOptions;
  readonly #control: ControlServer;
  /** Undefined unless this manager leads. */
  #dispatcher: Dispatcher | undefined;
  #starts: Starts | undefined;
  #leadership: Scope | undefined;
  #choices: Choices | undefined;
  /** When the last message arrived from each other manager, by node ID. */
  readonly #heard = new Map<string, Micros>();

  constructor(options: ManagerOptions) {
    this.#o = options;
    const { scope, chance, caller, nodeId, disk, onRemoved } = options;
    scope.adopt(() => {
      this.raft.stop();
      this.#follow();
    });
    const transport = new Transport(scope, caller, onRemoved);
    this.raft = new Raft({
      scope,
      chance,
      id: nodeId,
      log: disk.log,
      members: disk.members,
      store: disk.store,
      send: (to, message) => transport.send(to, message),
      onLead: (leading) => (leading ? this.#lead() : this.#follow()),
      onRegroup: () => this.#dispatcher?.describe(),
      onRemoved,
    });
    this.#control = new ControlServer({
      clock: scope.clock,
      raft: this.raft,
      store: disk.store,
      forward: (call, limit) => this.#forward('control', call, limit),
    });
    this.#serve();
  }

  get choices(): Choices | undefined {
    return this.#dispatcher && this.#choices;
  }

  get control(): Control {
    return this.#control.api;
  }

  get dispatcher(): Dispatcher | undefined {
    return this.#dispatcher;
  }

  get starts(): Starts | undefined {
    return this.#starts;
  }

  /** Whether this manager can answer requests. */
  get ready(): boolean {
    return this.#dispatcher !== undefined || (this.raft.leader !== undefined && !this.raft.leading);
  }

  /** The time that this manager's server takes to stop: it waits for other managers that have just gone silent. */
  *drain(): Co<void> {
    const { caller } = this.#o;
    const { clock } = caller;
    const clients = [...this.raft.members.values()].filter(
      ({ id }) => clock.now - (this.#heard.get(id) ?? -Infinity) < KEEPALIVE_LIMIT,
    );
    function* acknowledged(): Co<void> {
      for (const { addr } of clients)
        try {
          (yield* caller.plug.dial(...endpoint(addr))).close();
        } catch (error) {
          if (!(error instanceof NetError)) throw error;
          if (error.fault !== 'connection refused') yield* sleep(clock, GRACEFUL_STOP);
        }
    }
    if (clients.length > 0) yield* within(clock, acknowledged(), GRACEFUL_STOP, () => undefined);
  }

  #serve(): void {
    const { scope, caller, port } = this.#o;
    const atLeader =
      (name: string, method: (payload: never) => Co<unknown>): Method =>
      (payload) =>
        this.#dispatcher ? method(payload) : this.#forward(name, payload);
    const answers = new Map<string, Method>([
      ['health', serving],
      ['control', atLeader('control', (call: ControlCall) => this.#control.execute(call))],
      ['certificate', atLeader('certificate', (application: Application) => this.#certify(application))],
      ['certificate.status', atLeader('certificate.status', (nodeId: string) => this.#certificate(nodeId))],
      ['certificate.renew', atLeader('certificate.renew', (nodeId: string) => this.#renew(nodeId))],
      ['network.attach', atLeader('network.attach', (request: AttachRequest) => this.#attach(request))],
      ['network.detach', atLeader('network.detach', (request: DetachRequest) => this.#detach(request))],
      ['raft.join', atLeader('raft.join', (peer: Peer) => this.#admit(peer))],
    ]);
    const streams = new Map<string, Stream>([
      ['raft', (connection) => connection.onMessage((message) => this.#receive(connection, message as Message))],
      ['session', (connection, registration, from) => this.#session(connection, registration, from)],
    ]);
    serve(scope, caller.plug, port, answers, streams);
  }

  /**
   * Answers a member that was removed from the group, because it may have been offline when that happened (raft's
   * ErrMemberRemoved).
   */
  #receive(connection: Connection, message: Message): void {
    this.#heard.set(message.from, this.#o.scope.clock.now);
    if (this.raft.expelled(message)) connection.send(REMOVED);
    else if (message.type === 'vote') this.#o.scope.run(this.#hearCandidate(message));
    else this.raft.receive(message);
  }

  /**
   * Ignores a candidate that this manager does not know as a member, or cannot reach. One that can send but not receive
   * would otherwise disturb every election.
   */
  *#hearCandidate(message: Message): Co<void> {
    const candidate = this.raft.members.get(message.from);
    if (!candidate) return;
    yield* checkHealth(this.#o.caller, candidate.addr);
    this.raft.receive(message);
  }

  /** Handles an agent's session: the leader accepts it; any other manager forwards it to the leader, but only once. */
  #session(connection: Connection, registration: Registration, from: ReturnType<Caller['identity']>): void {
    const { scope, caller } = this.#o;
    // The leader's own agent uses a local socket, so it only has an address if one was configured (recording 155).
    const isUnknown = this.#o.isAddressDetected && from?.nodeId === caller.identity()?.nodeId;
    if (this.#dispatcher)
      this.#dispatcher.accept(connection, isUnknown ? { ...registration, addr: '0.0.0.0' } : registration, from);
    else if (this.#leaderAddress === undefined || registration.addr !== undefined)
      connection.close(new SwarmError('Unknown', NO_LEADER).text);
    else {
      const passed: Registration = { ...registration, addr: connection.peerAddress };
      relay(scope, connection, open({ ...caller, identity: () => from }, this.#leaderAddress, 'session', passed));
    }
  }

  *#certify(application: Application): Co<string> {
    const { disk, chance } = this.#o;
    return yield* disk.store.write((tx) => certify(tx, chance, application));
  }

  /** Waits until a certificate is issued. */
  *#certificate(nodeId: string): Co<Admission> {
    const { store } = this.#o.disk;
    yield* store.until([nodeId], () => !store.get('node', nodeId)?.certificate);
    const { role } = need(store, 'node', nodeId);
    const { cluster } = store;
    const managers = [...this.raft.members.values()];
    const expiry = this.#dispatcher?.certificateExpiry ?? expiryOf(cluster);
    return { nodeId, clusterId: cluster.id, role, tls: clusterTls(cluster), expiry, managers };
  }

  *#renew(nodeId: string): Co<void> {
    yield* this.#o.disk.store.write((tx) => renew(tx, nodeId));
  }

  *#attach(request: AttachRequest): Co<string> {
    const { disk, chance } = this.#o;
    return yield* disk.store.write((tx) => attachNetwork(chance, tx, request));
  }

  *#detach(request: DetachRequest): Co<void> {
    yield* this.#o.disk.store.write((tx) => detachNetwork(tx, request));
  }

  /** Adds a manager to the raft group, or changes its address; refuses a node that cannot be reached or whose desired role is another. */
  *#admit(peer: Peer): Co<readonly Voter[]> {
    if (this.#o.disk.store.get('node', peer.id)?.spec.Role !== 'manager')
      fail('PermissionDenied', `node ${peer.id} is not to be a manager`);
    yield* checkHealth(this.#o.caller, peer.addr);
    const known = this.raft.members.get(peer.id);
    if (known?.addr !== peer.addr)
      yield* wait<void>((resume) => {
        this.raft.changeMember({ add: peer }, (error) => (error ? resume.error(error) : resume.value()));
        return undefined;
      });
    return [...this.raft.members.values()];
  }

  /** The leader's address if another manager leads. */
  get #leaderAddress(): string | undefined {
    return this.raft.leading ? undefined : this.raft.members.get(this.raft.leader ?? '')?.addr;
  }

  *#forward(name: string, payload: unknown, limit = REQUEST_LIMIT): Co<unknown> {
    const { caller } = this.#o;
    needQuorum(this.raft);
    const address = this.#leaderAddress ?? fail('Unknown', 'raft: no elected cluster leader');
    return yield* ask(caller, address, name, payload, limit);
  }

  #lead(): void {
    const { disk, bootstrap, chance, scope } = this.#o;
    disk.store.lead(this.raft);
    const leadership = scope.child();
    this.#leadership = leadership;
    const start = (): void => {
      if (leadership.ended) return;
      const leader: Leader = { scope: leadership, chance, store: disk.store, follows: this.#o.follows };
      this.#dispatcher = new Dispatcher(leader, () => [...this.raft.members.values()]);
      this.#control.lead(new LeaderControl(leader, this.raft, this.#dispatcher));
      allocate(leader);
      this.#choices = schedule(leader);
      this.#starts = orchestrate(leader);
      enforceConstraints(leader);
      reap(leader);
      manageRoles(leader, this.raft);
      rotateRoots(leader);
      signCertificates(leader);
      rotateKeys(leader);
    };
    if (bootstrap && disk.store.all('cluster').length === 0) disk.store.update(bootstrap, start);
    else {
      disk.store.update(fillPool);
      start();
    }
  }

  #follow(): void {
    this.#leadership?.end();
    this.#leadership = this.#dispatcher = this.#starts = undefined;
    this.#control.lead(undefined);
    this.#o.disk.store.lead(undefined);
  }
}

/** A cluster created without address pools shows the default one from its second leader on. */
function fillPool(tx: Transaction): void {
  const { cluster } = tx;
  if (cluster.defaultAddressPool.length === 0) tx.update('cluster', { ...cluster, defaultAddressPool: [DEFAULT_POOL] });
}
