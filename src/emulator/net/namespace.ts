import { Signal, type Cancel, type Clock, type Co } from '../sim/index.ts';
import { inNetwork, macFrom } from './address.ts';
import type { Counter } from './rule.ts';
import type { End } from './connection.ts';
import { Conversation } from './flow.ts';
import { Netfilter } from './netfilter.ts';
import { isOutside } from './outside.ts';
import type { Lanes, PathNode } from './path.ts';
import {
  PortTaken,
  type Attempt,
  type Card,
  type Connection,
  type Device,
  type DeviceSettings,
  type DialOptions,
  type Echo,
  type Exchange,
  type Flow,
  type LoadBalancer,
  type Netns,
  type Route,
  type Segment,
  type Sighting,
  type RouteStep,
} from './types.ts';

/** The result for an unused address in the machine's own network: ARP gives up after this time. */
export const NO_NEIGHBOUR: RouteStep = { fault: 'no route to host', after: 3_000_000 };
const NO_ROUTE: RouteStep = { fault: 'network is unreachable', after: 0 };
/** The source ports of clients (`net.ipv4.ip_local_port_range`). */
const EPHEMERAL = { first: 32_768, count: 28_232 };

/**
 * A listener on this port gets the connections to all ports without a listener. It is for servers with unknown ports.
 */
export const ANY_PORT = 0;

type Accept = (connection: Connection) => void;
type Forward = (source: string, address: string) => RouteStep;

/** The network around a namespace. */
interface Network extends Lanes {
  readonly clock: Clock;
  revision: number;
  readonly gossip: { catchUp: () => void };
  readonly flows: readonly Flow[];
  track: (flow: Flow) => void;
  report: (exchanged: Exchange) => void;
  readonly attempted: Signal<Attempt>;
  /** The machine at an address. */
  at: (address: string) => Netns | undefined;
  /** The Internet, if a machine reaches it. */
  outside: (from: string) => Netns | undefined;
  segment: (id: string) => Segment;
  /** A machine changed: packets that were held back may go on. */
  announceChange: () => void;
}

const newCounter = (): Counter => ({ packets: 0, bytes: 0 });

const isLoopback = (address: string): boolean => address === 'localhost' || address.startsWith('127.');

export class Namespace implements PathNode {
  readonly name: string;
  readonly machine: string;
  readonly address: string;
  route: Route;
  readonly ends = new Set<End>();
  readonly listeningUdp = new Set<number>();
  readonly fabric: Network;
  readonly closing = new Signal<void>();
  closed = false;
  key: string | undefined;
  balancer: LoadBalancer | undefined;
  readonly balancerTimeouts: Netns['balancerTimeouts'] = [900, 120, 300];
  taps: Netns['taps'] = [];
  readonly root: Namespace;
  readonly inner = new Set<Namespace>();
  readonly card: Card;
  readonly udp = { sent: newCounter(), received: newCounter(), unknownPort: newCounter(), corrupt: newCounter() };
  readonly netfilter = new Netfilter(() => this.fabric.revision++);
  readonly sysctls = new Map<string, string>();
  readonly devices = new Map<string, Device>();
  readonly owners = new Map<number, number | undefined>();
  readonly #listeners = new Map<number, Accept>();
  readonly #forwards = new Map<number, Forward>();
  /** For a container: the namespace of its machine. */
  readonly #outer: Namespace | undefined;
  #powered = true;
  #lastIndex = 1;
  #lastPort = 0;

  constructor(fabric: Network, name: string, address: string, outer?: Namespace) {
    this.fabric = fabric;
    this.name = name;
    this.machine = outer?.machine ?? name;
    this.address = address;
    this.#outer = outer;
    this.route = outer ? () => NO_ROUTE : (to, port) => this.#physical(to, port);
    this.root = outer ?? this;
    this.card = outer?.card ?? { driver: 'virtio_net', disabled: new Set() };
    for (const letter of name) this.#lastPort = (this.#lastPort * 31 + 2 * letter.charCodeAt(0)) % EPHEMERAL.count;
    this.addDevice({ name: 'lo', kind: 'loopback', address: '127.0.0.1/8', mac: '00:00:00:00:00:00', mtu: 65_536 });
    if (outer) return;
    const gateway = address.replace(/\d+$/, '1');
    this.addDevice({
      name: 'eth0',
      kind: 'ether',
      address: `${address}/24`,
      mac: macFrom('52:54', address),
      mtu: 1500,
      gateway,
    });
  }

  get clock(): Clock {
    return this.fabric.clock;
  }

  get powered(): boolean {
    return this.#powered && !this.closed && this.machineUp;
  }

  get machineUp(): boolean {
    return this.#outer?.powered ?? this.#powered;
  }

  set powered(on: boolean) {
    if (on === this.#powered) return;
    this.fabric.gossip.catchUp();
    this.#powered = on;
    if (on) this.#boot();
    else this.#dropAll();
    this.fabric.announceChange();
  }

  /** What ethtool and ip have changed doesn't survive a reboot. */
  #boot(): void {
    this.card.disabled.clear();
    for (const counter of Object.values(this.udp)) counter.packets = counter.bytes = 0;
    for (const device of this.devices.values()) {
      if (device.kind === 'ether') device.mtu = 1500;
      for (const counter of [device.received, device.sent]) counter.packets = counter.bytes = 0;
    }
  }

  addDevice({ name, kind, address = '', mac, mtu, gateway, master, tunnel }: DeviceSettings): Device {
    const device: Device = {
      name,
      kind,
      address,
      mac,
      mtu,
      gateway,
      master,
      tunnel,
      owner: this,
      index: kind === 'loopback' || (kind === 'bridge' && this.#outer) ? this.devices.size + 1 : ++this.root.#lastIndex,
      ip: address.split('/')[0]!,
      reaches: inNetwork(address),
      peer: undefined,
      uplink: undefined,
      received: newCounter(),
      sent: newCounter(),
    };
    this.devices.set(name, device);
    return device;
  }

  removeDevice(name: string): void {
    const peer = this.devices.get(name)?.peer;
    this.devices.delete(name);
    peer?.owner.removeDevice(peer.name);
  }

  deviceTo(address: string): Device {
    let found: Device | undefined;
    for (const device of this.devices.values())
      if (device.ip === '') continue;
      else if (device.reaches(address)) return device;
      else if (!found || device.gateway) found = device;
    return found ?? this.root.deviceTo(address);
  }

  owns(address: string): boolean {
    for (const { ip } of this.devices.values()) if (ip === address) return true;
    return isLoopback(address);
  }

  nextPort(): number {
    // Linux gives even ports to outgoing connections.
    return EPHEMERAL.first + (this.#lastPort = (this.#lastPort + 14) % EPHEMERAL.count);
  }

  catchUp(): void {
    this.fabric.gossip.catchUp();
    this.balancer?.services();
  }

  announceChange(): void {
    this.fabric.announceChange();
  }

  capture(tap: (sighting: Sighting) => void): Cancel {
    this.catchUp();
    this.taps = [...this.taps, tap];
    this.fabric.revision++;
    return () => {
      this.taps = this.taps.filter((other) => other !== tap);
      this.fabric.revision++;
    };
  }

  get flows(): readonly Flow[] {
    return this.fabric.flows.filter(
      ({ legs, isUnfiltered }) => !isUnfiltered && legs.some(({ from, to }) => from === this || to === this),
    );
  }

  get listening(): readonly number[] {
    return [...this.owners.keys()].filter((port) => port !== ANY_PORT);
  }

  /** The ends of all connections on this machine. */
  get allEnds(): readonly End[] {
    return [this, ...this.inner].flatMap(({ ends }) => [...ends]);
  }

  namespace(name: string): Netns {
    const inner = new Namespace(this.fabric, name, this.address, this);
    this.inner.add(inner);
    return inner;
  }

  segment(id: string): Segment {
    return this.fabric.segment(id);
  }

  report(exchanged: Exchange): void {
    this.fabric.report(exchanged);
  }

  reportAttempt(attempt: Attempt): void {
    this.fabric.attempted.emit(attempt);
  }

  close(): void {
    if (this.closed || !this.#outer) return;
    for (const end of [...this.ends]) end.detach();
    this.#outer.inner.delete(this);
    this.closed = true;
    this.fabric.revision++;
    for (const { peer } of [...this.devices.values()]) peer?.owner.removeDevice(peer.name);
    this.#dropAll();
    this.closing.emit();
  }

  listen(port: number, accept: Accept, owner?: number): Cancel {
    return this.#claim(this.#listeners, port, (connection) => accept(connection), owner);
  }

  forward(port: number, next: Forward): Cancel {
    return this.#claim(this.#forwards, port, (source, address) => next(source, address));
  }

  #claim<T>(table: Map<number, T>, port: number, entry: T, owner?: number): Cancel {
    if (this.owners.has(port)) throw new PortTaken(port);
    table.set(port, entry);
    this.owners.set(port, owner);
    return () => {
      if (table.get(port) !== entry) return;
      table.delete(port);
      this.owners.delete(port);
    };
  }

  accepting(port: number): Accept | undefined {
    return this.#listeners.get(port) ?? this.#listeners.get(ANY_PORT);
  }

  forwarding(port: number): Forward | undefined {
    return this.#forwards.get(port);
  }

  leave(address: string, port: number): RouteStep {
    if (!isLoopback(address)) return this.closed ? NO_ROUTE : this.route(address, port);
    return { to: this, address: '127.0.0.1', port, source: '127.0.0.1' };
  }

  *dial(address: string, port: number, { unfiltered = false, onPath, onFlow, pid }: DialOptions = {}): Co<Connection> {
    const flow = new Conversation(this, 'tcp', address, port, unfiltered);
    onPath?.(flow.names);
    onFlow?.(flow);
    if (!unfiltered) this.fabric.track(flow);
    flow.pid = pid;
    flow.isDialling = true;
    try {
      return yield* flow.dial();
    } finally {
      flow.isDialling = false;
    }
  }

  ping(
    address: string,
    echo: Echo = { size: 56, sequence: 1, id: 1 },
    onFlow?: DialOptions['onFlow'],
  ): ReturnType<Netns['ping']> {
    const flow = new Conversation(this, 'icmp', address, 0);
    onFlow?.(flow);
    if (echo.sequence <= 1) this.fabric.track(flow);
    return flow.ping(echo);
  }

  refusesUdp(address: string, port: number): Co<boolean> {
    const flow = new Conversation(this, 'udp', address, port);
    this.fabric.track(flow);
    return flow.isRefused();
  }

  /**
   * The route between machines: one in the same network is found at once or not at all, and a router leads to a few
   * addresses outside.
   */
  #physical(address: string, port: number): RouteStep {
    if (isOutside(address)) {
      const outside = this.fabric.outside(this.machine);
      return outside && { to: outside, address, port, source: this.address, routed: true };
    }
    const peer = address === this.address ? this : this.fabric.at(address);
    if (peer) return { to: peer, address, port, source: this.address };
    const network = (of: string): string => of.slice(0, of.lastIndexOf('.'));
    return network(address) === network(this.address) ? NO_NEIGHBOUR : undefined;
  }

  /** Drops all open connections without notifying the other ends. */
  #dropAll(): void {
    this.#listeners.clear();
    this.#forwards.clear();
    this.owners.clear();
    this.taps = [];
    this.listeningUdp.clear();
    for (const inner of [...this.inner]) inner.close();
    for (const end of [...this.ends]) end.drop();
    this.ends.clear();
  }
}
