import { Signal, sleep, type Cancel, type Clock, type Co, type Micros } from '../sim/index.ts';
import type { End } from './connection.ts';
import { isOutside } from './outside.ts';
import { Path, type Lanes, type PathNode } from './path.ts';
import {
  NetError,
  PortTaken,
  type Connection,
  type DialOptions,
  type Exchange,
  type Filter,
  type Netns,
  type Route,
  type Segment,
  type Step,
} from './types.ts';

/** The time for which a dial retries, and its first pause (doubled each time, as between SYNs). */
const DIAL = { patience: 20_000_000, pause: 1_000_000 };
/** The result for an unused address in the machine's own network: ARP gives up after this time. */
export const NO_NEIGHBOUR: Step = { fault: 'no route to host', after: 3_000_000 };
/** A packet's initial time to live. */
const TTL = 64;

/**
 * A listener on this port gets the connections to all ports without a listener. It is for servers with unknown ports.
 */
export const ANY_PORT = 0;

type Accept = (connection: Connection) => void;
type Forward = (source: string, address: string) => Step;

/** The network around a namespace. */
interface Network extends Lanes {
  readonly clock: Clock;
  readonly exchanged: Signal<Exchange>;
  /** The machine at an address. */
  at: (address: string) => Netns | undefined;
  /** The Internet, if a machine reaches it. */
  outside: (from: string) => Netns | undefined;
  segment: (id: string) => Segment;
  /** A machine changed: packets that were held back may go on. */
  announceChange: () => void;
}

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
  readonly #listeners = new Map<number, Accept>();
  readonly #forwards = new Map<number, Forward>();
  /** For a container: the namespace of its machine. */
  readonly #outer: Namespace | undefined;
  readonly #inner = new Set<Namespace>();
  #powered = true;
  #filter: Filter | undefined;

  constructor(fabric: Network, name: string, address: string, outer?: Namespace) {
    this.fabric = fabric;
    this.name = name;
    this.machine = outer?.machine ?? name;
    this.address = address;
    this.#outer = outer;
    this.route = outer ? () => ({ fault: 'network is unreachable', after: 0 }) : (to, port) => this.#physical(to, port);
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
    this.#powered = on;
    if (!on) this.#dropAll();
    this.fabric.announceChange();
  }

  get filter(): Filter | undefined {
    return this.#outer?.filter ?? this.#filter;
  }

  set filter(filter: Filter | undefined) {
    this.#filter = filter;
    this.fabric.announceChange();
  }

  get listening(): readonly number[] {
    return [...this.#listeners.keys(), ...this.#forwards.keys()].filter((port) => port !== ANY_PORT);
  }

  /** The ends of all connections on this machine. */
  get allEnds(): readonly End[] {
    return [this, ...this.#inner].flatMap(({ ends }) => [...ends]);
  }

  namespace(name: string): Netns {
    const inner = new Namespace(this.fabric, name, this.address, this);
    this.#inner.add(inner);
    return inner;
  }

  segment(id: string): Segment {
    return this.fabric.segment(id);
  }

  report(exchanged: Exchange): void {
    this.fabric.exchanged.emit(exchanged);
  }

  close(): void {
    if (this.closed || !this.#outer) return;
    for (const end of [...this.ends]) end.detach();
    this.#outer.#inner.delete(this);
    this.closed = true;
    this.#dropAll();
    this.closing.emit();
  }

  listen(port: number, accept: Accept): Cancel {
    return this.#claim(this.#listeners, port, (connection) => accept(connection));
  }

  forward(port: number, next: Forward): Cancel {
    return this.#claim(this.#forwards, port, (source, address) => next(source, address));
  }

  #claim<T>(table: Map<number, T>, port: number, entry: T): Cancel {
    if (this.#listeners.has(port) || this.#forwards.has(port)) throw new PortTaken(port);
    table.set(port, entry);
    return () => {
      if (table.get(port) === entry) table.delete(port);
    };
  }

  accepting(port: number): Accept | undefined {
    return this.#listeners.get(port) ?? this.#listeners.get(ANY_PORT);
  }

  forwarding(port: number): Forward | undefined {
    return this.#forwards.get(port);
  }

  leave(address: string, port: number): Step {
    if (!isLoopback(address)) return this.route(address, port);
    return { to: this, address: '127.0.0.1', port, source: '127.0.0.1' };
  }

  *dial(address: string, port: number, { unfiltered = false, onPath }: DialOptions = {}): Co<Connection> {
    const path = new Path(this, address, port, unfiltered ? undefined : { protocol: 'tcp', port });
    onPath?.(path.names);
    const deadline = this.clock.now + DIAL.patience;
    for (let pause = DIAL.pause; ; pause *= 2) {
      if (yield* path.walk()) return yield* path.connect();
      yield* sleep(this.clock, Math.min(pause, deadline - this.clock.now));
      if (this.clock.now >= deadline) throw new NetError('connection timed out', path.names);
    }
  }

  *ping(address: string, size = 0): Co<{ time: Micros; ttl: number } | undefined> {
    const path = new Path(this, address, 0, { protocol: 'icmp', port: 0 });
    const start = this.clock.now;
    if (!(yield* path.walk()) || !path.fits(size)) return undefined;
    yield* sleep(this.clock, path.latency(-1));
    return { time: this.clock.now - start, ttl: TTL - path.routers };
  }

  *refusesUdp(address: string, port: number): Co<boolean> {
    // Load balancers and translated ports do not carry datagrams here, as they do not carry pings.
    const path = new Path(this, address, 0, { protocol: 'udp', port });
    return (yield* path.walk()) ? !path.end.listeningUdp.has(port) : path.wasRejected;
  }

  /**
   * The route between machines: one in the same network is found at once or not at all, and a router leads to a few
   * addresses outside.
   */
  #physical(address: string, port: number): Step {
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
    this.listeningUdp.clear();
    for (const inner of [...this.#inner]) inner.close();
    for (const end of [...this.ends]) end.drop();
    this.ends.clear();
  }
}
