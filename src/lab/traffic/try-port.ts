import { second, type Co } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { SiteClient } from './site-client.ts';

const patience = 2 * second;
const mostRequests = 30;

/** A port needn't speak HTTP, so it's enough that a container accepts the connection, and doesn't report an error. */
function* answersEveryTime(client: SiteClient, address: string, times: number): Co<boolean> {
  for (let i = 0; i < times; i++) {
    const { server, response } = yield* client.get(address, patience);
    if (server === undefined || (response?.status ?? 0) >= 500) return false;
  }
  return true;
}

/**
 * Sends requests from outside to a port of every host, and returns the hosts at which one failed.
 * @param turns how many requests it takes for a round robin to reach every task
 */
export function* hostsFailingOn(cluster: Cluster, port: number, turns: number): Co<string[]> {
  const client = new SiteClient(cluster, { port });
  const failing: string[] = [];
  for (const [name, { host }] of cluster.machines)
    if (!(yield* answersEveryTime(client, host.address, Math.min(turns, mostRequests)))) failing.push(name);
  return failing;
}
