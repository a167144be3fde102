import { second, Signal, type Cancel, type Clock } from '../sim/index.ts';
import { verdictBetween } from './filter.ts';
import type { Netns } from './types.ts';

/** What gossip depends on: the machines, and the links that are cut between them. */
interface Network {
  readonly clock: Clock;
  readonly changed: Signal<void>;
  readonly machines: Iterable<Pick<Netns, 'name' | 'address' | 'powered' | 'filter'>>;
  readonly cuts: readonly (readonly [string, string])[];
}

/** Nodes ask each other over UDP, and over TCP where that gets no answer. */
const GOSSIP_PORT = 7946;
const protocols = ['udp', 'tcp'] as const;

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

  constructor(network: Network) {
    this.#network = network;
    network.changed.subscribe(() => this.#update());
  }

  /** Whether a machine still has another one's entries, by their names. */
  knows(machine: string, other: string): boolean {
    return this.#lost.size === 0 || this.#lost.get(`${machine} ${other}`) !== 'failed';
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
    const admits = (from: (typeof machines)[number], to: (typeof machines)[number]): boolean =>
      protocols.some((protocol) => verdictBetween(from, to, protocol, GOSSIP_PORT) === 'allow');
    const cut = new Set(this.#network.cuts.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
    for (const [n, first] of machines.entries()) {
      if (group.has(first.name)) continue;
      const reached = [first];
      group.set(first.name, n);
      for (const one of reached)
        for (const other of machines) {
          if (group.has(other.name) || !one.powered || !other.powered || cut.has(`${one.name} ${other.name}`)) continue;
          if (!admits(one, other) || !admits(other, one)) continue;
          group.set(other.name, n);
          reached.push(other);
        }
    }
    return group;
  }
}
