import { Fabric } from '../../../src/emulator/net/index.ts';
import type { Plug } from '../../../src/emulator/net/index.ts';
import { Chance, Clock, run, second, type Co, type Micros } from '../../../src/emulator/sim/index.ts';
import {
  createMember,
  SwarmError,
  type Control,
  type InitOptions,
  type JoinOptions,
  type Member,
} from '../../../src/emulator/swarm/index.ts';
import type { Message } from '../../../src/emulator/swarm/raft/messages.ts';
import { clusterSpec, START } from '../../unit/emulator/swarm/cluster.ts';
import { Deadlines } from './deadlines.ts';
import { FuzzEngine, machineMemory } from './engine.ts';
import { checkChange, checkState } from './invariants.ts';
import { StoreCopy, Ledger } from './ledger.ts';
import { StrandedUpdates } from './stranded-updates.ts';
import { ObservedPlug } from './tap.ts';

export interface SwarmShape {
  readonly seed: string;
  /** The number of managers and workers at the start, and of machines that can join later. */
  readonly managers: number;
  readonly workers: number;
  readonly spares: number;
}

export interface Machine {
  readonly name: string;
  readonly address: string;
  readonly plug: Plug;
  readonly engine: FuzzEngine;
  readonly member: Member;
  powered: boolean;
  running: boolean;
  /** An init or join is in progress. */
  busy: boolean;
  /** A copy of the machine's store while it is a manager. */
  copy: StoreCopy | undefined;
  /** The machine was stopped while it was a manager, and will have the same store when it starts again. */
  keepsStore: boolean;
}

/** A cluster of machines in virtual time, and a ledger of everything that their managers commit. */
export class World {
  readonly clock = new Clock(START);
  readonly chance: Chance;
  readonly fabric: Fabric;
  readonly machines: Machine[] = [];
  readonly ledger: Ledger;
  readonly deadlines = new Deadlines();
  readonly strandedUpdates = new StrandedUpdates();
  /** Managers that left without a demotion. The raft group still counts them as members. */
  readonly departedManagers = new Set<string>();
  /** The nodes that have ever been demoted. */
  readonly demoted = new Set<string>();
  /** The version of each object's last write that was confirmed to a client. */
  readonly acknowledged = new Map<string, number>();
  /** Objects that a client asked to remove. The removal may happen much later. */
  readonly removalRequested = new Set<string>();
  /** The raft leader of each term. */
  #leaders = new Map<number, string>();
  #checkScheduled = false;

  constructor({ seed, managers, workers, spares }: SwarmShape) {
    this.chance = new Chance(seed);
    this.fabric = new Fabric(this.clock);
    this.ledger = new Ledger((change) => {
      checkChange(this.ledger, change);
      const node = change.after && this.ledger.tables.node.get(change.after.id);
      // The role follows the spec in a later change.
      if (node?.role === 'manager' && node.spec.Role === 'worker') this.demoted.add(node.id);
      if (this.#checkScheduled) return;
      this.#checkScheduled = true;
      this.clock.soon(() => {
        this.#checkScheduled = false;
        checkState(this.ledger);
        this.deadlines.check(this.ledger, this.clock.now);
        this.strandedUpdates.observe(this.ledger);
      });
    });
    for (let i = 0; i < managers + workers + spares; i++) this.#machine(i + 1);
    this.do(this.machine(0).member.init(this.#initOptions()), 60 * second);
    for (let i = 1; i < managers + workers; i++) this.join(i, i < managers ? 'manager' : 'worker', 0);
    this.until(() => this.ledger.nodes.every(({ status }) => status.state === 'ready'), 60 * second);
  }

  machine(index: number): Machine {
    return this.machines[index % this.machines.length] as Machine;
  }

  #machine(number: number): void {
    const { clock, chance } = this;
    const name = `host${String(number)}`;
    const address = `192.168.99.${String(100 + number)}`;
    const engine = new FuzzEngine(clock, chance, name, machineMemory);
    const plug = new ObservedPlug(this.fabric.plug(name, address), {
      onSend: (message) => this.#checkLeader(message as Partial<Message>),
      onListen: () => clock.soon(() => this.#subscribe(machine)),
    });
    const member = createMember({ hostname: name, clock, chance, plug, executor: engine });
    const machine: Machine = {
      name,
      address,
      plug,
      engine,
      member,
      powered: true,
      running: true,
      busy: false,
      copy: undefined,
      keepsStore: false,
    };
    this.machines.push(machine);
  }

  /** Begins to record the store of a machine that has become a manager, or is one again after a restart. */
  #subscribe(machine: Machine): void {
    const copy = (machine.keepsStore ? machine.copy : undefined) ?? new StoreCopy();
    machine.copy = copy;
    machine.keepsStore = false;
    machine.member.control?.watch((change) => {
      if (machine.copy !== copy) return;
      if (copy.apply(change)) this.ledger.apply(change);
    });
  }

  /** Checks that a raft term has only one leader: only leaders send their log. */
  #checkLeader({ type, from = '', term = 0 }: Partial<Message>): void {
    if (type !== 'append' && type !== 'snapshot') return;
    const known = this.#leaders.get(term);
    if (known !== undefined && known !== from)
      throw new Error(`raft: ${known} and ${from} both lead in term ${String(term)}`);
    this.#leaders.set(term, from);
  }

  #initOptions(): InitOptions {
    return {
      listenAddress: '0.0.0.0:2377',
      advertiseAddress: this.machine(0).address,
      dataPathPort: 4789,
      defaultAddressPool: [],
      subnetSize: 24,
      forceNewCluster: false,
      availability: 'active',
      spec: clusterSpec,
    };
  }

  /** Lets a machine join the swarm through another one. */
  join(index: number, role: 'worker' | 'manager', through: number): void {
    const machine = this.machine(index);
    const token = [...this.ledger.tables.cluster.values()][0]?.joinTokens[role] ?? '';
    const options: JoinOptions = {
      listenAddress: '0.0.0.0:2377',
      advertiseAddress: machine.address,
      token,
      remoteAddresses: [`${this.machine(through).address}:2377`],
      availability: 'active',
    };
    machine.busy = true;
    this.ask(machine.member.join(options), 30 * second);
    machine.busy = machine.member.state === 'pending';
  }

  /** Runs a coroutine for at most `limit`. Returns undefined when the swarm refused, or did not answer in time. */
  ask<T>(co: Co<T>, limit: Micros): T | undefined {
    let outcome: { ok: true; value: T } | { ok: false; error: unknown } | undefined;
    run(this.clock, co, (end) => {
      outcome = end;
    });
    const deadline = this.clock.now + limit;
    while (!outcome && this.clock.step(deadline));
    if (!outcome) return undefined;
    if (outcome.ok) return outcome.value;
    if (outcome.error instanceof SwarmError) return undefined;
    throw outcome.error;
  }

  do<T>(co: Co<T>, limit: Micros): T {
    const value = this.ask(co, limit);
    if (value === undefined) throw new Error('the swarm did not answer');
    return value;
  }

  pass(span: Micros): void {
    this.clock.advance(this.clock.now + span);
  }

  until(met: () => boolean, limit: Micros): boolean {
    const end = this.clock.now + limit;
    while (!met()) if (!this.clock.step(end)) return false;
    return true;
  }

  /** The control API of a manager that knows the leader, and hasn't been demoted without its knowledge. */
  get leader(): Control {
    const { node } = this.ledger.tables;
    const control = this.machines.find(
      ({ member }) => member.cluster && member.control && node.get(member.nodeId)?.role === 'manager',
    )?.member.control;
    if (!control) throw new Error('there is no manager left');
    return control;
  }

  /** The control API of one of the running managers. */
  control(index: number): Control | undefined {
    const managers = this.machines.filter(({ member }) => member.control);
    return managers[index % Math.max(1, managers.length)]?.member.control;
  }

  power(machine: Machine, on: boolean): void {
    if (machine.powered === on) return;
    machine.powered = on;
    machine.plug.powered = on;
    if (on) {
      if (machine.running) machine.member.start();
    } else {
      machine.keepsStore ||= machine.member.isManager;
      machine.engine.halt(255);
      if (machine.member.powerLost) machine.member.powerLost();
      else machine.member.stop();
    }
  }

  daemon(machine: Machine, running: boolean): void {
    if (machine.running === running || !machine.powered) return;
    machine.running = running;
    if (running) machine.member.start();
    else {
      machine.keepsStore ||= machine.member.isManager;
      machine.member.stop();
      machine.engine.halt(0);
    }
  }

  /** Whether the managers keep a majority when a machine leaves. If so, a manager is added to `departedManagers`. */
  allowLeave({ member: { nodeId } }: Machine): boolean {
    const managers = this.ledger.nodes.filter(({ role, spec }) => role === 'manager' || spec.Role === 'manager');
    const isInGroup = (node: string): boolean => managers.some(({ id }) => id === node);
    if (!isInGroup(nodeId)) return true;
    // A manager that is still leaving does not count. If a second of three leaves meanwhile, a real swarm
    // loses its quorum for good too (recording 66). Nor does one that was demoted while it was cut off.
    const up = this.machines.filter(
      ({ powered, running, member }) =>
        powered && running && member.isManager && isInGroup(member.nodeId) && !this.departedManagers.has(member.nodeId),
    );
    const settled = managers.every(({ role, spec }) => role === spec.Role);
    if (!settled || up.length + this.departedManagers.size < managers.length || up.length - 1 <= managers.length / 2)
      return false;
    // A manager that was cut off when another one joined does not vote for it, so the two never elect a leader, not in a
    // real swarm either (recording 67).
    if (!up.every(({ member }) => managers.every(({ id }) => member.managers.some((known) => known.nodeId === id))))
      return false;
    this.departedManagers.add(nodeId);
    return true;
  }

  /**
   * Whether a fault could make the swarm lose its quorum for good, as it can in SwarmKit: the majority needs a manager that
   * has joined the raft group but does not vote yet.
   */
  get quorumAtRisk(): boolean {
    const managers = this.ledger.nodes.filter(({ spec, role }) => spec.Role === 'manager' || role === 'manager');
    const voting = this.machines.filter(
      ({ member }) => member.isManager && managers.some(({ id }) => id === member.nodeId),
    );
    return voting.length < managers.length && voting.length <= managers.length / 2 + this.departedManagers.size;
  }

  /** Ends all faults. */
  endFaults(): void {
    for (const [a, b] of this.fabric.cuts) this.fabric.link(a, b).cut = false;
    for (const machine of this.machines) {
      this.power(machine, true);
      this.daemon(machine, true);
    }
  }
}
