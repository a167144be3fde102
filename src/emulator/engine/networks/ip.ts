import { macFrom } from '../../net/index.ts';
import { freeSubnet, parseSubnet, type Subnet } from '../../swarm/allocator/subnet.ts';

/** The random MAC address of a bridge or an interface on one, made from its random ID: locally administered, unicast. */
export function randomMac(id: string): string {
  const first = ((Number.parseInt(id.slice(-12, -10), 16) & 0xfc) | 0x02).toString(16).padStart(2, '0');
  return first + id.slice(-10).replace(/../g, ':$&');
}

/** The MAC address of an interface on an overlay network: 02:42, then the bytes of the IP address. */
export const macOf = (address: string): string => macFrom('02:42', address);

/** Local address pools in the order of use (moby libnetwork/ipamutils: PredefinedLocalScopeDefaultNetworks). */
const pools: readonly (readonly [pool: string, prefix: number])[] = [
  ['172.17.0.0/16', 16],
  ['172.18.0.0/16', 16],
  ['172.19.0.0/16', 16],
  ['172.20.0.0/14', 16],
  ['172.24.0.0/14', 16],
  ['172.28.0.0/14', 16],
  ['192.168.0.0/16', 20],
];

/** The first free local subnet; undefined if all subnets are used. */
export function freePool(taken: readonly Subnet[]): Subnet | undefined {
  for (const [pool, prefix] of pools) {
    const free = freeSubnet([parseSubnet(pool) as Subnet], prefix, taken);
    if (free) return free;
  }
  return undefined;
}
