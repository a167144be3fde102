import { anyOf, type Cause } from '../cause.ts';
import { whyAbsent, whySeparated } from './hosts.ts';
import type { Past } from '../past.ts';

/* Faults between nodes that the managers don't notice, because heartbeats take another port or another link. */

const tunnelPort = 4789;
export const gossipPort = 7946;

/** What stops datagrams between two hosts, in either direction. */
export const barriersBetween = (past: Past, host: string, other: string, port: number): Cause[] => [
  ...whySeparated(past, host, other, port, 'udp'),
  ...whySeparated(past, other, host, port, 'udp'),
];

/** Why one of some hosts can't exchange overlay traffic with another working node; empty if all of them can. */
export function whyPartitioned(past: Past, hosts: readonly string[]): Cause[] {
  const peers = past
    .list('node')
    .filter(({ id, status }) => status.state === 'ready' && whyAbsent(past, past.hostOf(id), id).length === 0)
    .map(({ id }) => past.hostOf(id));
  for (const host of new Set(hosts))
    for (const other of peers) {
      const causes = [tunnelPort, gossipPort].flatMap((port) => barriersBetween(past, host, other, port));
      if (causes.length > 0) return [past.event('net.partitioned', { host, other }, anyOf(causes))];
    }
  return [];
}
