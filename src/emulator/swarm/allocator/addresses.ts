import type { Kinds } from '../control.ts';
import type { Network, Task } from '../objects.ts';
import { terminal, wanted } from '../states.ts';
import type { Kind, StoreChange } from '../store/tables.ts';
import { contains, formatIp, parseIp, parseSubnet, sizeOf } from './subnet.ts';

const FIRST_VXLAN = 4096;

type Held = readonly (readonly [networkId: string, address: string])[];

/** A task keeps its addresses until it has ended and is meant to be stopped. Nobody stops an attachment. */
export const holds = (task: Task): boolean => !terminal(task) || (wanted(task) && task.serviceId !== '');

/** The addresses that a stored object holds. */
const holders: { readonly [K in Kind]?: (object: Kinds[K]) => Held } = {
  network: ({ id, ipam }) => (ipam ? [[id, ipam.gateway]] : []),
  node: ({ attachments }) => Object.entries(attachments),
  service: ({ endpoint }) => (endpoint?.virtualIps ?? []).map(({ networkId, addr }) => [networkId, addr]),
  task: (task) =>
    holds(task)
      ? task.networks.flatMap(({ network, addresses }) => addresses.map((address) => [network.id, address] as const))
      : [],
};

/**
 * Allocates addresses in turn: each time the next one after the last, so that an address that was released is not used
 * again at once (moby ipam). The addresses in use are those of the stored objects. They are updated with every commit,
 * so that none can stay allocated by mistake.
 */
export class Addresses {
  #last = new Map<string, number>();
  #lastVxlanId = FIRST_VXLAN - 1;
  /** How many stored objects use an address, by network and address. */
  #used = new Map<string, Map<number, number>>();
  /** The addresses that were allocated in the present round and are not stored yet. */
  #given = new Map<string, Set<number>>();
  /** Networks without a free address in this round. */
  #full = new Set<string>();

  /** Updates the addresses in use after a commit. Without `before`, the object existed already. */
  follow({ kind, before, after }: StoreChange): void {
    if (kind === 'task' && before && after && before.networks === after.networks && holds(before) === holds(after))
      return;
    if (kind === 'network') this.#lastVxlanId = Math.max(this.#lastVxlanId, after?.vxlanId ?? 0);
    const held = holders[kind] as ((object: unknown) => Held) | undefined;
    if (!held) return;
    for (const [id, address] of before ? held(before) : []) this.#count(id, address, -1);
    for (const [id, address] of after ? held(after) : []) this.#count(id, address, 1);
  }

  /** VXLAN IDs are given in turn too, so a leader doesn't reuse that of a removed network (recording 242). */
  nextVxlanId(networks: readonly Network[]): number {
    return Math.max(this.#lastVxlanId, ...networks.map(({ vxlanId }) => vxlanId)) + 1;
  }

  /** Begins a new round: the addresses of the previous one are stored by now. */
  begin(): void {
    this.#given.clear();
    this.#full.clear();
  }

  /** Reserves the gateway's address of a subnet that was allocated in this round. */
  reserve(networkId: string, gateway: string): void {
    const address = parseIp(gateway.split('/')[0] ?? '');
    if (address !== undefined) this.#give(networkId, address);
  }

  /**
   * The next free address with its prefix length, such as `10.0.1.3/24`; undefined if the network has no free address
   * or no subnet yet.
   */
  next(network: Network): string | undefined {
    const { id, ipam } = network;
    const subnet = parseSubnet(ipam?.subnet ?? '');
    if (!subnet || this.#full.has(id)) return undefined;
    const pool = parseSubnet(ipam?.range ?? '') ?? subnet;
    const used = this.#used.get(id);
    const given = this.#given.get(id);
    const first = subnet.base + 1;
    const size = sizeOf(pool);
    const last = this.#last.get(id) ?? pool.base - 1;
    for (let i = 1; i <= size; i++) {
      const address = pool.base + ((last - pool.base + i + size) % size);
      if (address < first || address === subnet.base + sizeOf(subnet) - 1) continue;
      if (used?.has(address) || given?.has(address)) continue;
      this.#last.set(id, address);
      this.#give(id, address);
      return `${formatIp(address)}/${String(subnet.prefix)}`;
    }
    this.#full.add(id);
    return undefined;
  }

  /** Allocates a requested address if it is in the network and free; returns it with its prefix length. */
  claim(network: Network, requested: string): string | undefined {
    const subnet = parseSubnet(network.ipam?.subnet ?? '');
    const number = parseIp(requested);
    if (!subnet || number === undefined || !contains(subnet, number)) return undefined;
    if (this.#used.get(network.id)?.has(number) || this.#given.get(network.id)?.has(number)) return undefined;
    this.#give(network.id, number);
    return `${requested}/${String(subnet.prefix)}`;
  }

  #give(networkId: string, address: number): void {
    const given = this.#given.get(networkId);
    if (given) given.add(address);
    else this.#given.set(networkId, new Set([address]));
  }

  #count(networkId: string, address: string, change: 1 | -1): void {
    const number = parseIp(address.split('/')[0] ?? '');
    if (number === undefined) return;
    const used = this.#used.get(networkId) ?? new Map<number, number>();
    this.#used.set(networkId, used);
    const count = (used.get(number) ?? 0) + change;
    if (count > 0) used.set(number, count);
    else used.delete(number);
  }
}
