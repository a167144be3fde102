import { signalNamed, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Exit, Failure, program, readOptions } from '../shared/options.ts';
import { uidOf } from '../shared/owners.ts';
import {
  commandLine,
  isCalled,
  namesOf,
  parentIn,
  pidIn,
  processesSeenBy,
  programName,
  shortName,
  withSignal,
} from '../shared/processes.ts';
import { posixRegex } from '../shared/regex.ts';

/** `pidof NAME…`: the IDs of running programs, the newest first. */
function* pidof(self: Process): Co<number> {
  const options = yield* readOptions(self, 's q o=');
  const names = options.operands.map((name) => name.split('/').pop()!);
  const found = processesSeenBy(self)
    .filter(
      (p) => !p.exit && names.some((name) => (isBusybox(self) ? isCalled(p, name, self) : programName(p) === name)),
    )
    .map((p) => pidIn(p, self.space))
    .filter(
      (pid) => !options.values('o').join(',').replace('%PPID', String(self.ppid)).split(',').includes(String(pid)),
    )
    .reverse();
  if (found.length === 0) return 1;
  if (!options.has('q')) yield* self.print(`${(options.has('s') ? found.slice(0, 1) : found).join(' ')}\n`);
  return 0;
}

/** Returns what sends a signal to a process. Signal 0 only tests that there is one. */
function sender(self: Process, name = 'TERM'): (p: Process) => void {
  const signal = signalNamed(name);
  if (!signal && name !== '0') throw new Failure(`${name}: unknown signal`, 2);
  return (p) => {
    if (signal && !p.exit) self.kill(pidIn(p, self.space), signal);
  };
}

const others = (self: Process): Process[] => processesSeenBy(self).filter((p) => p !== self && !p.exit);

function* killall(self: Process): Co<number> {
  // Names are always compared in full.
  const options = yield* readOptions(self, 's|signal= q|quiet', {
    args: withSignal(self.argv.slice(1)),
    inert: 'e|exact',
  });
  if (options.operands.length === 0) throw new Exit('Usage: killall [OPTION]... [--] NAME...\n');
  const send = sender(self, options.value('s'));
  let status = 0;
  for (const name of options.operands) {
    const found = others(self).filter((p) => isCalled(p, name, self));
    found.forEach(send);
    if (found.length > 0) continue;
    if (!options.has('q')) yield* self.printError(`${name}: no process found\n`);
    status = 1;
  }
  return status;
}

/** `killall`, `pkill`, `pgrep` and `pidof`: find processes by name. */
export const main = program(function* (self, name) {
  if (name === 'pidof') return yield* pidof(self);
  if (name === 'killall') return yield* killall(self);
  const { has, value, values, operands } = yield* readOptions(
    self,
    `f|full x|exact i|ignore-case n|newest o|oldest u|U|euid|uid= P|parent= l|list-name a|list-full c|count
    d|delimiter= e|echo signal=`,
    { args: withSignal(self.argv.slice(1)), status: 2 },
  );
  const [pattern] = operands;
  if (pattern === undefined && !has('u') && !has('P')) throw new Failure('no matching criteria specified', 2);
  const wanted = posixRegex(has('x') ? `^(${pattern})$` : (pattern ?? ''), true, has('i') ? 'i' : '');
  let found = others(self).filter(
    (p) =>
      (has('f') ? [commandLine(p)] : namesOf(p, self)).some((text) => wanted.test(text)) &&
      values('u').every((list) => list.split(',').some((user) => uidOf(self, user) === p.user.uid)) &&
      values('P').every((list) => list.split(',').includes(String(parentIn(p, self.space)))),
  );
  if (has('n') || has('o')) found = has('n') ? found.slice(-1) : found.slice(0, 1);
  const lines = found.map((p) => {
    const pid = pidIn(p, self.space);
    return name === 'pkill'
      ? `${shortName(p)} killed (pid ${pid})`
      : `${pid}${has('a') ? ` ${commandLine(p)}` : has('l') ? ` ${shortName(p)}` : ''}`;
  });
  if (name === 'pkill') found.forEach(sender(self, value('signal')));
  if (has('c')) yield* self.print(`${found.length}\n`);
  else if (found.length > 0 && (name === 'pgrep' || has('e'))) yield* self.print(`${lines.join(value('d') ?? '\n')}\n`);
  return Number(found.length === 0);
});
