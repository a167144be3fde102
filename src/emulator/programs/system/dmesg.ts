import { KERNEL, priorities, type JournalEntry } from '../../host/systemd/journal.ts';
import { minute, second } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { Failure, oneOf, program, readOptions } from '../shared/options.ts';
import { lines, readPeriod } from '../systemd/common.ts';
import { follow, fraction, monotonic } from '../systemd/entries.ts';

const levels = priorities.map((name) => name.replace('warning', 'warn'));

const stamps = {
  raw: (entry) => `${monotonic(entry)} `,
  notime: () => '',
  ctime: ({ at }) => strftime('[%a %b %e %T %Y] ', at),
  iso: ({ at }) => strftime(`%FT%T,${fraction(at)}+00:00 `, at),
  reltime: ({ at }, before) =>
    before && Math.floor(before.at / minute) === Math.floor(at / minute)
      ? `[${`+${((at - before.at) / second).toFixed(6)}`.padStart(11)}] `
      : strftime('[%b%e %H:%M] ', at),
} satisfies Record<string, (entry: JournalEntry, before?: JournalEntry) => string>;

/** Prints the kernel's messages since the boot, as dmesg(1) of util-linux 2.38 describes. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    `T|ctime t|notime e|reltime H|human time-format= x|decode r|raw l|level= since= until=
    w|follow W|follow-new c|read-clear C|clear`,
    // There's no pager, and only the kernel writes to its buffer.
    { inert: 'P|nopager k|kernel' },
  );
  if (self.user.uid !== 0) throw new Failure('read kernel buffer failed: Operation not permitted');
  const { journal } = self.host;
  const wanted = options
    .values('l')
    .flatMap((list) => list.split(','))
    .map((word) => {
      const level = priorities.find((_, n) => word === levels[n] || word === String(n));
      if (!level) throw new Failure(`unknown level '${word}'`);
      return level;
    });
  const [since, until] = readPeriod([options.value('since'), options.value('until')], self.clock.now);
  const word = options.value('time-format') ?? '';
  const chosen = options.last('T', 't', 'e', 'H', 'time-format');
  const style =
    chosen === 'time-format'
      ? oneOf(word, ['ctime', 'notime', 'reltime', 'iso'], '--time-format=', {
          others: 'delta',
          invalid: new Failure(`unknown time format: ${word}`),
        })
      : chosen && ({ T: 'ctime', t: 'notime', e: 'reltime', H: 'reltime' } as const)[chosen];
  const format = (entries: readonly JournalEntry[]): string =>
    lines(
      entries
        .filter(({ sender, boot, serial }) => sender === KERNEL && boot === journal.boot && serial > journal.cleared)
        .filter(({ at, priority }) => since <= at && at <= until && (wanted.length === 0 || wanted.includes(priority)))
        .map((entry, n, all) => {
          const level = priorities.indexOf(entry.priority);
          const prefix = options.has('r')
            ? `<${level}>`
            : options.has('x')
              ? `kern  :${levels[level]!.padEnd(6)}: `
              : '';
          return prefix + stamps[style ?? 'raw'](entry, all[n - 1]) + entry.message;
        }),
    );
  const { entries } = journal;
  const last = entries.at(-1)?.serial ?? 0;
  if (!options.last('C', 'W')) yield* self.print(format(entries));
  if (options.last('c', 'C')) journal.cleared = last;
  return options.last('w', 'W') ? yield* follow(self, last, format) : 0;
});
