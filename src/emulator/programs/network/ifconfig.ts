import type { Process } from '../../host/index.ts';
import { broadcast, links, LOOPBACK, netmask, type Link } from './links.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, program } from '../shared/options.ts';

/** The layout of BusyBox, and of net-tools before version 2, which prints the hardware address in lower case. */
function olderLayout(link: Link, mac: string): string {
  const lo = link.name === 'lo';
  const head = lo ? 'Link encap:Local Loopback  ' : `Link encap:Ethernet  HWaddr ${mac}  `;
  const bcast = lo ? '' : `  Bcast:${broadcast(link)}`;
  const flags = lo ? 'UP LOOPBACK RUNNING' : 'UP BROADCAST RUNNING MULTICAST';
  const lines = [
    `inet addr:${link.address}${bcast}  Mask:${netmask(link)}`,
    ...(lo ? ['inet6 addr: ::1/128 Scope:Host'] : []),
    `${flags}  MTU:${String(link.mtu)}  Metric:1`,
    'RX packets:0 errors:0 dropped:0 overruns:0 frame:0',
    'TX packets:0 errors:0 dropped:0 overruns:0 carrier:0',
    `collisions:0 txqueuelen:${lo ? '1000' : '0'} `,
    'RX bytes:0 (0.0 B)  TX bytes:0 (0.0 B)',
  ];
  return `${link.name.padEnd(10)}${head}\n${lines.map((line) => `          ${line}\n`).join('')}\n`;
}

function debianIfconfig(link: Link): string {
  const lo = link.name === 'lo';
  const flags = lo ? 'flags=73<UP,LOOPBACK,RUNNING>' : 'flags=4163<UP,BROADCAST,RUNNING,MULTICAST>';
  const lines = [
    `inet ${link.address}  netmask ${netmask(link)}${lo ? '' : `  broadcast ${broadcast(link)}`}`,
    ...(lo ? ['inet6 ::1  prefixlen 128  scopeid 0x10<host>'] : []),
    lo ? 'loop  txqueuelen 1000  (Local Loopback)' : `ether ${link.mac}  txqueuelen 0  (Ethernet)`,
    'RX packets 0  bytes 0 (0.0 B)',
    'RX errors 0  dropped 0  overruns 0  frame 0',
    'TX packets 0  bytes 0 (0.0 B)',
    'TX errors 0  dropped 0 overruns 0  carrier 0  collisions 0',
  ];
  return `${link.name}: ${flags}  mtu ${String(link.mtu)}\n${lines.map((line) => `        ${line}\n`).join('')}\n`;
}

/** Whether the system's net-tools are older than version 2, as in Debian 8, Ubuntu 16.04 and earlier releases. */
function isOld({ space: { files } }: Process): boolean {
  const release = files.exists('/etc/os-release') ? files.readFile('/etc/os-release') : '';
  return /VERSION_ID="?(1[0-6]\.\d\d|[678])"?$/m.test(release) && /^ID=(ubuntu|debian)$/m.test(release);
}

/** Prints the network interfaces, like BusyBox or Debian's net-tools. */
export const main = program(function* (self) {
  const wanted = self.argv.slice(1).find((word) => !word.startsWith('-'));
  const all = [...links(self).sort((a, b) => (a.name < b.name ? -1 : 1)), LOOPBACK];
  const found = wanted === undefined ? all : all.filter(({ name }) => name === wanted);
  const busybox = isBusybox(self);
  if (found.length === 0)
    throw new Failure(
      busybox
        ? `${wanted ?? ''}: error fetching interface information: Device not found`
        : `${wanted ?? ''}: error fetching interface information: Device not found`,
    );
  for (const link of found) {
    if (busybox) yield* self.print(olderLayout(link, link.mac.toUpperCase()));
    else yield* self.print(isOld(self) ? olderLayout(link, link.mac) : debianIfconfig(link));
  }
  return 0;
});
