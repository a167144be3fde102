import { Errno } from '../../host/index.ts';
import { limitOf, limitText, resources } from '../../host/process/limits.ts';
import { runIn } from '../network/nsenter.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

const descriptions = new Map([
  ['as', 'address space limit'],
  ['core', 'max core file size'],
  ['cpu', 'CPU time'],
  ['data', 'max data size'],
  ['fsize', 'max file size'],
  ['locks', 'max number of file locks held'],
  ['memlock', 'max locked-in-memory address space'],
  ['msgqueue', 'max bytes in POSIX mqueues'],
  ['nice', 'max nice prio allowed to raise'],
  ['nofile', 'max number of open files'],
  ['nproc', 'max number of processes'],
  ['rss', 'max resident set size'],
  ['rtprio', 'max real-time priority'],
  ['rttime', 'timeout for real-time tasks'],
  ['sigpending', 'max number of pending signals'],
  ['stack', 'max stack size'],
] as const);
const names = [...descriptions.keys()];
const COLUMNS = ['RESOURCE', 'DESCRIPTION', 'SOFT', 'HARD', 'UNITS'];

const exceeds = (amount: number, limit: number): boolean => limit >= 0 && (amount < 0 || amount > limit);

/** Prints or changes a process's limits, or runs a command with other ones (recording 159). */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    `p|pid= o|output= noheadings as|v=? core|c=? cpu|t=? data|d=? fsize|f=? locks|x=? memlock|l=? msgqueue|q=? nice|e=?
    nofile|n=? nproc|u=? rss|m=? rtprio|r=? rttime|y=? sigpending|i=? stack|s=?`,
    { stop: true },
  );
  const pid = options.value('p') ?? '0';
  if (!/^\d+$/.test(pid)) throw new Failure(`invalid PID argument: '${pid}'`);
  if (options.has('p') && options.operands.length > 0)
    throw new Failure('options --pid and COMMAND are mutually exclusive');
  const columns = (options.value('o')?.split(',') ?? COLUMNS).map((name) => {
    if (!COLUMNS.includes(name.toUpperCase())) throw new Failure(`unknown column: ${name}`);
    return COLUMNS.indexOf(name.toUpperCase());
  });
  const process = self.space.processes.get(Number(pid) || self.pid);
  const given = names.filter(options.has).sort((a, b) => (options.last(a, b) === a ? 1 : -1));
  const rows = [COLUMNS];
  for (const name of given.length > 0 ? given : names) {
    const [title, value] = [name.toUpperCase(), options.value(name)];
    const failure = (code: 'ESRCH' | 'EPERM'): Failure =>
      new Failure(`failed to ${value ? 'set' : 'get'} the ${title} resource limit: ${new Errno(code).message}`);
    if (!process || ![0, process.user.uid].includes(self.user.uid)) throw failure(process ? 'EPERM' : 'ESRCH');
    const old = limitOf(process, name);
    if (!value) {
      rows.push([
        title,
        descriptions.get(name)!,
        ...old.map(limitText),
        resources[name]![1].replace('us', 'microsecs'),
      ]);
      continue;
    }
    const [, low, high = low] = /^=?(\d*|-1|unlimited)(?::(\d*|-1|unlimited))?$/.exec(value) ?? [];
    if (low === undefined) throw new Failure(`failed to parse ${title} limit`);
    const [soft = old[0], hard = old[1]] = [low, high].map((word) =>
      word ? Number(word.replace('unlimited', '-1')) : undefined,
    );
    if (exceeds(soft, hard)) throw new Failure(`the soft limit ${title} cannot exceed the hard limit`);
    if (self.user.uid !== 0 && exceeds(hard, old[1])) throw failure('EPERM');
    process.limits = { ...process.limits, [name]: [soft, hard] };
  }
  for (const row of rows.slice(rows.length === 1 || options.has('noheadings') ? 1 : 0)) {
    const cells = columns.map((n) =>
      row[n]![n === 2 || n === 3 ? 'padStart' : 'padEnd'](Math.max(...rows.map((each) => each[n]!.length))),
    );
    yield* self.print(`${cells.join(' ').trimEnd()}\n`);
  }
  return options.operands.length > 0 ? yield* runIn(self, self.space, options.operands) : 0;
});
