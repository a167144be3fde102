import { frameBytes, type Process } from '../../host/index.ts';
import type { Counter, Device } from '../../net/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { setLink } from './ip-link.ts';
import { broadcast, isIdle, links, netmask } from './links.ts';

function bytesText(counter: Counter): string {
  const bytes = frameBytes(counter);
  const unit = [10, 20, 30].filter((bits) => bytes > 2 ** bits).length;
  return `${bytes} (${(Math.floor((10 * bytes) / 2 ** (10 * unit)) / 10).toFixed(1)} ${['B', 'KiB', 'MiB', 'GiB'][unit]})`;
}

/** The layout of BusyBox, and of net-tools before version 2, which prints the hardware address in lower case. */
function olderLayout(link: Device, mac: string): string {
  const lo = link.name === 'lo';
  const head = lo ? 'Link encap:Local Loopback  ' : `Link encap:Ethernet  HWaddr ${mac}  `;
  const bcast = lo ? '' : `  Bcast:${broadcast(link)}`;
  const flags = lo ? 'UP LOOPBACK RUNNING' : 'UP BROADCAST RUNNING MULTICAST';
  const lines = [
    ...(link.ip ? [`inet addr:${link.ip}${bcast}  Mask:${netmask(link)}`] : []),
    ...(lo ? ['inet6 addr: ::1/128 Scope:Host'] : []),
    `${flags}  MTU:${String(link.mtu)}  Metric:1`,
    `RX packets:${link.received.packets} errors:0 dropped:0 overruns:0 frame:0`,
    `TX packets:${link.sent.packets} errors:0 dropped:0 overruns:0 carrier:0`,
    `collisions:0 txqueuelen:${lo ? '1000' : '0'} `,
    `RX bytes:${bytesText(link.received)}  TX bytes:${bytesText(link.sent)}`,
  ];
  return `${link.name.padEnd(10)}${head}\n${lines.map((line) => `          ${line}\n`).join('')}\n`;
}

function debianIfconfig(link: Device): string {
  const lo = link.name === 'lo';
  const flags = lo
    ? 'flags=73<UP,LOOPBACK,RUNNING>'
    : isIdle(link)
      ? 'flags=4099<UP,BROADCAST,MULTICAST>'
      : 'flags=4163<UP,BROADCAST,RUNNING,MULTICAST>';
  const lines = [
    ...(link.ip ? [`inet ${link.ip}  netmask ${netmask(link)}${lo ? '' : `  broadcast ${broadcast(link)}`}`] : []),
    ...(lo ? ['inet6 ::1  prefixlen 128  scopeid 0x10<host>'] : []),
    lo ? 'loop  txqueuelen 1000  (Local Loopback)' : `ether ${link.mac}  txqueuelen 0  (Ethernet)`,
    `RX packets ${link.received.packets}  bytes ${bytesText(link.received)}`,
    'RX errors 0  dropped 0  overruns 0  frame 0',
    `TX packets ${link.sent.packets}  bytes ${bytesText(link.sent)}`,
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
  // All interfaces are up, so -a adds none.
  const { operands } = yield* readOptions(self, '', { inert: 'a', stop: true });
  if (operands.length > 1) {
    setLink(self, operands);
    return 0;
  }
  const [wanted] = operands;
  const all = links(self).sort((a, b) => (a.name < b.name ? -1 : 1));
  const found = wanted === undefined ? all : all.filter(({ name }) => name === wanted);
  const busybox = isBusybox(self);
  if (found.length === 0) throw new Failure(`${wanted}: error fetching interface information: Device not found`);
  for (const link of found) {
    if (busybox) yield* self.print(olderLayout(link, link.mac.toUpperCase()));
    else yield* self.print(isOld(self) ? olderLayout(link, link.mac) : debianIfconfig(link));
  }
  return 0;
});
