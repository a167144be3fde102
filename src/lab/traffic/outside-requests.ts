import { exchange, NetError, type HttpRequest, type HttpResponse } from '../../emulator/net/index.ts';
import type { Co } from '../../emulator/sim/index.ts';
import { browserOf } from './browse.ts';
import type { Lab } from '../lab.ts';

/* Requests to the hosts of a lab from another machine on their network. */

/** SSH, the engine's own port with and without TLS, the swarm's managers, and its gossip. */
const ownPorts: ReadonlySet<number> = new Set([22, 2375, 2376, 2377, 7946]);

/** The ports of containers and services, each with the hosts on which it is open, in the hosts' order. */
export function openPorts({ cluster }: Lab): ReadonlyMap<number, readonly string[]> {
  const found = new Map<number, string[]>();
  for (const [name, { host }] of cluster.machines)
    if (host.powered)
      for (const port of host.plug.listening)
        if (!ownPorts.has(port)) found.set(port, [...(found.get(port) ?? []), name]);
  return found;
}

/** Whether a connection to a port of a host succeeds. */
export function* connects({ cluster }: Lab, host: string, port: number): Co<boolean> {
  const address = cluster.machines.get(host)?.host.address ?? '';
  try {
    (yield* browserOf(cluster).dial(address, port)).close();
    return true;
  } catch (error) {
    if (error instanceof NetError) return false;
    throw error;
  }
}

/**
 * Sends a request to a port of a host from a machine outside the cluster.
 *
 * @throws NetError where no server answers
 */
export function* visit({ cluster }: Lab, host: string, port: number, request: HttpRequest): Co<HttpResponse> {
  const address = cluster.machines.get(host)?.host.address;
  if (address === undefined) throw new NetError('no such host');
  return yield* exchange(cluster.clock, yield* browserOf(cluster).dial(address, port), request);
}
