import type { Counter, Netns } from '../../net/index.ts';
import type { Directory, Disk, Inode } from '../files/inode.ts';
import { Errno } from '../errno.ts';

/* The files in which the kernel shows its network namespaces. */

/** An interface's bytes as the kernel reports them, with the Ethernet headers. */
export const frameBytes = ({ packets, bytes }: Counter): number => bytes + 14 * packets;

function busy(): never {
  throw new Errno('EBUSY');
}

/** A directory whose entries are made anew whenever it's read, and can't be changed. */
export const live = (disk: Disk, entries: () => (readonly [string, Inode])[]): Directory =>
  Object.defineProperty<Directory>({ ...disk.directory(), isLive: true }, 'entries', {
    get: () => Object.assign(new Map(entries()), { set: busy, delete: busy }),
  });

/** /run/docker, with a file in netns for each namespace that the engine has created. */
export function namespaceFiles(disk: Disk, host: Netns): Directory {
  const known = new WeakMap<Netns, Inode>();
  const fileOf = (namespace: Netns): Inode =>
    known.get(namespace) ??
    known.set(namespace, disk.make({ kind: 'generated', content: () => '', namespace })).get(namespace)!;
  const folder = disk.directory(0o700);
  folder.entries.set(
    'netns',
    live(disk, () => [...host.inner].flatMap((each) => (each.key ? [[each.key, fileOf(each)] as const] : []))),
  );
  return folder;
}

const HEAD = `Inter-|   Receive                                                |  Transmit
 face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
`;
const WIDTHS = [7, 7, 4, 4, 4, 5, 10, 9, 8, 7, 4, 4, 4, 5, 7, 10];

/** /proc/net. */
export function procNet(disk: Disk, plug: () => Netns): Directory {
  const content = (): string => {
    plug().catchUp();
    const rows = [...plug().devices.values()].map(({ name, received, sent }) => {
      const cells = [received, sent].flatMap((counter) => [frameBytes(counter), counter.packets, 0, 0, 0, 0, 0, 0]);
      return `${name.padStart(6)}: ${cells.map((cell, n) => String(cell).padStart(WIDTHS[n]!)).join(' ')}\n`;
    });
    return HEAD + rows.join('');
  };
  return live(disk, () => [['dev', disk.make({ kind: 'generated', content })]]);
}

/** /sys/class/net. */
export function interfaceFiles(disk: Disk, plug: () => Netns): Directory {
  const files = (values: Readonly<Record<string, string | number>>): [string, Inode][] =>
    Object.entries(values).map(([name, value]) => [
      name,
      disk.make({ kind: 'generated', content: () => `${value}\n` }),
    ]);
  return live(disk, () => {
    plug().catchUp();
    const devices = [...plug().devices.values()];
    return devices.map((device) => {
      const { name, kind, mac, mtu, index, peer, received, sent } = device;
      const isUp = kind !== 'bridge' || devices.some(({ master }) => master === device);
      const operstate = kind === 'loopback' ? 'unknown' : isUp ? 'up' : 'down';
      const counts = {
        rx_bytes: frameBytes(received),
        rx_packets: received.packets,
        tx_bytes: frameBytes(sent),
        tx_packets: sent.packets,
      };
      return [
        name,
        live(disk, () => [
          ...files({ address: mac, mtu, operstate, ifindex: index, iflink: peer?.index ?? index }),
          ['statistics', live(disk, () => files(counts))],
        ]),
      ];
    });
  });
}
