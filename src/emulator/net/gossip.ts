import { second, Signal, type Cancel, type Clock, type Micros } from '../sim/index.ts';
import { single, Trip } from './trip.ts';
import type { Lane, Netns, Segment } from './types.ts';

/** What gossip depends on: the machines, and the links between them. */
interface Network {
  readonly clock: Clock;
  readonly changed: Signal<void>;
  readonly machines: Iterable<Netns>;
  readonly segments: Iterable<Segment>;
  lane: (from: string, to: string) => Lane;
}

/** Nodes ask each other over UDP, and over TCP where that gets no answer. */
const GOSSIP_PORT = 7946;
const protocols = ['udp', 'tcp'] as const;
/** Each node probes one other node per second. The bytes of a probe and of its answer are from a recording. */
const [PROBE, ANSWER] = [110, 47];
/** The source port of probes over TCP. */
const CLIENT_PORT = 49_152;
/** The nodes' timers aren't in step. */
const STAGGER = 381_967;

/**
 * The time between a node's silence and the moment when others count it as failed: memberlist's probe and, in a small
 * cluster, its suspicion timeout.
 */
const SUSPICION = 5 * second;

/**
 * The knowledge that machines have of each other (models moby libnetwork/networkdb on hashicorp/memberlist). News
 * reaches every machine that can be reached, even through others. A machine's entries are removed when it has been
 * unreachable for a while.
 */
export class Gossip {
  /** A machine has been counted as failed, or has returned. */
  readonly changed = new Signal<void>();
  readonly #network: Network;
  /** Pairs of machines that cannot reach each other: suspected (the value cancels the timer), or failed. */
  readonly #lost = new Map<string, Cancel | 'failed'>();
  #countedUntil: Micros;

  constructor(network: Network) {
    this.#countedUntil = network.clock.steady;
    this.#network = network;
    network.changed.subscribe(() => this.#update());
  }

  /** Whether a machine still has another one's entries, by their names. */
  knows(machine: string, other: string): boolean {
    return this.#lost.size === 0 || this.#lost.get(`${machine} ${other}`) !== 'failed';
  }

  /** Sends the probes that were due since the last call. They only matter to counters and captures, so no timer runs. */
  catchUp(): void {
    const { clock, machines, segments } = this.#network;
    const since = this.#countedUntil;
    this.#countedUntil = clock.steady;
    if (since === clock.steady) return;
    const nodes = [...machines].filter(({ listeningUdp }) => listeningUdp.has(GOSSIP_PORT));
    const overlays = [...segments];
    for (const [n, node] of nodes.entries()) {
      const peers = nodes.filter(
        (other) =>
          other !== node && overlays.some(({ balancers }) => balancers.has(node.name) && balancers.has(other.name)),
      );
      const round = peers.length * second;
      for (const [turn, peer] of peers.entries()) {
        const offset = turn * second + (n + 1) * STAGGER;
        const count = Math.floor((clock.steady + offset) / round) - Math.floor((since + offset) / round);
        if (count > 0) this.#probe(node, peer, count, clock.now - ((clock.steady + offset) % round));
      }
    }
  }

  #probe(node: Netns, peer: Netns, packets: number, start: Micros): void {
    let at = start;
    const arrives = (trip: Trip, flags: string, size: number): boolean => {
      trip.send({ ...single(flags, size * packets), packets, segment: size }, at);
      at += trip.delay;
      return trip.verdict === 'allow';
    };
    if (arrives(this.#trip(node, peer, 'udp'), '', PROBE) && arrives(this.#trip(peer, node, 'udp', 'back'), '', ANSWER))
      return;
    if (arrives(this.#trip(node, peer, 'tcp'), 'S', 0)) arrives(this.#trip(peer, node, 'tcp', 'back'), 'S.', 0);
  }

  #trip(from: Netns, to: Netns, protocol: 'udp' | 'tcp', kind: 'first' | 'back' = 'first'): Trip {
    const client = protocol === 'udp' ? GOSSIP_PORT : CLIENT_PORT;
    const [sourcePort, port] = kind === 'first' ? [client, GOSSIP_PORT] : [GOSSIP_PORT, client];
    const { latency, cut } = this.#network.lane(from.name, to.name);
    const header = { source: from.address, sourcePort, address: to.address, port };
    return new Trip(protocol, kind, from, header).toMachine(to, latency, !cut);
  }

  #update(): void {
    const groups = this.#groups();
    const names = [...groups.keys()];
    let news = false;
    for (const one of names)
      for (const other of names) {
        if (one === other) continue;
        const pair = `${one} ${other}`;
        const known = this.#lost.get(pair);
        const together = groups.get(one) === groups.get(other);
        if (!together && known === undefined) {
          const fail = (): void => {
            this.#lost.set(pair, 'failed');
            this.changed.emit();
          };
          this.#lost.set(pair, this.#network.clock.after(SUSPICION, fail));
        } else if (together && known !== undefined) {
          this.#lost.delete(pair);
          if (known === 'failed') news = true;
          else known();
        }
      }
    if (news) this.changed.emit();
  }

  /** For each machine, by name, the number of its group: power cuts and cut links divide the machines into groups. */
  #groups(): Map<string, number> {
    const group = new Map<string, number>();
    const machines = [...this.#network.machines];
    const admits = (from: Netns, to: Netns): boolean =>
      protocols.some((protocol) => this.#trip(from, to, protocol).verdict === 'allow');
    for (const [n, first] of machines.entries()) {
      if (group.has(first.name)) continue;
      const reached = [first];
      group.set(first.name, n);
      for (const one of reached)
        for (const other of machines) {
          if (group.has(other.name) || !one.powered || !other.powered) continue;
          if (!admits(one, other) || !admits(other, one)) continue;
          group.set(other.name, n);
          reached.push(other);
        }
    }
    return group;
  }
}
