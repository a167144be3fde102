import { Chance, Signal, type Clock, type Micros } from '../sim/index.ts';
import { RETRANSMIT, serveHttp } from './connection.ts';
import { Gossip } from './gossip.ts';
import { Namespace } from './namespace.ts';
import type { HttpHandler } from './http.ts';
import { noPage, OUTSIDE } from './outside.ts';
import { ContainerNetwork } from './segment.ts';
import type { Attempt, Exchange, Flow, Lane, Link, Netns, Segment } from './types.ts';

/** Microseconds in one direction: between two hosts, within one, and to the Internet. */
const LATENCY = { between: 300, loopback: 20, outside: 6_000 };

function usualLatency({ from, to }: Pick<Lane, 'from' | 'to'>): Micros {
  if (from === to) return LATENCY.loopback;
  return from === OUTSIDE || to === OUTSIDE ? LATENCY.outside : LATENCY.between;
}

/** Of Ethernet, which the machines expect. */
const usualMtu = 1500;

/** How many flows are remembered besides the open ones. */
const RECENT_FLOWS = 256;

/** The most retransmissions of one packet: after these, the connection has been given up. */
const RETRIES = 10;

/**
 * The network of a lab. Every message between machines crosses it, so a cut link affects all of them, as on a real
 * network.
 */
export class Fabric {
  readonly clock: Clock;
  /** A link has changed, or a machine was switched on or off. */
  readonly changed = new Signal<void>();
  /** A program has finished an exchange over the network. IDs count up from 0. */
  readonly exchanged = new Signal<Exchange & { readonly id: number }>();
  /** A program's attempt to use the network has ended, in whatever way. */
  readonly attempted = new Signal<Attempt>();
  /** The knowledge that machines have of each other. */
  readonly gossip: Gossip;
  /** Answers requests to addresses outside the lab. */
  pages: HttpHandler = function* () {
    return noPage;
  };
  revision = 0;
  #exchanges = 0;
  readonly #recent: Flow[] = [];
  #machines = new Map<string, Namespace>();
  #guests: Namespace[] = [];
  #outside: Netns | undefined;
  #segments = new Map<string, Segment>();
  readonly #lanes: Lane[] = [];
  /** The same lanes by sender and receiver, since every packet looks some up. */
  readonly #lanesFrom = new Map<string, Map<string, Lane>>();
  #faults: readonly Lane[] = [];
  #distance: (from: string, to: string) => Micros = () => 0;
  readonly #chance: Chance;

  /** @param chance determines which packets a lossy link loses */
  constructor(clock: Clock, chance = new Chance('fabric')) {
    this.clock = clock;
    this.#chance = chance;
    this.gossip = new Gossip(this);
  }

  /** Numbers an exchange, links it to its parent, and announces it. */
  report(exchanged: Exchange): void {
    const { tag, fault } = exchanged;
    const id = this.#exchanges++;
    if (tag) tag.id = id;
    if (tag?.parent) tag.parent.lastChild = exchanged;
    if (tag?.parent && fault) tag.parent.failedChild = exchanged;
    this.exchanged.emit({ ...exchanged, id });
  }

  /** Connects a machine. Name and address must be new. */
  plug(name: string, address: string): Netns {
    const machine = new Namespace(this, name, address);
    this.#machines.set(address, machine);
    return machine;
  }

  /** Connects a machine that is no host of the cluster: it can reach the hosts, but takes no part in their gossip. */
  guest(name: string, address: string): Netns {
    const machine = new Namespace(this, name, address);
    this.#guests.push(machine);
    return machine;
  }

  /** The Internet behind the router; undefined for a machine whose links are all cut. */
  outside(from: string): Netns | undefined {
    const peers = [...this.#machines.values()].filter(({ name }) => name !== from);
    const unplugged = peers.length > 0 && peers.every(({ name }) => this.lane(from, name).cut);
    return unplugged ? undefined : (this.#outside ??= this.#connectOutside());
  }

  /** Everybody trusts the servers of the Internet, so they show no certificate. */
  #connectOutside(): Netns {
    const outside = this.guest(OUTSIDE, '203.0.113.1');
    const pages: HttpHandler = (request, from) => this.pages(request, from);
    for (const port of [80, 443]) outside.listen(port, serveHttp(this.clock, pages));
    return outside;
  }

  /** A container network, created on first use. */
  segment(id: string): Segment {
    let segment = this.#segments.get(id);
    if (!segment) this.#segments.set(id, (segment = new ContainerNetwork(this.gossip, this.changed)));
    return segment;
  }

  get segments(): Iterable<Segment> {
    return this.#segments.values();
  }

  get machines(): Iterable<Namespace> {
    return this.#machines.values();
  }

  /** The link between two machines, by host name. Changes take effect at once, even for open connections. */
  link(a: string, b: string): Link {
    const lanes = [this.lane(a, b), this.lane(b, a)] as const;
    const set = (change: Partial<Link>): void => this.impair(lanes, change);
    return {
      get cut() {
        return lanes[0].cut || lanes[1].cut;
      },
      set cut(cut) {
        set({ cut });
      },
      get latency() {
        return lanes[0].latency;
      },
      set latency(latency) {
        set({ latency });
      },
      get loss() {
        return lanes[0].loss;
      },
      set loss(loss) {
        set({ loss });
      },
    };
  }

  /** Sets how long packets travel between machines that stand apart; 0 for neighbours. It is no fault of their links. */
  spread(distance: (from: string, to: string) => Micros): void {
    this.#distance = distance;
    for (const lane of this.#lanes) lane.latency = this.#usual(lane);
  }

  #usual(lane: Pick<Lane, 'from' | 'to'>): Micros {
    return this.#distance(lane.from, lane.to) || usualLatency(lane);
  }

  /** Changes directions of links; a latency of 0 restores the usual one. */
  impair(lanes: readonly Lane[], { latency, mtu, ...change }: Partial<Link>): void {
    this.gossip.catchUp();
    for (const lane of lanes) {
      Object.assign(lane, change);
      if (mtu === usualMtu) delete lane.mtu;
      else if (mtu !== undefined) lane.mtu = mtu;
      if (latency !== undefined) lane.latency = latency || this.#usual(lane);
    }
    this.#faults = this.#lanes.filter((lane) => lane.cut || lane.loss > 0 || lane.latency !== this.#usual(lane));
    this.announceChange();
  }

  /** The directions that are cut, slow or lossy. Returns the same array until one changes. */
  get faults(): readonly Lane[] {
    return this.#faults;
  }

  /** The links that are cut in at least one direction, each once, by host names. */
  get cuts(): readonly (readonly [string, string])[] {
    const cut = this.#faults.filter((lane) => lane.cut);
    return cut
      .filter(({ from, to }, i) => !cut.slice(0, i).some((other) => other.from === to && other.to === from))
      .map(({ from, to }) => [from, to]);
  }

  /** The time that a packet takes in one direction, including the retransmissions on a lossy link. */
  travel(lane: Lane): Micros {
    let wait = 0;
    for (let n = 0; n < RETRIES && this.loses(lane); n++) wait += RETRANSMIT * 2 ** n;
    return lane.latency + wait;
  }

  /** Whether a packet without retransmission is lost. */
  loses({ from, to, loss }: Lane): boolean {
    return loss > 0 && this.#chance.fraction('loss', `${from} ${to}`) < loss;
  }

  track(flow: Flow): void {
    if (this.#recent.push(flow) > RECENT_FLOWS) this.#recent.shift();
  }

  get flows(): readonly Flow[] {
    return [...new Set([...this.#ends.map(({ flow }) => flow), ...this.#recent])];
  }

  get #ends(): Namespace['allEnds'] {
    return [...this.#machines.values(), ...this.#guests].flatMap(({ allEnds }) => allEnds);
  }

  /** The machine at an address. */
  at(address: string): Namespace | undefined {
    return this.#machines.get(address);
  }

  /** One direction of a link, by host names. */
  lane(from: string, to: string): Lane {
    let lanes = this.#lanesFrom.get(from);
    if (!lanes) this.#lanesFrom.set(from, (lanes = new Map<string, Lane>()));
    let lane = lanes.get(to);
    if (!lane) {
      lane = { from, to, cut: false, latency: this.#usual({ from, to }), loss: 0 };
      lanes.set(to, lane);
      this.#lanes.push(lane);
    }
    return lane;
  }

  /** Sends packets that were held back, after a link or a machine has changed. */
  announceChange(): void {
    this.revision++;
    for (const end of this.#ends) this.clock.soon(() => end.flush());
    this.changed.emit();
  }
}
