import { devices } from './device.ts';
import type { Files } from './files.ts';
import { treeOf, type Body, type Disk, type DiskTree } from './inode.ts';
import { namespaceFiles } from '../kernel/network-files.ts';
import type { Host } from '../types.ts';
import { memoryShares } from '../process/usage.ts';

const folder = { directory: true } as const;

const noCron = "cron is not emulated by Swarmbox on hosts, so scheduled jobs wouldn't run";

/** The disk of a fresh Debian 12 machine, before programs are installed. */
export function standardTree(
  host: Host,
  peers: readonly { name: string; address: string }[],
): Parameters<Host['makeTree']>[0] {
  const names = peers.map(({ name, address }) => `${address}\t${name}\n`).join('');
  return {
    '/boot': folder,
    '/etc/cron.d': { ...folder, refusal: noCron },
    '/etc/crontab': `# ${noCron}.\n`,
    '/etc/debian_version': '12.5\n',
    '/etc/group': 'root:x:0:\ndaemon:x:1:\nsudo:x:27:\ndocker:x:998:\nnogroup:x:65534:\n',
    '/etc/issue': 'Debian GNU/Linux 12 \\n \\l\n\n',
    '/etc/localtime': { link: '/usr/share/zoneinfo/Etc/UTC' },
    '/etc/machine-id': `${host.chance.hex('machine-id', host.name, 32)}\n`,
    '/etc/sysctl.conf': '# Kernel parameters to set at boot. See also /etc/sysctl.d/.\n',
    '/etc/sysctl.d': folder,
    '/etc/systemd/system': folder,
    '/etc/timezone': 'Etc/UTC\n',
    '/etc/hostname': `${host.name}\n`,
    '/etc/hosts': `127.0.0.1\tlocalhost\n${host.address}\t${host.name}\n${names}`,
    '/etc/os-release': osRelease,
    '/etc/passwd': passwd,
    '/etc/resolv.conf': 'nameserver 192.168.99.1\n',
    '/home': folder,
    '/media': folder,
    '/mnt': folder,
    '/opt': folder,
    '/root': { directory: true, mode: 0o700 },
    '/srv': folder,
    '/tmp': { directory: true, mode: 0o1777 },
    '/usr/bin': folder,
    '/usr/lib/modules': folder,
    '/usr/local/bin': folder,
    '/usr/local/sbin': folder,
    '/usr/sbin': folder,
    '/usr/share/zoneinfo/Etc/UTC': 'TZif2\n',
    '/var/lib': folder,
    '/var/log': folder,
    '/var/tmp': { directory: true, mode: 0o1777 },
    '/bin': { link: 'usr/bin' },
    '/lib': { link: 'usr/lib' },
    '/sbin': { link: 'usr/sbin' },
    '/var/lock': { link: '/run/lock' },
    '/var/run': { link: '/run' },
  };
}

const osRelease = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

const passwd = `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`;

/** Mounts the kernel's file systems: /dev, /proc, /sys. */
export function mountKernel(host: Host, disk: Disk, files: Files): void {
  const mount = (target: string, type: string, options: string, tree: DiskTree): void =>
    files.mount({ target, source: type, type, readOnly: false, options, tree });
  mount('/proc', 'proc', 'nosuid,nodev,noexec,relatime', procTree(host, disk, files));
  mount('/dev', 'tmpfs', 'nosuid,size=65536k,mode=755', deviceTree(disk));
  mount('/sys', 'sysfs', 'nosuid,nodev,noexec,relatime', systemTree(disk));
}

/** Mounts /run, which is empty after each boot. */
export function mountRun(host: Host, disk: Disk, files: Files): void {
  const target = '/run';
  if (files.mounts.some((mount) => mount.target === target)) files.unmount(target);
  const options = `nosuid,nodev,noexec,relatime,size=${Math.floor(host.memory / 10 / 1024)}k,mode=755`;
  const root = disk.directory();
  root.entries.set('docker', namespaceFiles(disk, host.plug));
  files.mount({ target, source: 'tmpfs', type: 'tmpfs', readOnly: false, options, tree: treeOf(root) });
  files.mkdir('/run/lock', { parents: true, mode: 0o1777 });
}

/** Containers write their limits and interfaces into it. */
function systemTree(disk: Disk): DiskTree {
  const root = disk.directory(0o555);
  for (const [name, inner] of [
    ['class', 'net'],
    ['fs', 'cgroup'],
  ] as const) {
    const folder = disk.directory(0o555);
    folder.entries.set(inner, disk.directory(0o555));
    root.entries.set(name, folder);
  }
  return treeOf(root);
}

function deviceTree(disk: Disk): DiskTree {
  const root = disk.directory();
  for (const device of [...Object.keys(devices), 'tty', 'stdin', 'stdout', 'stderr'])
    root.entries.set(device, disk.make({ kind: 'device', device }));
  root.entries.set('shm', disk.directory(0o1777));
  root.entries.set('disk', disk.directory());
  return treeOf(root);
}

function procTree(host: Host, disk: Disk, files: Files): DiskTree {
  const seconds = (span: number): string => (span / 1_000_000).toFixed(2);
  const memory = (name: string, share: number): string =>
    `${`${name}:`.padEnd(16)}${String(Math.floor((host.memory / 1024) * share)).padStart(8)} kB\n`;
  const generated: Record<string, () => string> = {
    cpuinfo: () =>
      Array.from(
        { length: host.cpus },
        (_, i) => `processor\t: ${i}\nmodel name\t: Virtual CPU\ncpu cores\t: ${host.cpus}\n\n`,
      ).join(''),
    loadavg: () => `0.00 0.00 0.00 1/${host.root.processes.size} ${Math.max(...host.root.processes.keys())}\n`,
    meminfo: () => {
      const [used, cached] = memoryShares(host);
      return memory('MemTotal', 1) + memory('MemFree', 1 - used - cached) + memory('MemAvailable', 1 - used);
    },
    mounts: () =>
      files.mounts
        .map((m) => `${m.source} ${m.target} ${m.type} ${m.readOnly ? 'ro' : 'rw'},${m.options ?? 'relatime'} 0 0\n`)
        .join(''),
    uptime: () => {
      const up = host.clock.now - host.bootedAt;
      return `${seconds(up)} ${seconds(up * host.cpus)}\n`;
    },
    version: () =>
      `Linux version ${host.kernelRelease} (debian-kernel@lists.debian.org) #1 SMP PREEMPT_DYNAMIC Debian\n`,
  };
  const root = disk.directory(0o555);
  for (const [name, content] of Object.entries(generated))
    root.entries.set(name, disk.make({ kind: 'generated', content } satisfies Body));
  return treeOf(root);
}
