import type { Process } from '../../host/index.ts';
import { addressNumber, macFrom, type Device } from '../../net/index.ts';
import { networkOf } from './names.ts';

/** The interfaces of a process's network namespace in the kernel's order, with their counters up to date. */
export function links({ space: { plug } }: Process): Device[] {
  plug.catchUp();
  return [...plug.devices.values()].sort((a, b) => a.index - b.index);
}

export const prefixOf = ({ address }: Device): number => Number(address.split('/')[1]);
export const netmask = (link: Device): string => networkOf('255.255.255.255', prefixOf(link));
export const network = (link: Device): string => networkOf(link.ip, prefixOf(link));

export function broadcast(link: Device): string {
  const mask = netmask(link).split('.');
  return link.ip
    .split('.')
    .map((octet, n) => Number(octet) | (255 - Number(mask[n])))
    .join('.');
}

export const portsOf = (bridge: Device): Device[] =>
  [...bridge.owner.devices.values()].filter(({ master }) => master === bridge);

/** A bridge has no carrier until something is connected to it. */
export const isIdle = (link: Device): boolean => link.kind === 'bridge' && portsOf(link).length === 0;

export const flagsOf = (link: Device): string =>
  link.kind === 'loopback'
    ? 'LOOPBACK,UP,LOWER_UP'
    : isIdle(link)
      ? 'NO-CARRIER,BROADCAST,MULTICAST,UP'
      : 'BROADCAST,MULTICAST,UP,LOWER_UP';

/** The interfaces that have a route to their subnet, in the order of the routing table. */
export const routed = ({ space }: Process): Device[] =>
  [...space.interfaces.values()].sort((a, b) => addressNumber(a.ip) - addressNumber(b.ip));

interface Neighbour {
  readonly ip: string;
  readonly mac: string;
  readonly link: Device;
  readonly isPermanent?: boolean;
}

/** The ARP table: the gateway, recent peers, and what the engine has entered for an overlay network. */
export function neighbours(self: Process): Neighbour[] {
  const { plug } = self.space;
  const known = links(self).flatMap((link): Neighbour[] => [
    ...(link.gateway
      ? [{ ip: link.gateway, mac: link.peer?.master?.mac ?? macFrom('52:54', link.gateway), link }]
      : []),
    ...(link.tunnel?.remotes() ?? []).map(({ ip, mac }) => ({ ip, mac, link, isPermanent: true })),
  ]);
  for (const { legs, reached } of plug.flows)
    for (const { out, into, wire } of legs.slice(0, reached))
      for (const [link, { mac }, ip] of [
        [out, into, wire.address],
        [into, out, wire.source],
      ] as const)
        if (link.owner === plug && link.reaches(ip) && !plug.owns(ip) && !known.some((each) => each.ip === ip))
          known.push({ ip, mac, link });
  return known;
}
