import type { TreeSource } from '../host/index.ts';
import { shellOf } from '../bash/main.ts';
import { managers } from './packages/managers.ts';
import { sourceFiles } from './packages/sources.ts';
import { table, unemulatedIn, type Programs } from './table.ts';

/* The disks of new machines and of base images. */

const wordsOf = (...lists: readonly string[]): string[] => lists.flatMap((list) => list.split(' '));

/** Programs that Debian has in /usr/sbin, and BusyBox in /sbin. */
const sbin = new Set(
  wordsOf(
    'apk reboot poweroff shutdown halt ifconfig ip route arp brctl iptables ipvsadm sysctl ufw',
    'bridge conntrack ethtool iptables-restore iptables-save',
    'chroot logrotate nft sshd tc',
    'adduser deluser addgroup useradd userdel usermod groupadd chpasswd service crond',
  ),
);

/** The name, the ID of user and group, the home directory, the shell. */
type Account = readonly [name: string, id: number, home: string, shell: string];

const nologin = '/usr/sbin/nologin';

const debianAccounts: readonly Account[] = [
  ['root', 0, '/root', '/bin/bash'],
  ['daemon', 1, '/usr/sbin', nologin],
  ['www-data', 33, '/var/www', nologin],
  ['nobody', 65534, '/nonexistent', nologin],
];

/** The accounts of Alpine. */
const busyboxAccounts: readonly Account[] = [
  ['root', 0, '/root', '/bin/sh'],
  ['bin', 1, '/bin', '/sbin/nologin'],
  ['daemon', 2, '/sbin', '/sbin/nologin'],
  ['nobody', 65534, '/', '/sbin/nologin'],
];

const accountGroups = (accounts: readonly Account[]): string =>
  accounts
    .map(([name, id]) => `${name === 'nobody' && accounts === debianAccounts ? 'nogroup' : name}:x:${id}:\n`)
    .join('') +
  (accounts === debianAccounts
    ? 'adm:x:4:\nstaff:x:50:\nusers:x:100:\n'
    : 'wheel:x:10:\nusers:x:100:\nnogroup:x:65533:\n');

/** The files of a container's root file system, without programs. @param folders folders that only some systems have */
const base = (accounts: readonly Account[], folders: string): TreeSource => ({
  ...Object.fromEntries(wordsOf('/sys', folders).map((path) => [path, { directory: true }])),
  '/etc/passwd': accounts.map(([name, id, home, shell]) => `${name}:x:${id}:${id}:${name}:${home}:${shell}\n`).join(''),
  '/etc/group': accountGroups(accounts),
  '/home': { directory: true },
  '/root': { directory: true, mode: 0o700 },
  '/tmp': { directory: true, mode: 0o1777 },
  '/var/log': { directory: true },
  '/var/tmp': { directory: true, mode: 0o1777 },
});

function debianTree(installed: Programs): Record<string, TreeSource[string]> {
  const files: Record<string, TreeSource[string]> = {
    ...base(debianAccounts, '/boot /media /mnt /opt /run /srv /usr/lib /usr/lib64'),
    '/lib': { link: 'usr/lib' },
    '/lib64': { link: 'usr/lib64' },
    '/bin': { link: 'usr/bin' },
    '/sbin': { link: 'usr/sbin' },
    '/usr/bin/bash': shellOf('bash'),
    '/usr/bin/sh': { link: 'dash' },
    '/usr/bin/dash': shellOf('dash'),
    ...sourceFiles('Debian', '12'),
  };
  for (const [name, program] of Object.entries(installed))
    files[`/usr/${sbin.has(name) ? 'sbin' : 'bin'}/${name}`] = program;
  return files;
}

/** The disk of a Debian machine: its programs at their usual paths, and the files of /etc that they read. */
export function userland(): TreeSource {
  return {
    ...debianTree({
      ...table.everywhere,
      ...managers.debian,
      ...table.debian,
      ...table.machinesAndBusybox,
      ...table.machines,
    }),
    '/etc/group': `${accountGroups(debianAccounts)}sudo:x:27:\ndocker:x:998:\n`,
    ...Object.fromEntries(
      wordsOf('/etc/apt/keyrings /etc/apt/sources.list.d /usr/local/share/ca-certificates /usr/share/keyrings').map(
        (path) => [path, { directory: true as const }],
      ),
    ),
    // Docker was installed from a package, so the lists of packages exist.
    '/var/lib/apt/lists/mirror.lab_debian_dists_bookworm_main_binary-amd64_Packages': '',
  };
}

/** The disk of a slim Debian image. @param also programs that the image adds, e.g. `curl` in nginx's */
export function debian(also: readonly string[] = []): TreeSource {
  const known = Object.assign({}, ...Object.values(table)) as Programs;
  const added = Object.entries(known).filter(([name]) => also.includes(name));
  return debianTree({ ...table.everywhere, ...managers.debian, ...table.debian, ...Object.fromEntries(added) });
}

/** Programs that Alpine's BusyBox has in /usr/bin; all others are in /bin or /sbin. */
const usr = new Set(
  wordsOf(
    'awk basename clear cmp crontab cut diff dirname du env find free head id killall less md5sum mktemp nohup nl nproc nslookup paste pgrep pkill printf readlink realpath reset seq sha256sum sort tac tail tee test [ timeout tr tty uniq uptime wc wget which whoami xargs yes nc passwd top traceroute',
  ),
);

/** @param placeOf the folder of a program */
function busyboxTree(folders: string, placeOf: (name: string) => string, more: Programs = {}): TreeSource {
  const files: Record<string, TreeSource[string]> = {
    ...base(busyboxAccounts, folders),
    '/bin/sh': shellOf('ash'),
    '/bin/ash': { link: 'sh' },
    ...unemulatedIn(
      '/bin',
      'arping bc dmesg fuser hexdump install iostat logger lsof nsenter pstree strings unzip xxd',
    ),
  };
  const installed = { ...table.everywhere, ...table.machinesAndBusybox, ...table.busybox, ...more };
  for (const [name, program] of Object.entries(installed)) files[`${placeOf(name)}/${name}`] = program;
  return files;
}

/** The programs and files of the busybox image, with all programs in /bin. */
export const busybox = (): TreeSource => ({
  ...busyboxTree('/lib /lib64', () => '/bin'),
  ...unemulatedIn('/bin', 'httpd'),
  '/usr/bin/env': { link: '/bin/env' },
});

/** The programs and files of the alpine image: BusyBox and a package manager. */
export const alpine = (): TreeSource => ({
  ...busyboxTree(
    '/lib /media /mnt /opt /run /srv',
    (name) => (usr.has(name) ? '/usr/bin' : sbin.has(name) ? '/sbin' : '/bin'),
    managers.alpine,
  ),
  ...sourceFiles('Alpine', '3.22'),
  '/etc/crontabs/root': '',
});
