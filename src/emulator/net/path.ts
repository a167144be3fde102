import { sleep, type Co, type Micros } from '../sim/index.ts';
import type { End } from './connection.ts';
import type { Header, Protocol } from './rule.ts';
import { overheadOf, reversed, Trip, tunnelOf } from './trip.ts';
import {
  NetError,
  type Burst,
  type Connection,
  type Device,
  type Flow,
  type Hop,
  type Lane,
  type Leg,
  type Netns,
  type RouteStep,
  type FirewallVerdict,
} from './types.ts';

/** The links between machines, by host names. */
export interface Lanes {
  /** Grows whenever packets might take another way than before. */
  readonly revision: number;
  /** One direction of a link. */
  lane: (from: string, to: string) => Lane;
  /** How long a packet takes in one direction, with the retransmissions that a lossy link costs. */
  travel: (lane: Lane) => Micros;
  /** Whether a packet that is never retransmitted gets lost. */
  loses: (lane: Lane) => boolean;
}

/** The interface of a namespace that a path leads through. */
export interface PathNode extends Netns {
  readonly fabric: Lanes;
  /** The ends of its open connections. */
  readonly ends: Set<End>;
  /** The next hop from this namespace: to itself, or according to the routing table. */
  leave: (address: string, port: number) => RouteStep;
  /** The source port for a new connection. */
  nextPort: () => number;
  /** The listener on a port. */
  accepting: (port: number) => ((connection: Connection) => void) | undefined;
  /** The proxy on a port. */
  forwarding: (port: number) => ((source: string, address: string) => RouteStep) | undefined;
}

/** Whether a packet gets lost on a leg, which it takes in the direction of this lane. */
export type Loss = (leg: Leg, lane: Lane) => boolean;

/** Translations can send a packet in circles, which its time to live ends. */
export const TTL = 64;

/** The interfaces at both ends of a hop. */
function devicesOf(from: Netns, { to, address }: Hop): [out: Device, into: Device] {
  if (from === to || (from === from.root && to === to.root)) {
    const name = from === to ? 'lo' : 'eth0';
    return [from.devices.get(name)!, to.devices.get(name)!];
  }
  const out = from.deviceTo(address);
  return [out, (to === to.root ? out.peer?.master : undefined) ?? to.deviceTo(address)];
}

/**
 * The legs of a connection's packets from namespace to namespace. Addresses are translated and backends are chosen once,
 * for the first packet that gets there, and kept for all that follow (conntrack, IPVS).
 */
export class Path {
  /** The names of machines and addresses on the way, in order. */
  readonly names: string[];
  readonly legs: Leg[] = [];
  readonly protocol: Protocol;
  readonly from: PathNode;
  readonly address: string;
  /** How many legs the first packet has completed. */
  reached = 0;
  loss: Flow['loss'];
  /** The client's port, unless it takes the next free one. */
  protected sourcePort: number | undefined;
  readonly #port: number;
  readonly isUnfiltered: boolean;
  #revision = -1;
  #forth: Trip | undefined;
  #back: Trip | undefined;

  /** @param isUnfiltered the path stands for a Unix socket, so it passes no interface or firewall */
  constructor(from: PathNode, protocol: Protocol, address: string, port: number, isUnfiltered = false) {
    this.from = from;
    this.protocol = protocol;
    this.address = address;
    this.#port = port;
    this.isUnfiltered = isUnfiltered;
    this.names = [from.machine];
  }

  /** The leg that ends at the server. Use it after a successful walk. */
  get last(): Leg {
    return this.legs.at(-1)!;
  }

  /** Sends a first packet, and returns what became of it. Throws NetError if there is no route. */
  *walk(packet: Burst, isLost: Loss): Co<FirewallVerdict> {
    const { clock } = this.from;
    const start = clock.now;
    let trip: Trip | undefined;
    try {
      for (let n = 0; n < TTL; n++) {
        const leg = this.legs[n] ?? this.#next(trip?.mark ?? 0);
        if (leg === 'end') return 'allow';
        if (!leg) break;
        if ('fault' in leg) {
          yield* sleep(clock, leg.after);
          throw new NetError(leg.fault, this.names);
        }
        if (!leg.hop.isInstant) yield* sleep(clock, leg.lane.latency);
        trip ??= new Trip(this.protocol, 'first', leg.from, leg.before);
        this.#advance(trip, n, isLost);
        if (trip.verdict !== 'allow') return trip.verdict;
        this.reached = n + 1;
      }
      return 'deny';
    } finally {
      if (trip) this.noteLoss(trip);
      trip?.send(packet, start);
    }
  }

  protected noteLoss({ blocker, isReply }: Trip): void {
    if (blocker) this.loss = { blocker, isReply };
  }

  /** The way of the packets after the first, in one direction. It's reused until the network changes. */
  trip(back: boolean): Trip {
    const { revision } = this.from.fabric;
    if (revision !== this.#revision) this.#forth = this.#back = undefined;
    this.#revision = revision;
    return back ? (this.#back ??= this.#follow(true)) : (this.#forth ??= this.#follow(false));
  }

  /** The way of a packet after the first, which may get lost on a faulty link. */
  tripWith(back: boolean, isLost: Loss): Trip {
    const isFaulty = ({ loss, mtu }: Lane): boolean => loss > 0 || mtu !== undefined;
    return this.legs.some((leg) => isFaulty(back ? leg.backLane : leg.lane))
      ? this.#follow(back, isLost)
      : this.trip(back);
  }

  #follow(back: boolean, isLost?: Loss): Trip {
    const { legs, last, protocol } = this;
    const trip = new Trip(protocol, back ? 'back' : 'forth', back ? last.to : this.from, last.after);
    for (let n = 0; n < legs.length; n++)
      if (back) this.#retreat(trip, legs.length - 1 - n, isLost);
      else this.#advance(trip, n, isLost);
    return trip;
  }

  /** Takes a packet over a leg. The first packet to get there determines the leg's translations. */
  #advance(trip: Trip, n: number, isLost: Loss | undefined): void {
    const leg = this.legs[n]!;
    const { hop, out } = leg;
    const isNew = trip.isFirst && n === this.legs.length - 1;
    const arrives = this.#isOpen(leg, leg.lane) && !isLost?.(leg, leg.lane);
    if (this.isUnfiltered) return arrives ? undefined : trip.drop();
    if (leg.isDiverted && !trip.isFirst) return;
    this.#enter(trip, n - 1, leg.before);
    if (leg.sender === 'router') trip.forward(out);
    else if (leg.sender !== 'diverted' || !trip.isFirst) {
      trip.into = '';
      if (leg.sender === 'socket') trip.original = leg.before;
      trip.isBalanced = leg.sender === 'balancer';
      if (trip.isBalanced) trip.hops++;
      trip.hook('OUTPUT', out);
      if (isNew) leg.isDiverted = trip.header.address !== leg.before.address || trip.header.port !== leg.before.port;
      if (isNew) leg.after = trip.header;
      if (leg.isDiverted) return;
    }
    if (hop.backend) trip.count(hop.backend.incoming);
    trip.hook('POSTROUTING', out);
    if (isNew) leg.wire = trip.header;
    leg.hasLeft ||= trip.verdict === 'allow';
    trip.header = trip.original = leg.wire;
    trip.cross(out, leg.into, hop.isInstant ? 0 : leg.lane.latency, arrives);
    if (isNew) leg.to.balancer?.services();
    trip.hook('PREROUTING');
    if (isNew) {
      const { address } = (leg.after = trip.header);
      leg.isDelivered = address === leg.wire.address ? !hop.isTransit : leg.to.owns(address);
    }
    this.#enter(trip, n, leg.after);
    if (leg.isDelivered) trip.hook('INPUT');
  }

  /** Takes a reply back over a leg, undoing the leg's translations. */
  #retreat(trip: Trip, n: number, isLost: Loss | undefined): void {
    const leg = this.legs[n]!;
    const { hop, out, into, wire } = leg;
    // A reply only finds its way back to another machine, or to a load balancer, if that has put in its own address.
    const needsOwn = leg.sender === 'balancer' || out.kind === 'ether';
    const isRoutable = !needsOwn || wire.source === out.ip || (hop.to !== hop.to.root && leg.sender === 'socket');
    const arrives = isRoutable && this.#isOpen(leg, leg.backLane) && !isLost?.(leg, leg.backLane);
    if (this.isUnfiltered) return arrives ? undefined : trip.drop();
    if (leg.isDiverted) return;
    this.#enter(trip, n, reversed(leg.after));
    if (leg.isDelivered && this.legs[n + 1]?.sender !== 'balancer') {
      trip.into = '';
      trip.hook('OUTPUT', into);
    } else trip.forward(into);
    trip.hook('POSTROUTING', into);
    if (wire !== leg.after) trip.header = reversed(wire);
    trip.cross(into, out, hop.isInstant ? 0 : leg.backLane.latency, arrives);
    trip.hook('PREROUTING');
    if (hop.backend) trip.count(hop.backend.outgoing);
    if (leg.sender === 'router' || leg.sender === 'balancer') return;
    this.#enter(trip, n - 1, reversed(leg.before));
    if (leg.sender === 'socket') trip.original = leg.before;
    trip.hook('INPUT');
  }

  /** Gives a packet its header, and what connection tracking knows in the namespace at the end of a leg. */
  #enter(trip: Trip, n: number, header: Header): void {
    trip.header = header;
    if (n < 0) return;
    const { wire, after } = this.legs[n]!;
    trip.original = wire;
    trip.isTranslated = wire.address !== after.address || wire.port !== after.port;
  }

  #isOpen({ from, to }: Leg, { cut }: Lane): boolean {
    return from.powered && to.powered && !cut;
  }

  /** Routes the first packet one leg further. */
  #next(mark: number): Leg | Exclude<RouteStep, Hop> | 'end' {
    if (this.legs.length === 0) return this.#keep(this.from, 'socket', this.from.leave(this.address, this.#port));
    const { from, to, wire, after, isDiverted, isDelivered } = this.last;
    const here = (isDiverted ? from : to) as PathNode;
    const isTcp = this.protocol === 'tcp';
    if (isDiverted || !isDelivered) {
      const step = here.leave(after.address, after.port);
      // A published port leads nowhere while its container starts or stops.
      const proxy = step && 'fault' in step && isTcp && wire !== after && here.forwarding(wire.port);
      if (proxy) return this.#keep(here, 'socket', proxy(wire.source, wire.address));
      return this.#keep(here, isDiverted ? 'diverted' : 'router', step, after);
    }
    if (!isTcp) return 'end';
    if (mark !== 0 && here.balancer) return this.#keep(here, 'balancer', here.balancer.choose(mark, after), after);
    const proxy = here.forwarding(after.port);
    return proxy ? this.#keep(here, 'socket', proxy(after.source, after.address)) : 'end';
  }

  /** @param passed the header of a packet that is passed on, and so keeps its source */
  #keep(from: PathNode, sender: Leg['sender'], hop: RouteStep, passed?: Header): Leg | Exclude<RouteStep, Hop> {
    if (!hop || 'fault' in hop) return hop;
    const { names } = this;
    const { to, address, port } = hop;
    if (hop.via !== undefined) names.push(hop.via);
    if (to.machine !== from.machine) names.push(to.machine);
    if (to !== to.root && to !== this.from && !to.balancer) names.push(address);
    const header = {
      source: (passed ?? hop).source,
      sourcePort: passed?.sourcePort ?? this.sourcePort ?? from.nextPort(),
      address,
      port,
    };
    const [out, into] = devicesOf(from, hop);
    const leg: Leg = {
      from,
      to,
      hop,
      sender,
      out,
      into,
      lane: from.fabric.lane(from.machine, to.machine),
      backLane: from.fabric.lane(to.machine, from.machine),
      before: header,
      wire: header,
      after: header,
      hasLeft: false,
      isDiverted: false,
      isDelivered: true,
    };
    this.legs.push(leg);
    return leg;
  }

  /** How long a reply takes if nothing is lost. */
  get backLatency(): Micros {
    return this.legs.reduce((sum, { hop, backLane }) => sum + (hop.isInstant ? 0 : backLane.latency), 0);
  }

  /** The smallest MTU of the interfaces on the way. */
  get mtu(): number {
    return this.legs.reduce((least, { out, into }) => Math.min(least, out.mtu, into.mtu), Infinity);
  }
}

/** Whether a link silently drops a packet of this size. A machine fragments what exceeds the MTU of its own card. */
export function isTooLarge(leg: Leg, lane: Lane, size: number): boolean {
  if (lane.mtu === undefined) return false;
  const sender = lane === leg.lane ? leg.from : leg.to;
  return Math.min(size + overheadOf(tunnelOf(leg)), sender.root.devices.get('eth0')!.mtu) > lane.mtu;
}
