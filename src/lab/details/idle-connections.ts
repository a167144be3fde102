import type { Flow } from '../../emulator/net/index.ts';
import type { Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';

/** A connection between two containers through a virtual IP. It's open, or its load balancer has reset it. */
export interface IdleConnection {
  /** The IDs of the containers at its ends. */
  readonly client: string;
  readonly server: string;
  /** When it last carried data. */
  readonly used: Micros;
  /** How long the load balancer remembers it without any packet. */
  readonly timeout: Micros;
  /** After how long one of its ends sends a keepalive. Undefined if neither does so in time. */
  readonly keepAlive: Micros | undefined;
}

/** The one that was used last comes first. */
export const readIdleConnections = ({ fabric }: Cluster): IdleConnection[] =>
  fabric.flows.flatMap(connectionOf).sort((a, b) => b.used - a.used);

function connectionOf({ state, legs, ends, used, timeout, expiry }: Flow): IdleConnection[] {
  const isOpen = state === 'ESTABLISHED' && ends.every(({ open }) => open);
  if (timeout === Infinity || !(isOpen || (state === 'CLOSE' && expiry < 0))) return [];
  const keepAlive = Math.min(...ends.map((each) => each.keepAlive));
  const [client, server] = [legs[0]!.from.name, legs.at(-1)!.to.name];
  return [{ client, server, used, timeout, keepAlive: keepAlive <= timeout ? keepAlive : undefined }];
}
