import type { Files } from '../files/files.ts';
import type { Directory, Disk, Inode } from '../files/inode.ts';
import { limitOf, limitText, resources } from './limits.ts';
import { live, procNet } from '../kernel/network-files.ts';
import { Handle } from '../files/open-file.ts';
import type { OpenFile } from '../files/file-types.ts';
import type { Process, Space } from '../types.ts';
import { commandName, memoryOf } from './usage.ts';

/* /proc/PID, as proc(5) describes it and recordings 156 and 159 show it. */

type Subject = Process & { readonly space: { readonly files: Files } };

const STATES = { R: 'running', S: 'sleeping', T: 'stopped', Z: 'zombie' };
const ALL_CAPABILITIES = 2 ** 41 - 1;
const UNEMULATED = 'cgroup io maps mountinfo oom_score oom_score_adj smaps stack stat statm wchan'.split(' ');

function status(process: Process, viewer: Space): string {
  const { space, user, state, ppid } = process;
  const isInside = viewer.base === space.base;
  const mask = space.base.capabilityMask ?? ALL_CAPABILITIES;
  const [none, own, all] = [0, user.uid === 0 ? mask : 0, mask].map((bits) => bits.toString(16).padStart(16, '0'));
  return `Name:\t${commandName(process)}
State:\t${state} (${STATES[state]})
Pid:\t${isInside ? process.pid : process.hostPid}
PPid:\t${isInside ? ppid : (space.processes.get(ppid)?.hostPid ?? 1)}
Uid:${`\t${user.uid}`.repeat(4)}
Gid:${`\t${user.gid}`.repeat(4)}
NSpid:\t${isInside ? '' : `${process.hostPid}\t`}${process.pid}
VmRSS:\t${String(Math.round(memoryOf(process) / 1024)).padStart(8)} kB
CapInh:\t${none}\nCapPrm:\t${own}\nCapEff:\t${own}\nCapBnd:\t${all}\nCapAmb:\t${none}\n`;
}

function limits(process: Process): string {
  const rows = Object.entries(resources).map(([name, [title, unit]]) => [
    `Max ${title}`,
    ...limitOf(process, name).map(limitText),
    unit,
  ]);
  return [['Limit', 'Soft Limit', 'Hard Limit', 'Units'], ...rows]
    .map((cells) => `${cells.map((cell, n) => cell && cell.padEnd([26, 21, 21, 10][n]!)).join('')}\n`)
    .join('');
}

function descriptor(disk: Disk, { user: { uid, gid } }: Process, file: OpenFile): Inode {
  const stream: { name?: string; node?: Inode } = file instanceof Handle ? file.stream : {};
  const leadsTo = stream.node ?? disk.make({ kind: 'device', device: file }, 0o600, uid, gid);
  stream.name ??= file.terminal ? '/dev/pts/0' : file.kind === 'device' ? '/dev/null' : `pipe:[${leadsTo.inode}]`;
  return disk.make({ kind: 'symlink', target: stream.name, leadsTo }, 0o700, uid, gid);
}

function entriesOf(disk: Disk, process: Subject, viewer: Space): [string, Inode][] {
  const { space, user, cwd } = process;
  const file = (content: () => string, mode = 0o444): Inode =>
    disk.make({ kind: 'generated', content }, mode, user.uid, user.gid);
  return Object.entries({
    cmdline: file(() => `${process.argv.join('\0')}\0`),
    comm: file(() => `${commandName(process)}\n`),
    cwd: disk.make({
      kind: 'symlink',
      target: cwd,
      ...(viewer.base !== space.base &&
        !cwd.startsWith('/proc') &&
        space.files.exists(cwd) && { leadsTo: space.files.node(cwd) }),
    }),
    environ: file(() => [...process.env].map((pair) => `${pair.join('=')}\0`).join(''), 0o400),
    fd: live(disk, () => [...process.files].map(([fd, open]) => [String(fd), descriptor(disk, process, open)])),
    limits: file(() => limits(process)),
    mounts: file(() => space.files.readFile('/proc/mounts')),
    net: procNet(disk, () => space.plug),
    status: file(() => status(process, viewer)),
    ...Object.fromEntries(
      UNEMULATED.map((name) => [name, file(() => `/proc/PID/${name} is not emulated by Swarmbox.\n`)]),
    ),
  });
}

/** Gives a /proc a folder for each process that is alive when it's read. */
export function showProcesses(
  disk: Disk,
  proc: Directory,
  viewer: Space,
  processes: ReadonlyMap<number, Subject>,
): void {
  const { entries } = proc;
  const get = (): Directory['entries'] => {
    for (const name of entries.keys()) if (Number(name) > 0 && !processes.has(Number(name))) entries.delete(name);
    for (const pid of processes.keys())
      if (!entries.has(String(pid)))
        entries.set(
          String(pid),
          live(disk, () => (processes.has(pid) ? entriesOf(disk, processes.get(pid)!, viewer) : [])),
        );
    return entries;
  };
  Object.defineProperty(proc, 'entries', { get });
}
