import type { Process, Space } from '../../host/index.ts';
import { processorShare } from '../../host/process/usage.ts';
import { day, hour, minute, second } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Exit, oneOf, program, readOptions } from '../shared/options.ts';
import { uidOf } from '../shared/owners.ts';
import {
  busyboxLabel,
  commandLine,
  figures,
  isCalled,
  parentIn,
  pidIn,
  processesSeenBy,
  shortName,
} from '../shared/processes.ts';

const elapsed = (span: number): string => {
  const [d, h, m, s] = [
    Math.floor(span / day),
    Math.floor(span / hour) % 24,
    Math.floor(span / minute) % 60,
    Math.floor(span / second) % 60,
  ];
  const two = (n: number): string => String(n).padStart(2, '0');
  return `${d > 0 ? `${d}-` : ''}${d > 0 || h > 0 ? `${two(h)}:` : ''}${two(m)}:${two(s)}`;
};

interface Column {
  title: string;
  left?: boolean;
  width?: number;
  cell: (p: Process, space: Space) => string;
  /** What `--sort` compares, if not the cell. */
  order?: (p: Process) => number;
}

/** The host's name for a container's user, or only the ID if the host has no such user. */
const userName = (p: Process, space: Space): string =>
  p.space === space ? p.user.name : (space.users.find(({ uid }) => uid === p.user.uid)?.name ?? String(p.user.uid));

const pts = (p: Process): string => (p.terminal ? 'pts/0' : '?');

const started = (p: Process): string => strftime(p.clock.now - p.startedAt < day ? '%H:%M' : '%b%d', p.startedAt);

const age = (p: Process): number => p.clock.now - p.startedAt;

const columns: Readonly<Record<string, Column>> = {
  pid: { title: 'PID', width: 7, cell: (p, space) => String(pidIn(p, space)) },
  ppid: { title: 'PPID', width: 7, cell: (p, space) => String(parentIn(p, space)) },
  user: { title: 'USER', left: true, width: 8, cell: userName },
  uid: { title: 'UID', width: 5, cell: (p) => String(p.user.uid) },
  gid: { title: 'GID', width: 5, cell: (p) => String(p.user.gid) },
  comm: { title: 'COMMAND', left: true, width: 15, cell: shortName },
  cmd: { title: 'CMD', left: true, width: 27, cell: commandLine },
  args: { title: 'COMMAND', left: true, width: 27, cell: commandLine },
  stat: { title: 'STAT', left: true, width: 4, cell: (p) => p.state + (p.terminal?.foreground === p.pgid ? '+' : '') },
  state: { title: 'S', left: true, cell: (p) => p.state },
  tty: { title: 'TTY', left: true, width: 8, cell: pts },
  stime: { title: 'STIME', left: true, width: 5, cell: started, order: (p) => p.startedAt },
  lstart: { title: 'STARTED', width: 24, cell: (p) => strftime('%c', p.startedAt), order: (p) => p.startedAt },
  etime: { title: 'ELAPSED', width: 11, cell: (p) => elapsed(age(p)), order: age },
  etimes: { title: 'ELAPSED', width: 7, cell: (p) => String(Math.floor(age(p) / second)) },
  ni: { title: 'NI', width: 3, cell: () => '0' },
  time: { title: 'TIME', width: 8, cell: (p) => strftime('%T', p.computed), order: (p) => p.computed },
  bsdtime: { title: 'TIME', width: 6, cell: (p) => figures.time(p).slice(0, -3), order: (p) => p.computed },
  c: { title: 'C', width: 2, cell: (p) => String(Math.min(99, Math.floor(processorShare(p)))) },
  pcpu: { title: '%CPU', width: 4, cell: figures.cpu },
  pmem: { title: '%MEM', width: 4, cell: figures.memory },
  vsz: { title: 'VSZ', width: 6, cell: figures.virtual },
  rss: { title: 'RSS', width: 5, cell: figures.resident },
};

const synonyms: Readonly<Record<string, string>> = {
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  command: 'args',
  nice: 'ni',
  s: 'state',
  start_time: 'stime',
};

/** The other format specifiers in ps(1). */
const OTHER_COLUMNS = `ag_id ag_nice blocked bsdstart caught cgname cgroup cgroupns class cls cp cputime cputimes cuc cuu
  drs egid egroup eip esp euid euser exe f fgid fgroup flag flags fname fuid fuser group ignored ipcns label lsession luid
  lwp lxc machine maj_flt min_flt mntns netns nlwp numa nwchan oom oomadj ouid pending pgid pgrp pidns policy pri psr pss
  rbytes rchars rgid rgroup rops rssize rsz rtprio ruid ruser sched seat sess sgi_p sgid sgroup sid sig sigcatch sigignore
  sigmask size slice spid stackp start suid supgid supgrp suser svgid svuid sz tgid thcount tid timens times tname tpgid
  trs tt ucmd ucomm uname unit userns uss utsns uunit vsize wbytes wcbytes wchan wchars wops`;

const layouts = {
  plain: 'pid,tty,time,comm=CMD',
  full: 'user=UID,pid,ppid,c,stime,tty,time,cmd',
  bsd: 'pid,tty,stat,bsdtime,args',
  user: 'user,pid,pcpu,pmem,vsz,rss,tty,stat,stime=START,bsdtime,args',
  // BusyBox aligns its titles to the left.
  busybox: 'pid:5=PID  ,user,bsdtime:5=TIME ,args',
};

/** Reads `NAME[:WIDTH][=TITLE]`. */
function columnOf(text: string): Column {
  const [, name = '', width, title] = /^(.*?)(?::(\d+))?(?:=(.*))?$/.exec(text) ?? [];
  const column =
    columns[
      oneOf(synonyms[name] ?? name, Object.keys(columns), 'the column ', {
        others: OTHER_COLUMNS,
        invalid: new Exit(`error: unknown user-defined format specifier "${name}"\n`),
      })
    ]!;
  return { ...column, title: title ?? column.title, width: Number(width ?? (title === '' ? 0 : column.width) ?? 0) };
}

/** @param keys such as `user` and `-rss`, the most important first */
function sort(processes: Process[], space: Space, keys: readonly string[]): void {
  for (const key of keys.toReversed()) {
    const { cell, order, left } = columnOf(key.replace(/^[-+]/, ''));
    const rank = (p: Process): number | string => order?.(p) ?? (left ? cell(p, space) : Number(cell(p, space)));
    processes.sort((a, b) => (key.startsWith('-') ? -1 : 1) * (rank(a) < rank(b) ? -1 : Number(rank(a) > rank(b))));
  }
}

/** Puts each process after its parent, with the lines that are drawn before its command. */
function forest(processes: readonly Process[], space: Space): (readonly [Process, string])[] {
  const isChild = (p: Process, parent: Process): boolean =>
    parentIn(p, space) > 1 && parentIn(p, space) === pidIn(parent, space);
  const descendants = (parent: Process, lead: string): (readonly [Process, string])[] =>
    processes
      .filter((p) => isChild(p, parent))
      .flatMap((p, i, { length }) => [
        [p, `${lead} \\_ `] as const,
        ...descendants(p, lead + (i < length - 1 ? ' |  ' : '    ')),
      ]);
  return processes
    .filter((p) => !processes.some((parent) => isChild(p, parent)))
    .flatMap((p) => [[p, ''] as const, ...descendants(p, '')]);
}

function line(layout: readonly Column[], textOf: (column: Column) => string): string {
  const cells = layout.map((column, i) => {
    const [text, { left, width = 0 }] = [textOf(column), column];
    if (!left) return text.padStart(width);
    return i === layout.length - 1
      ? text
      : text.padEnd(width).slice(0, column.cell === commandLine && width > 0 ? width : undefined);
  });
  return `${cells.join(' ')}\n`;
}

/** Lists processes. Options without a dash are BSD's, and mean something else. Lines are never cut, as with `w`. */
export const main = program(function* (self) {
  const { space } = self;
  const unix = yield* readOptions(
    self,
    'e|A a p|pid= q|quick-pid= ppid= C= u|U|user= f o|format= sort= forest no-headers|no-heading',
    {
      args: self.argv.slice(1).map((word) => word.replace(/^-(?=[auwf]*x)/, '')),
      inert: 'w',
    },
  );
  const bsd = yield* readOptions(self, 'a x u f h o= k= p=', {
    args: unix.operands.map((word, i) =>
      /^\d/.test(word) || /^[a-z]*[okp]$/.test(unix.operands[i - 1] ?? '') ? word : `-${word}`,
    ),
    command: 'BSD ps',
    inert: 'w',
  });
  const items = (...lists: (readonly string[])[]): string[] =>
    lists.flat().flatMap((list) => list.trim().split(/[,\s]+/));
  const pids = items(unix.values('p'), unix.values('q'), bsd.values('p'), bsd.operands).map(Number);
  const isNamed = (p: Process): boolean =>
    pids.includes(pidIn(p, space)) ||
    items(unix.values('ppid')).includes(String(parentIn(p, space))) ||
    items(unix.values('C')).some((name) => isCalled(p, name, self)) ||
    items(unix.values('u')).some((user) => uidOf(self, user) === p.user.uid);
  const [busybox, isBsd, anyUser] = [isBusybox(self), unix.operands.length > 0, bsd.has('a') || unix.has('a')];
  const isShown = (p: Process): boolean => {
    if (!unix.has('q') && (unix.has('e') || (anyUser && bsd.has('x')))) return true;
    if (pids.length > 0 || unix.last('ppid', 'C', 'u')) return isNamed(p);
    if (busybox) return true;
    if (!anyUser && p.user.uid !== self.user.uid) return false;
    return isBsd || anyUser ? bsd.has('x') || p.terminal !== undefined : p.terminal === self.terminal;
  };
  const processes = processesSeenBy(self).filter(isShown);
  sort(processes, space, items(unix.values('sort'), bsd.values('k')));

  const asked = items(unix.values('o'), bsd.values('o'));
  const usual = layouts[busybox ? 'busybox' : bsd.has('u') ? 'user' : unix.has('f') ? 'full' : isBsd ? 'bsd' : 'plain'];
  const layout = (asked.length > 0 ? asked : usual.split(',')).map(columnOf);
  const rows = unix.has('forest') || bsd.has('f') ? forest(processes, space) : processes.map((p) => [p, ''] as const);
  const hasHead = !unix.has('no-headers') && !bsd.has('h') && layout.some(({ title }) => title !== '');
  const lines = rows.map(([p, lead]) =>
    line(
      layout,
      ({ cell }) =>
        (cell === commandLine || cell === shortName ? lead : '') +
        (busybox && cell === commandLine ? busyboxLabel(p) : '') +
        cell(p, space),
    ),
  );
  yield* self.print((hasHead ? line(layout, ({ title }) => title) : '') + lines.join(''));
  return Number(rows.length === 0);
});
