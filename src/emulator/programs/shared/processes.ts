import { signalNamed, type Process, type Space } from '../../host/index.ts';
import { commandName, memoryOf, processorShare } from '../../host/process/usage.ts';
import { isBusybox } from './busybox.ts';

/** The ID of a process in a container or on a host, which number it differently. */
export const pidIn = (p: Process, space: Space): number => (space.base === p.space.base ? p.pid : p.hostPid);

/** The ID of its parent there. The parent of a container's first process belongs to the host. */
export function parentIn(p: Process, space: Space): number {
  if (space.base === p.space.base) return p.ppid;
  return p.space.processes.get(p.ppid)?.hostPid ?? 1;
}

export const commandLine = (p: Process): string => p.argv.join(' ');

/**
 * The program that a process runs. A server may set a longer title in its first argument: `nginx: master process nginx`.
 */
export const programName = (p: Process): string =>
  (p.argv[0] ?? '').replace(/^-/, '').replace(/: .*/s, '').split('/').pop() ?? '';

/** The name that `ps` shows. A script has its own name rather than its interpreter's (recordings 167 and 168). */
export const shortName = (p: Process): string => (p.argv.script ? commandName(p) : programName(p));

/** The names that `self` can find a process by. BusyBox also finds a script by its interpreter. */
export const namesOf = (p: Process, self: Process): string[] => [
  shortName(p),
  ...(isBusybox(self) ? [programName(p)] : []),
];

/** Whether a process has this name, which the kernel may have truncated. */
export const isCalled = (p: Process, name: string, self: Process): boolean =>
  namesOf(p, self).includes(name) || p.argv.script?.split('/').pop() === name;

/** BusyBox puts a script's name in front of its command line. */
export const busyboxLabel = (p: Process): string => (p.argv.script ? `{${shortName(p)}} ` : '');

/** All processes that a process can see, by ID. */
export const processesSeenBy = ({ space }: Process): Process[] =>
  [...space.processes].sort(([a], [b]) => a - b).map(([, process]) => process);

/** Replaces an option such as `-9` or `-HUP` by `--signal`. */
export function withSignal(args: readonly string[]): string[] {
  const at = args.findIndex(
    (word) =>
      word === '--' ||
      word === '-s' ||
      /^-(\d+|[A-Z]{3,}\d?)$/.test(word) ||
      (word.startsWith('-') && signalNamed(word.slice(1))),
  );
  return args.map((word, i) => (i === at && !/^-[-s]$/.test(word) ? `--signal=${word.slice(1)}` : word));
}

/** The figures that `ps` and `top` show for a process. Sizes are in KiB. */
export const figures = {
  cpu: (p: Process): string => processorShare(p).toFixed(1),
  memory: (p: Process): string => ((100 * memoryOf(p)) / p.host.memory).toFixed(1),
  resident: (p: Process): string => String(Math.round(memoryOf(p) / 1024)),
  virtual: (p: Process): string => String(Math.round((4 * memoryOf(p)) / 1024)),
  /** `1:02.50`. */
  time: ({ computed }: Process): string =>
    `${Math.floor(computed / 60e6)}:${((computed / 1e6) % 60).toFixed(2).padStart(5, '0')}`,
};
