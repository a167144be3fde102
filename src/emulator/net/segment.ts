import { Signal } from '../sim/index.ts';
import type { Gossip } from './gossip.ts';
import type { Balanced, Device, Peer, Segment, Station } from './types.ts';

/**
 * One container network, a bridge on one machine or an overlay over several, with each machine's knowledge of the
 * stations on it (models moby libnetwork/networkdb and its service records). All methods answer for one machine: a
 * machine that is cut off keeps its last knowledge for a while.
 */
export class ContainerNetwork implements Segment {
  readonly changed = new Signal<Station | undefined>();
  readonly balancers = new Map<string, Device>();
  readonly peersChanged = new Signal<void>();
  readonly #gossip: Gossip;
  readonly #stations = new Map<string, Station>();
  readonly #peers = new Map<string, Peer>();
  /**
   * By machine and service: the virtual address that the machine's load balancer was created with. It is kept while the
   * service has stations, even if later ones have another or none (models libnetwork/service_common.go).
   */
  readonly #vips = new Map<string, Map<string, string | undefined>>();

  revision = 0;

  /** @param fabric emits when a machine is switched on or off, among other things */
  constructor(gossip: Gossip, fabric: Signal<void>) {
    for (const signal of [this.changed, fabric]) signal.subscribe(() => this.revision++);
    this.#gossip = gossip;
    gossip.changed.subscribe(() => this.peersChanged.emit());
    gossip.changed.subscribe(() => this.changed.emit(undefined));
  }

  enlist(peer: Peer): void {
    this.#peers.set(peer.machine, peer);
    this.peersChanged.emit();
    const vips = new Map<string, string | undefined>();
    for (const station of this.#stations.values()) balance(vips, station);
    this.#vips.set(peer.machine, vips);
  }

  resign(machine: string): void {
    this.#peers.delete(machine);
    this.#vips.delete(machine);
    this.peersChanged.emit();
  }

  peers(machine: string): Peer[] {
    return [...this.#peers.values()].filter((peer) => this.#gossip.knows(machine, peer.machine));
  }

  join(station: Station): void {
    const before = this.#stations.get(station.address);
    this.#stations.set(station.address, station);
    for (const vips of this.#vips.values()) balance(vips, station);
    this.#unbalance(before);
    station.plug.closing.subscribe(() => this.leave(station));
    this.changed.emit(station);
  }

  leave(station: Station): void {
    if (this.#stations.get(station.address) !== station || !station.plug.machineUp) return;
    this.#stations.delete(station.address);
    this.#unbalance(station);
    this.changed.emit(station);
  }

  at(machine: string, address: string): Station | undefined {
    const station = this.#stations.get(address);
    return station && this.#sees(machine, station) ? station : undefined;
  }

  seen(machine: string): Station[] {
    return [...this.#stations.values()].filter((station) => this.#sees(machine, station));
  }

  virtual(machine: string): Map<string, Station[]> {
    const found = new Map<string, Station[]>();
    for (const station of this.seen(machine)) {
      const vip = station.service && this.#vipOf(machine, station.service);
      if (vip && !found.get(vip)?.push(station)) found.set(vip, [station]);
    }
    return found;
  }

  resolve(machine: string, name: string): string[] {
    const wanted = name.toLowerCase();
    const ofTasks = wanted.startsWith('tasks.') ? wanted.slice('tasks.'.length) : undefined;
    const found = new Set<string>();
    for (const { address, names, service } of this.seen(machine)) {
      if (service)
        for (const each of [service.name, ...service.aliases]) {
          const own = each.toLowerCase();
          if (own === wanted) {
            const vip = this.#vipOf(machine, service);
            if (vip) found.add(vip);
            if (!service.vip) found.add(address);
          }
          if (own === ofTasks) found.add(address);
        }
      if (names.some((each) => each.toLowerCase() === wanted)) found.add(address);
    }
    return [...found];
  }

  #vipOf(machine: string, { id, vip }: Balanced): string | undefined {
    const vips = this.#vips.get(machine);
    return vips?.has(id) ? vips.get(id) : vip;
  }

  /** Removes the load balancers of a service with its last station. */
  #unbalance(gone: Station | undefined): void {
    const id = gone?.service?.id;
    if (id === undefined || [...this.#stations.values()].some(({ service }) => service?.id === id)) return;
    for (const vips of this.#vips.values()) vips.delete(id);
  }

  #sees(machine: string, { plug }: Station): boolean {
    // Stations of a machine that lost its power are removed when it is back.
    if (plug.closed && (plug.machineUp || plug.machine === machine)) return false;
    return this.#gossip.knows(machine, plug.machine);
  }
}

function balance(vips: Map<string, string | undefined>, { service }: Station): void {
  if (service && !vips.has(service.id)) vips.set(service.id, service.vip);
}
