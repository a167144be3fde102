import type { Process } from '../../host/index.ts';
import { netmask, network, routed } from './links.ts';

/** The kernel's routing table. `route` and `netstat -r` have different columns between flags and interface. */
export function routingTable(self: Process, isNumeric: boolean, isExtended: boolean): string {
  const [heads, cells] = isExtended
    ? ['Flags   MSS Window  irtt', '  0 0          0']
    : ['Flags Metric Ref    Use', '0      0        0'];
  const room = heads.indexOf(heads.trim().split(/\s+/)[1] ?? '') - 1;
  const row = (to: string, via: string, of: string, flags: string, device: string): string =>
    `${to.padEnd(15)} ${via.padEnd(15)} ${of.padEnd(15)} ${flags.padEnd(room)} ${cells} ${device}\n`;
  const all = routed(self);
  return [
    `Kernel IP routing table\nDestination     Gateway         Genmask         ${heads} Iface\n`,
    ...all.flatMap(({ gateway, name }) =>
      gateway ? [row(isNumeric ? '0.0.0.0' : 'default', gateway, '0.0.0.0', 'UG', name)] : [],
    ),
    ...all.map((link) => row(network(link), '0.0.0.0', netmask(link), 'U', link.name)),
  ].join('');
}
