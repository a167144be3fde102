import type { TlsInfo } from '../../api/index.ts';
import type { Plug } from '../../net/index.ts';
import { millisecond, second, sleep, type Chance, type Clock, type Co, type Micros } from '../../sim/index.ts';
import { Agent } from '../agent/agent.ts';
import type { AttachRequest, DetachRequest } from '../allocator/attach.ts';
import { expiryError, renewIfDue } from '../ca/expiry.ts';
import { Renewer } from '../ca/renewer.ts';
import { createRootCa, tlsInfo } from '../ca/root.ts';
import type { Renewal } from '../ca/server.ts';
import { SwarmError, type Control } from '../control.ts';
import { fail } from '../errors.ts';
import type { Executor } from '../executor.ts';
import { withFields, type Logger } from '../logger.ts';
import { JOIN_TIMEOUT, type InitOptions, type JoinOptions, type Member, type MembershipState } from '../member.ts';
import type { Cluster, Node } from '../objects.ts';
import type { Peer, Voter } from '../raft/messages.ts';
import { FIRST } from '../raft/raft.ts';
import { ask, endpoint, swarmPort, type Caller } from '../rpc.ts';
import { same } from '../same.ts';
import { Scope } from '../scope.ts';
import type { Transaction } from '../store/transaction.ts';
import { bootstrapSwarm } from './bootstrap.ts';
import { blankDisk, copyDisk, type Backup, type NodeDisk } from './disk.ts';
import { apply, enlist, HEALTH_CHECK, outcomeOf, type JoinRecord } from './joining.ts';
import { Manager } from './manager.ts';
import type { Leader } from '../store/store.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** How long it takes to create keys and certificates. */
const KEYS = {
  init: 250 * millisecond,
  join: 80 * millisecond,
  manager: 300 * millisecond,
  unlock: 900 * millisecond,
};
/** An agent whose node is still to join the raft group after this time starts without that. */
const IMPATIENCE = second;
/** How long managers may need to answer an agent. */
const REQUEST_LIMIT = 20 * second;
/**
 * After its removal from the raft group, a node waits this long for a worker's certificate, and then once more (models
 * roleChangeTimeout).
 */
const ROLE_CHANGE = 16 * second;

export interface MemberOptions {
  readonly hostname: string;
  readonly clock: Clock;
  readonly chance: Chance;
  readonly plug: Plug;
  readonly executor: Executor;
  readonly log?: Logger;
  readonly follows?: Leader['follows'];
  /** Called when a promoted node has caught up with the cluster's state, and when a manager has become a worker. */
  readonly onRoleChange?: () => void;
}

/** This machine's part in a swarm. */
export function createMember(options: MemberOptions): Member {
  return new SwarmNode(options);
}

const withPort = (address: string): string => {
  const [ip, port] = endpoint(address);
  return `${ip}:${String(port || swarmPort)}`;
};

const portOf = (address: string): number => endpoint(address)[1] || swarmPort;

/** Why a node's manager has ended, as the daemon reports it; other errors are thrown. */
function stopped(error: unknown): SwarmError {
  if (!(error instanceof SwarmError)) throw error;
  return new SwarmError('', `manager stopped: ${error.text}`);
}

class SwarmNode implements Member {
  readonly #o: MemberOptions;
  readonly #caller: Caller;
  /** Whether there is a node, and what prevents it from running. `#up` says whether a running node is active. */
  #state: 'inactive' | 'joining' | 'running' | 'locked' | 'error' = 'inactive';
  #error = '';
  /** What was wrong with the node's files when the daemon started. */
  #damage: string | undefined;
  #disk: NodeDisk | undefined;
  /** The lifetime from the daemon's start to its stop. */
  #scope: Scope | undefined;
  #manager: { manager: Manager; scope: Scope } | undefined;
  #agent: Agent | undefined;
  #renewer: Renewer | undefined;
  /** The number of requests to managers so far. Each request goes to the next known manager. */
  #asked = 0;
  /** Whether the managers count this node as Ready. */
  #ready = false;
  /** Whether the node has been ready in its role since its start. */
  #up = false;
  /** The address that the user gave for the join; it is not stored on disk. */
  #joinAddress: string | undefined;
  /** The addresses of a join in progress, which `docker info` shows. */
  #applied: { readonly address: string; readonly managers: Member['managers'] } | undefined;
  #join: JoinRecord | undefined;
  /** Identifies the join in progress, which leaving the swarm cancels. */
  #attempt: object | undefined;
  /** The lifetime of a change of role in progress. */
  #conversion: Scope | undefined;

  constructor(options: MemberOptions) {
    this.#o = options;
    this.#caller = { plug: options.plug, clock: options.clock, identity: () => this.#disk?.identity };
  }

  get state(): MembershipState {
    if (this.#state === 'joining') return 'pending';
    if (this.#state === 'running') return this.#isUp() ? 'active' : 'pending';
    return this.#state;
  }

  get error(): string {
    return this.#error;
  }

  get nodeId(): string {
    return this.#disk?.identity.nodeId ?? '';
  }

  get address(): string {
    return endpoint(this.#disk?.address ?? this.#applied?.address ?? '')[0];
  }

  get isManager(): boolean {
    return this.#manager !== undefined;
  }

  get isLeader(): boolean {
    return this.#manager?.manager.dispatcher !== undefined;
  }

  get control(): Control | undefined {
    return this.#manager?.manager.control;
  }

  get cluster(): Cluster | undefined {
    return this.#manager && this.#disk?.manager?.store.cluster;
  }

  get managers(): readonly { nodeId: string; addr: string }[] {
    const known = this.#peers().map(({ id, addr }) => ({ nodeId: id, addr }));
    return known.length > 0 ? known : (this.#applied?.managers ?? []);
  }

  get internals(): Member['internals'] {
    const manager = this.#manager?.manager;
    return {
      disk: this.#disk,
      join: this.#join,
      agent: this.#agent,
      choices: manager?.choices,
      raft: manager?.raft,
      dispatcher: manager?.dispatcher,
      starts: manager?.starts,
    };
  }

  #peers(): readonly Peer[] {
    return this.#manager ? [...this.#manager.manager.raft.members.values()] : (this.#disk?.managers ?? []);
  }

  *init(options: InitOptions): Co<string> {
    const { chance, clock, hostname } = this.#o;
    const old = options.forceNewCluster ? this.#disk : undefined;
    const address = withPort(options.advertiseAddress);
    const listen = portOf(options.listenAddress);
    this.#state = 'joining';
    this.#join = undefined;
    if (old?.manager) {
      yield* this.finish();
      if (this.#manager) yield* this.#manager.manager.drain();
      this.#halt();
      const { nodeId } = old.identity;
      old.manager.log.forced = old.manager.members.size > 1;
      const since = old.manager.members.get(nodeId)?.since ?? FIRST;
      old.manager.members.clear();
      old.manager.members.set(nodeId, { id: nodeId, addr: address, since });
      this.#disk = { ...old, address, port: listen, origin: options };
      yield* sleep(clock, KEYS.init);
      this.#run();
    } else {
      const identity = { nodeId: chance.id('node', hostname), clusterId: chance.id('cluster', hostname) };
      const self: Voter = { id: identity.nodeId, addr: address, since: FIRST };
      this.#disk = { ...blankDisk(clock, identity, 'manager', address, listen, [self]), origin: options };
      yield* sleep(clock, KEYS.init);
      const rootCa = createRootCa(chance, clock.now);
      this.#disk.tls = tlsInfo(rootCa, rootCa);
      try {
        this.#run((tx) => bootstrapSwarm(tx, chance, options, identity, rootCa));
      } catch (error) {
        this.#forget();
        throw error;
      }
    }
    yield* this.#until(() => this.#isUp() || !this.#scope);
    return this.nodeId;
  }

  *join(options: JoinOptions): Co<'worker' | 'manager'> {
    const { clock, hostname } = this.#o;
    const began = clock.now;
    const attempt = (this.#attempt = {});
    const addresses = options.remoteAddresses.map(withPort);
    const record = (outcome: JoinRecord['outcome']): void => {
      if (this.#attempt === attempt) this.#join = { address: addresses[0] ?? '', outcome, at: clock.now };
    };
    this.#state = 'joining';
    record('pending');
    try {
      yield* sleep(clock, KEYS.join);
      this.#joinAddress = addresses[0];
      const managers = addresses.map((addr) => ({ nodeId: '', addr }));
      this.#applied = { address: options.advertiseAddress, managers };
      const application = { token: options.token, availability: options.availability, hostname };
      const admission = yield* apply(this.#caller, addresses, application);
      if (this.#attempt !== attempt) return fail('Unknown', 'context canceled');
      const { nodeId, clusterId, role, tls, expiry } = admission;
      const address = withPort(options.advertiseAddress);
      const disk = blankDisk(clock, { nodeId, clusterId }, role, address, portOf(options.listenAddress), undefined);
      this.#disk = disk;
      disk.managers = admission.managers;
      Object.assign(disk, { tls, expiry, origin: options });
      if (role === 'manager') yield* this.#joinGroup(disk);
      if (this.#attempt !== attempt) return fail('Unknown', 'context canceled');
      this.#run();
      yield* this.#until(() => this.#attempt !== attempt || this.#isUp());
      record(role);
      return role;
    } catch (error) {
      if (this.#attempt !== attempt) throw error;
      record(outcomeOf(error));
      if (this.#agent) {
        yield* this.finish();
        yield* this.#o.executor.leave();
      }
      this.#halt();
      this.#disk = this.#applied = undefined;
      // No client waits for the result any more, but `docker info` shows it.
      const late = error instanceof SwarmError && clock.now - began >= JOIN_TIMEOUT;
      this.#state = late ? 'error' : 'inactive';
      if (late) this.#error = error.text;
      throw error;
    }
  }

  /** The tasks get no grace period: the executor kills them. */
  *leave(): Co<void> {
    const manager = this.#manager?.manager;
    this.#halt();
    this.#forget();
    yield* this.#o.executor.leave();
    if (manager) yield* manager.drain();
  }

  /** This machine is in no swarm. */
  #forget(): void {
    if (this.#disk) this.#trace('left');
    this.#attempt = this.#disk = this.#applied = this.#join = undefined;
    this.#state = 'inactive';
    this.#error = '';
  }

  *unlock(key: string): Co<void> {
    if (key !== this.#disk?.manager?.store.cluster.unlockKey) fail('InvalidArgument', 'invalid key provided');
    yield* sleep(this.#o.clock, KEYS.unlock);
    this.#resume();
    yield* this.#until(() => this.#isUp());
  }

  backup(): Backup | undefined {
    this.#keepCertified();
    return this.#disk && copyDisk(this.#o.clock, this.#disk);
  }

  restore(backup: Backup | undefined): void {
    this.#disk = backup && copyDisk(this.#o.clock, backup);
    [this.#state, this.#error] = ['inactive', ''];
  }

  start(damage?: string): void {
    if (!this.#disk || this.#scope) return;
    this.#joinAddress = undefined;
    [this.#damage, this.#error] = [damage, ''];
    // A manager that had joined only shortly before may not know the cluster object yet.
    if (this.#disk.manager?.store.all('cluster')[0]?.unlockKey !== undefined) {
      this.#state = 'locked';
      this.#trace('locked');
    } else
      try {
        this.#resume();
      } catch (error) {
        // `docker info` shows it.
        if (!(error instanceof SwarmError)) throw error;
      }
  }

  /** Runs the node if its files allow that. Otherwise leaves it in error, and throws SwarmError. */
  #resume(): void {
    const problem = (this.#disk && expiryError(this.nodeId, this.#disk, this.#o.clock.now)) ?? this.#damage;
    if (problem === undefined) return this.#run();
    [this.#state, this.#error] = ['error', problem];
    this.#trace(problem === this.#damage ? 'damaged' : 'expired');
    fail('', problem);
  }

  #trace(state: Extract<SwarmEvent, { kind: 'membership' }>['state']): void {
    const { clock, hostname: about } = this.#o;
    clock.trace?.record<SwarmEvent>({ kind: 'membership', about, state, nodeId: this.nodeId, error: this.#error });
  }

  #keepCertified(): void {
    const expiry = this.#agent?.certificateExpiry;
    if (this.#disk && expiry) renewIfDue(this.#disk, expiry, this.#o.clock.now);
  }

  #newScope(): Scope {
    const { clock, log } = this.#o;
    return new Scope(clock, log && withFields(log, { 'node.id': this.nodeId }));
  }

  stop(): void {
    this.#agent?.leave();
    this.powerLost();
  }

  /** Ends the tasks while this node can still act as a manager (models SwarmKit node.Stop and agent.Leave). */
  *finish(): Co<void> {
    if (this.#agent) yield* this.#agent.leave();
  }

  powerLost(): void {
    this.#halt();
    // A join ends with the daemon. Without a certificate, nothing of it remains, not even its error (recording 73).
    this.#attempt = undefined;
    if (!this.#disk) this.#forget();
  }

  /**
   * Joins the raft group; the leader sends the log. A node that joined the swarm since the daemon's start asks at that
   * address first, even if there is no manager any more.
   */
  *#enlist(disk: NodeDisk, scope: Scope, persistent: boolean): Co<void> {
    yield* sleep(this.#o.clock, KEYS.manager - HEALTH_CHECK);
    const peer: Peer = { id: disk.identity.nodeId, addr: disk.address };
    const addresses = (): readonly string[] => {
      const first = this.#joinAddress;
      this.#joinAddress = undefined;
      return first === undefined ? disk.managers.map(({ addr }) => addr) : [first];
    };
    const members = yield* enlist(this.#caller, peer, { scope, port: disk.port, addresses, persistent });
    disk.manager = blankDisk(scope.clock, disk.identity, 'manager', disk.address, disk.port, members).manager;
  }

  /** Joins the raft group as part of a join. The agent reports the node meanwhile if that takes long, or fails. */
  *#joinGroup(disk: NodeDisk): Co<void> {
    const scope = (this.#scope = this.#newScope());
    const attended = scope.after(IMPATIENCE, () => this.#attend(disk, scope));
    try {
      yield* this.#enlist(disk, scope, false);
    } catch (error) {
      throw stopped(error);
    }
    attended();
  }

  /** Runs the node from its disk. Throws SwarmError, and leaves the node in error, if a manager cannot start. */
  #run(bootstrap?: (tx: Transaction) => void): void {
    const disk = this.#disk;
    if (!disk) return;
    const scope = (this.#scope ??= this.#newScope());
    this.#state = 'running';
    this.#trace('member');
    this.#up = false;
    try {
      if (disk.manager) this.#manage(bootstrap);
      else if (disk.role === 'manager') this.#become('manager');
    } catch (error) {
      this.#halt();
      const cause = stopped(error);
      [this.#state, this.#error] = ['error', cause.message];
      throw cause;
    }
    if (!this.#agent) this.#attend(disk, scope);
  }

  /** Starts what every node has: its agent, and what renews its certificate. */
  #attend(disk: NodeDisk, scope: Scope): void {
    const { chance, executor, hostname } = this.#o;
    this.#ready = false;
    this.#renewer = new Renewer({
      scope,
      chance,
      hostname,
      role: disk.role,
      issuer: disk.tls.CertIssuerPublicKey,
      renew: () => this.#renew(),
      onRenewal: ({ role, tls, expiry }) => {
        Object.assign(disk, { issued: scope.clock.now, expiry });
        this.#become(role);
        this.#certify({ ...tls, TrustRoot: disk.tls.TrustRoot });
      },
    });
    this.#agent = new Agent({
      scope,
      chance,
      caller: this.#caller,
      executor,
      disk: disk.tasks,
      managers: () => this.#dispatchers(),
      onSession: (node, managers, tls) => this.#follow(node, managers, tls),
      tls: () => disk.tls,
      onContact: () => this.#keepCertified(),
    });
  }

  /**
   * The managers at which the agent can open its session: this node's own if it knows a leader, otherwise all known
   * ones.
   */
  #dispatchers(): readonly string[] {
    const others = [...this.#peers(), ...(this.#disk?.managers ?? [])]
      .filter(({ id }) => id !== this.nodeId)
      .map(({ addr }) => addr);
    if (!this.#manager) return [...new Set(others)];
    // The local address is used, because the advertised one may belong to another machine.
    const local = `${this.#o.plug.address}:${String(this.#disk?.port)}`;
    const { leader, members } = this.#manager.manager.raft;
    return leader === undefined && members.size > 1 ? [...new Set([local, ...others])] : [local];
  }

  #manage(bootstrap?: (tx: Transaction) => void): void {
    const disk = this.#disk;
    if (!disk?.manager || !this.#scope) return;
    const scope = this.#scope.child();
    const manager = new Manager({
      isAddressDetected: disk.origin !== undefined && 'isDetected' in disk.origin && disk.origin.isDetected,
      scope,
      chance: this.#o.chance,
      follows: this.#o.follows,
      caller: this.#caller,
      nodeId: disk.identity.nodeId,
      port: disk.port,
      disk: disk.manager,
      ...(bootstrap && { bootstrap }),
      onRemoved: () => this.#expelled(),
    });
    this.#manager = { manager, scope };
  }

  /** Called when the node object has arrived, which may contain another desired role. */
  #follow(node: Node, managers: readonly Peer[], tls: TlsInfo): void {
    const disk = this.#disk;
    if (!disk) return;
    this.#ready = node.status.state === 'ready';
    disk.managers = managers;
    this.#renewer?.observe(node.spec.Role, tls.CertIssuerPublicKey);
    this.#certify({ ...disk.tls, TrustRoot: tls.TrustRoot });
  }

  /** Reports a new root or signer to the managers. */
  #certify(tls: TlsInfo): void {
    const disk = this.#disk;
    if (!disk || same(tls, disk.tls)) return;
    disk.tls = tls;
    this.#agent?.refresh();
  }

  *#renew(): Co<Renewal> {
    yield* this.#askManager('certificate.renew', this.nodeId, 5 * second);
    return (yield* this.#askManager('certificate.status', this.nodeId, 5 * second)) as Renewal;
  }

  *attachNetwork(containerId: string, target: string, addresses: readonly string[]): Co<string> {
    const request: AttachRequest = { nodeId: this.nodeId, containerId, target, addresses };
    return (yield* this.#askManager('network.attach', request, REQUEST_LIMIT)) as string;
  }

  *detachNetwork(taskId: string): Co<void> {
    const request: DetachRequest = { nodeId: this.nodeId, taskId };
    yield* this.#askManager('network.detach', request, REQUEST_LIMIT);
  }

  /** Asks the manager with which the agent has a session, or the next known manager if there is no session. */
  *#askManager(call: string, payload: unknown, limit: Micros): Co<unknown> {
    const addresses = this.#dispatchers();
    const address = this.#agent?.manager ?? addresses[this.#asked++ % Math.max(1, addresses.length)];
    if (address === undefined) return fail('Unavailable', 'no manager is known');
    return yield* ask(this.#caller, address, call, payload, limit);
  }

  /** Called when the node has a certificate for a role: starts or stops its part as a manager. */
  #become(role: Node['role']): void {
    const disk = this.#disk;
    if (!disk) return;
    const waits = this.#conversion !== undefined && disk.role === role;
    disk.role = role;
    if (role === 'worker') {
      this.#resign();
      this.#convert(undefined);
    } else if (!this.#manager && !waits) this.#convert((scope) => this.#promote(disk, scope));
  }

  *#promote(disk: NodeDisk, scope: Scope): Co<void> {
    yield* this.#enlist(disk, scope, true);
    this.#manage();
    const { clusterId } = disk.identity;
    const store = disk.manager?.store;
    const caughtUp = store?.until([clusterId], () => store.get('cluster', clusterId) !== undefined);
    if (caughtUp) this.#manager?.scope.run(caughtUp, () => this.#o.onRoleChange?.());
  }

  /**
   * Called when this manager was removed from the raft group. It should then get a worker's certificate. If it does
   * not, it was promoted again meanwhile.
   */
  #expelled(): void {
    const disk = this.#disk;
    this.#resign();
    if (disk) this.#convert((scope) => this.#reconsider(disk, scope));
  }

  *#reconsider(disk: NodeDisk, scope: Scope): Co<void> {
    const { clock } = this.#o;
    yield* sleep(clock, ROLE_CHANGE);
    this.#renewer?.force();
    yield* sleep(clock, ROLE_CHANGE);
    yield* this.#promote(disk, scope);
  }

  #convert(way: ((scope: Scope) => Co<void>) | undefined): void {
    this.#conversion?.end();
    const conversion = way && this.#scope?.child();
    this.#conversion = conversion;
    if (conversion)
      conversion.run(way(conversion), () => {
        if (this.#conversion === conversion) this.#conversion = undefined;
      });
  }

  #resign(): void {
    this.#manager?.scope.end();
    this.#manager = undefined;
    if (this.#disk) this.#disk.manager = undefined;
    this.#o.onRoleChange?.();
  }

  /** Ends all parts of the node. */
  #halt(): void {
    this.#scope?.log('info', 'shutting down certificate renewal routine', {
      module: 'node/tls',
      'node.role': `swarm-${this.#disk?.role}`,
    });
    this.#scope?.end();
    this.#scope = this.#manager = this.#agent = this.#renewer = this.#conversion = undefined;
    this.#up = false;
  }

  #isUp(): boolean {
    return (this.#up ||= this.#ready && (this.#disk?.role === 'worker' || this.#manager?.manager.ready === true));
  }

  *#until(met: () => boolean): Co<void> {
    while (!met()) yield* sleep(this.#o.clock, 5 * millisecond);
  }
}
