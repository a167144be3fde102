import { sleep, wait, type Clock, type Co, type Micros } from '../sim/index.ts';
import { connect, type Direction, type End } from './connection.ts';
import { answerTo, CLIENT_PORT, verdictBetween } from './filter.ts';
import {
  NetError,
  type Connection,
  type Hop,
  type Lane,
  type Netns,
  type Packet,
  type Step,
  type Verdict,
} from './types.ts';

/** Bytes that VXLAN adds to a packet, and what all headers add to a small message. */
const [VXLAN_HEADERS, HEADERS] = [50, 100];
/** UDP port of overlay networks. */
const VXLAN_PORT = 4789;

type Traffic = Pick<Packet, 'protocol' | 'port'>;

/** The links between machines, by host names. */
export interface Lanes {
  /** One direction of a link. */
  lane: (from: string, to: string) => Lane;
  /** How long a packet takes in one direction, with the retransmissions that a lossy link costs. */
  travel: (from: string, to: string) => Micros;
  /** Whether a packet that is never retransmitted gets lost. */
  loses: (from: string, to: string) => boolean;
}

/** The interface of a namespace that a path leads through. */
export interface PathNode extends Netns {
  readonly fabric: Lanes;
  readonly clock: Clock;
  /** The ends of its open connections. */
  readonly ends: Set<End>;
  /** The first hop from this namespace: to itself, or according to the routing table. */
  leave: (address: string, port: number) => Step;
  /** The listener on a port. */
  accepting: (port: number) => ((connection: Connection) => void) | undefined;
  /** The forwarding of a port; undefined if packets for it stay in this namespace. */
  forwarding: (port: number) => ((source: string, address: string) => Step) | undefined;
}

/**
 * The hops of a connection's packets from namespace to namespace. The backend of a translated port or a virtual address is
 * chosen once, for the first packet that gets there, and kept for all that follow (conntrack, IPVS).
 */
export class Path {
  /** The names of machines and addresses on the way, in order. */
  readonly names: string[];
  readonly #from: PathNode;
  readonly #address: string;
  readonly #port: number;
  readonly #traffic: Traffic | undefined;
  readonly #hops: Hop[] = [];
  #wasRejected = false;

  /** @param traffic what the path carries, for packet filters; undefined if they do not see it */
  constructor(from: PathNode, address: string, port: number, traffic: Traffic | undefined) {
    this.#traffic = traffic;
    this.#from = from;
    this.#address = address;
    this.#port = port;
    this.names = [from.machine];
  }

  get routers(): number {
    return this.#hops.filter(({ routed }) => routed).length;
  }

  /** The last namespace. Call this after a successful walk. */
  get end(): Netns {
    return (this.#hops.at(-1) as Hop).to;
  }

  /** Sends a first packet. Returns true if it arrived, and its answer came back. Throws NetError. */
  *walk(): Co<boolean> {
    const { clock } = this.#from;
    for (let n = 0; ; n++) {
      const step = this.#hops[n] ?? this.#next(n);
      if (step === 'end') break;
      if (!step) return false;
      if ('fault' in step) {
        yield* sleep(clock, step.after);
        throw new NetError(step.fault, this.names);
      }
      if (!this.#hops[n]) this.#keep(step);
      yield* sleep(clock, this.#lane(n).latency);
      if (!this.#arrives(n)) return false;
    }
    const verdict = this.#verdict(false, false);
    if (verdict === 'allow') return this.#passes(true) && this.#hops.every((_, n) => this.#arrives(n, true));
    this.#wasRejected = verdict !== 'deny';
    if (verdict === 'deny' || this.#traffic?.protocol !== 'tcp') return false;
    throw new NetError(verdict === 'reject' ? 'connection refused' : 'no route to host', this.names);
  }

  /** Whether a filter has answered the last walk with an error. */
  get wasRejected(): boolean {
    return this.#wasRejected;
  }

  /** Whether the filters let a packet of an open connection through. */
  #passes(back: boolean): boolean {
    return this.#verdict(back, true) === 'allow';
  }

  /**
   * The verdict of the packet filters at both ends. A machine filters only its own traffic, so an end in a container has
   * none.
   */
  #verdict(back: boolean, established: boolean): Verdict {
    const [from, last] = [this.#from, this.#hops.at(-1) as Hop];
    if (!this.#traffic || (!from.filter && !last.to.filter)) return 'allow';
    const { protocol, port: dialled } = this.#traffic;
    const judge = (at: Netns, chain: Packet['chain'], hop: Hop, peer: Netns): Verdict => {
      if (at.name !== at.machine || !at.filter) return 'allow';
      const device = peer === at ? 'lo' : peer.machine === at.machine ? 'docker0' : 'eth0';
      const ends = { source: hop.source, sourcePort: CLIENT_PORT, destination: hop.address, port: hop.port || dialled };
      const packet = { chain, protocol, device, established, ...ends } as const;
      return at.filter(back ? answerTo(packet) : packet);
    };
    // The sender's filter sees the destination after the machine has translated it.
    const first = this.#hops.find(({ to }) => to !== from) ?? last;
    const verdict = judge(from, 'OUTPUT', first, first.to);
    return verdict === 'allow' ? judge(last.to, 'INPUT', last, from) : verdict;
  }

  /** Whether a packet that may not be split gets through, after a walk that succeeded. */
  fits(size: number): boolean {
    return this.#hops.every(({ to }, n) => {
      const { mtu = 1500 } = this.#lane(n);
      return to.machine === this.#before(n).machine || size + (to.name === to.machine ? 0 : VXLAN_HEADERS) <= mtu;
    });
  }

  /** Creates the connection. Call this after a successful walk. Throws NetError if the port has no listener. */
  *connect(): Co<Connection> {
    const { clock } = this.#from;
    const last = this.#hops.at(-1) as Hop;
    const end = last.to as PathNode;
    const accept = end.accepting(last.port);
    const back = this.latency(-1);
    if (!accept) {
      yield* sleep(clock, back);
      const proxied = this.#hops.some((hop) => hop.proxied);
      throw new NetError(proxied ? 'connection reset by peer' : 'connection refused', this.names);
    }
    const balanced = this.#hops.some(({ via }) => via !== undefined);
    const shared = { path: this.names, server: end.name, balanced, used: clock.now };
    const [near, far] = connect(
      clock,
      shared,
      this.#direction(false, (this.#hops[0] as Hop).source, this.#address),
      this.#direction(true, last.address, last.source),
    );
    accept(far);
    return yield* wait<Connection>((resume) => {
      const cancel = clock.after(back, () => resume.value(near));
      return () => {
        cancel();
        near.close();
      };
    });
  }

  /** @param direction 1 towards the end, -1 back */
  latency(direction: 1 | -1): Micros {
    return this.#hops.reduce((sum, _, n) => sum + this.#lane(n, direction < 0).latency, 0);
  }

  #next(n: number): Step | 'end' {
    const last = this.#hops[n - 1];
    if (!last) return this.#from.leave(this.#address, this.#port);
    const forward = (last.to as PathNode).forwarding(last.port);
    return forward ? forward(last.source, last.address) : 'end';
  }

  #keep(hop: Hop): void {
    const { names } = this;
    const here = this.#before(this.#hops.length).machine;
    this.#hops.push(hop);
    if (hop.via !== undefined) names.push(hop.via);
    if (hop.to.machine !== here) names.push(hop.to.machine);
    if (hop.to.name !== hop.to.machine && hop.to !== this.#from) names.push(hop.address);
  }

  /** The namespace that the hop starts from. */
  #before(n: number): PathNode {
    // Reading an array at -1 is very slow in V8.
    return n === 0 ? this.#from : ((this.#hops[n - 1] as Hop).to as PathNode);
  }

  #lane(n: number, back = false): Lane {
    const here = this.#before(n).machine;
    const there = (this.#hops[n] as Hop).to.machine;
    return back ? this.#from.fabric.lane(there, here) : this.#from.fabric.lane(here, there);
  }

  #open(n: number, back: boolean): boolean {
    const here = this.#before(n);
    const there = (this.#hops[n] as Hop).to;
    if (!here.powered || !there.powered || this.#lane(n, back).cut) return false;
    // What goes to a container on another machine is wrapped into datagrams for that machine, and so are the answers.
    if (here.machine === there.machine || there.name === there.machine) return true;
    const [sender, receiver] = back ? [there, here] : [here, there];
    return verdictBetween(sender, receiver, 'udp', VXLAN_PORT) === 'allow';
  }

  /** Machines learn what a link carries. What wraps the packets of containers does not, so large ones get lost (VXLAN). */
  #carries(n: number, back: boolean, size: () => number): boolean {
    const { mtu } = this.#lane(n, back);
    const { to, packet = 1500 } = this.#hops[n] as Hop;
    return mtu === undefined || to.name === to.machine || Math.min(size() + HEADERS, packet) <= mtu;
  }

  #arrives(n: number, back = false): boolean {
    const { from, to } = this.#lane(n, back);
    return this.#open(n, back) && !this.#from.fabric.loses(from, to);
  }

  #direction(back: boolean, address: string, peer: string): Direction {
    const { fabric } = this.#from;
    return {
      address,
      peer,
      ends: (back ? ((this.#hops.at(-1) as Hop).to as PathNode) : this.#from).ends,
      reaches: () => this.#hops.every((_, n) => this.#open(n, back)) && this.#passes(back),
      carries: (size) => this.#hops.every((_, n) => this.#carries(n, back, size)),
      latency: () =>
        this.#hops.reduce((sum, _, n) => {
          const { from, to } = this.#lane(n, back);
          return sum + fabric.travel(from, to);
        }, 0),
    };
  }
}
