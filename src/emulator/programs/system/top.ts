import type { Process } from '../../host/index.ts';
import { memoryOf, memoryShares, processorShare } from '../../host/process/usage.ts';
import { day, hour, minute, second, type Co } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, oneOf, program, readOptions, type Options } from '../shared/options.ts';
import { uidOf } from '../shared/owners.ts';
import {
  busyboxLabel,
  commandLine,
  figures,
  parentIn,
  pidIn,
  processesSeenBy,
  shortName,
} from '../shared/processes.ts';

const MIB = 1_048_576;

/** The percentage of the host's processors that is in use. */
const busy = ({ host }: Process): number =>
  Math.min(100, [...host.root.processes.values()].reduce((sum, p) => sum + processorShare(p), 0) / host.cpus);

const busiestFirst = (self: Process): Process[] =>
  processesSeenBy(self).sort((a, b) => Math.floor(processorShare(b)) - Math.floor(processorShare(a)));

function uptime(self: Process): string {
  const up = self.clock.now - (self.host.root.processes.get(1)?.startedAt ?? self.clock.now);
  const [d, h, m] = [Math.floor(up / day), Math.floor(up / hour) % 24, Math.floor(up / minute) % 60];
  const days = d > 0 ? `${String(d)} day${d > 1 ? 's' : ''}, ` : '';
  return days + (h > 0 ? `${String(h)}:${String(m).padStart(2, '0')}` : `${String(m)} min`);
}

const ORDERS = {
  '%CPU': processorShare,
  '%MEM': memoryOf,
  RES: memoryOf,
  VIRT: memoryOf,
  'TIME+': (p: Process) => p.computed,
  PID: (p: Process) => p.hostPid,
};

function procps(self: Process, { has, values }: Pick<Options<'p' | 'u' | 'c' | 'o'>, 'has' | 'values'>): string[] {
  const pids = values('p').join(',').split(',');
  const all = busiestFirst(self).filter((p) => !has('p') || pids.includes(String(pidIn(p, self.space))));
  for (const field of values('o')) {
    const key =
      ORDERS[oneOf(field.replace(/^[+-]/, ''), Object.keys(ORDERS) as (keyof typeof ORDERS)[], 'sorting by ')];
    all.sort((a, b) => (key(b) - key(a)) * (field.startsWith('-') ? -1 : 1));
  }
  const of = (...states: string[]): string =>
    String(all.filter(({ state }) => states.includes(state)).length).padStart(3);
  const [used, cached] = memoryShares(self.host);
  const total = self.host.memory / MIB;
  const mib = (share: number): string => (total * share).toFixed(1).padStart(8);
  return [
    `top - ${strftime('%H:%M:%S', self.clock.now)} up ${uptime(self)},  1 user,  load average: 0.00, 0.00, 0.00`,
    `Tasks: ${String(all.length).padStart(3)} total, ${of('R')} running, ${of('S')} sleeping, ${of('T')} stopped, ${of('Z')} zombie`,
    `%Cpu(s):${busy(self).toFixed(1).padStart(5)} us,  0.0 sy,  0.0 ni,${(100 - busy(self)).toFixed(1).padStart(5)} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st `,
    `MiB Mem : ${mib(1)} total, ${mib(1 - used - cached)} free, ${mib(used)} used, ${mib(cached)} buff/cache     `,
    `MiB Swap:      0.0 total,      0.0 free,      0.0 used. ${mib(1 - used)} avail Mem `,
    '',
    '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
    ...all
      .filter((p) => values('u').every((user) => uidOf(self, user) === p.user.uid))
      .map((p) => {
        const name = has('c') ? commandLine(p) : shortName(p);
        const sizes = `${figures.virtual(p).padStart(7)} ${figures.resident(p).padStart(6)}    384`;
        const load = `${figures.cpu(p).padStart(5)} ${figures.memory(p).padStart(5)} ${figures.time(p).padStart(9)}`;
        return `${String(pidIn(p, self.space)).padStart(7)} ${p.user.name.slice(0, 8).padEnd(8)}  20   0 ${sizes} ${p.state} ${load} ${name}`;
      }),
  ];
}

function busybox(self: Process): string[] {
  const all = busiestFirst(self);
  const [used, cached] = memoryShares(self.host);
  const percent = (n: number): string => `${n.toFixed(0).padStart(3)}%`;
  const kib = (share: number): string => `${String(Math.floor((self.host.memory / 1024) * share))}K`;
  return [
    `Mem: ${kib(used + cached)} used, ${kib(1 - used - cached)} free, 1024K shrd, 20480K buff, ${kib(cached)} cached`,
    `CPU: ${percent(busy(self))} usr   0% sys   0% nic ${percent(100 - busy(self))} idle   0% io   0% irq   0% sirq`,
    `Load average: 0.00 0.00 0.00 1/${String(self.host.root.processes.size)} ${String(Math.max(...self.space.processes.keys()))}`,
    '  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND',
    ...all.map(
      (p) =>
        `${String(pidIn(p, self.space)).padStart(5)} ${String(parentIn(p, self.space)).padStart(5)} ${p.user.name.slice(0, 8).padEnd(8)} ${p.state} ${figures.virtual(p).padStart(8)} ${percent(4 * Number(figures.memory(p)))}   0 ${percent(processorShare(p) / self.host.cpus)} ${busyboxLabel(p)}${commandLine(p)}`,
    ),
  ];
}

/** Redraws the screen until a key ends the program. */
function* screen(self: Process, span: number, frame: () => string[]): Co<void> {
  const { terminal } = self.stdout;
  const keys = self.stdin.terminal;
  if (!terminal || !keys) return;
  let over = false;
  keys.mode = 'raw';
  const end = self.thread(
    (function* () {
      while (!over) over = /^$|[qQ\x03]/.test(yield* self.stdin.read());
    })(),
  );
  try {
    while (!over) {
      const lines = frame().slice(0, terminal.size.rows - 1);
      const head = lines.findIndex((line) => line.includes('PID'));
      const shown = lines.map((line, n) => {
        const text = line.slice(0, terminal.size.cols).padEnd(n === head ? terminal.size.cols : 0);
        return `${n === head ? `\x1b[7m${text}\x1b[0m` : text}\x1b[K`;
      });
      yield* self.print(`\x1b[H${shown.join('\r\n')}\x1b[J`);
      for (let slept = 0; slept < span && !over; slept += second / 10) yield* self.sleep(second / 10);
    }
  } finally {
    end();
    keys.mode = 'cooked';
    yield* self.print(`\x1b[${String(terminal.size.rows)};1H\n`);
  }
}

/** Prints the processes once (`-n 1`), repeatedly into a file (`-b`), or on a screen that is redrawn until `q`. */
export const main = program(function* (self) {
  // `top b` has the same effect as `top -b`.
  const args = self.argv.slice(1).map((word, n) => (n === 0 ? word.replace(/^(?=[a-z])/i, '-') : word));
  const options = yield* readOptions(
    self,
    'b|batch n|iterations= d|delay= p|pid= u|U= c|cmdline-toggle o|sort-override=',
    {
      args,
      notInBusybox: 'p u c o',
    },
  );
  const small = isBusybox(self);
  const frame = (): string[] => (small ? busybox(self) : procps(self, options));
  const span = Number(options.value('d') ?? (small ? 5 : 3)) * second;
  const times = Number(options.value('n') ?? Infinity);
  if (!options.has('b') && self.stdout.terminal && self.stdin.terminal && times > 1) {
    yield* self.print('\x1b[H\x1b[2J');
    yield* screen(self, span, frame);
    return 0;
  }
  if (!options.has('b') && !small && !self.stdin.terminal) throw new Failure('failed tty get');
  for (let n = 0; n < times; n++) {
    if (n > 0) yield* self.sleep(span);
    yield* self.print(`${n > 0 ? '\n' : ''}${frame().join('\n')}\n`);
  }
  return 0;
});
