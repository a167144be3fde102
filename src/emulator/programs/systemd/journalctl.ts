import type { Host, Process } from '../../host/index.ts';
import { KERNEL, priorities, type Boot, type JournalEntry } from '../../host/systemd/journal.ts';
import type { Co } from '../../sim/index.ts';
import { wholePattern } from '../../text/pattern.ts';
import { TypedRegExp } from '../../text/regex.ts';
import { UTC, type Zone } from '../../text/strftime.ts';
import { NotEmulated, oneOf, program, readOptions, type Declared, type Options } from '../shared/options.ts';
import { zoneOf } from '../shared/time-zone.ts';
import { bootId, failure, lines, readPeriod, timestamp, unitId } from './common.ts';
import { fieldsOf, follow, formatEntry, outputs, timeFormats } from './entries.ts';

const OPTIONS = `u|unit= t|identifier= p|priority= g|grep= case-sensitive=? k|dmesg b|boot=? S|since= U|until=
  n|lines=? no-tail e|pager-end r|reverse f|follow o|output= output-fields= x|catalog no-hostname q|quiet
  list-boots disk-usage F|field= N|fields utc`;
type Given = Options<Declared<typeof OPTIONS>>;
type Filter = (entry: JournalEntry) => boolean;

/** `-n` and `-b` take the next word as their value only if it looks like one. */
function attachValues(words: readonly string[]): string[] {
  const args: string[] = [];
  for (const word of words) {
    const option = args.at(-1) ?? '';
    if (/^(-[aefklmqrx]*[nb]|--lines|--boot)$/.test(option) && /^([-+]?\d+|all|[\da-f]{32})$/.test(word))
      args[args.length - 1] = `${option}${option.startsWith('--') ? '=' : ''}${word}`;
    else args.push(word);
  }
  return args;
}

function priorityFilter(text: string): Filter {
  const [from = -1, to = 0] = text
    .split('..')
    .map((word) => priorities.findIndex((name, n) => word === name || word === String(n)));
  if (from < 0 || to < 0)
    throw failure(`${text.includes('..') ? 'Failed to parse log level range' : 'Unknown log level'} ${text}`);
  const wanted = priorities.slice(Math.min(from, to), Math.max(from, to) + 1);
  return ({ priority }) => wanted.includes(priority);
}

/** A pattern without capitals matches in any case. */
function patternFilter(pattern: string, sensitive: string | undefined): Filter {
  const source = pattern.replace(/^\(\?i\)/, '');
  const anyCase =
    source !== pattern || (sensitive === undefined ? !/[A-Z]/.test(pattern) : /^(0|no?|f|false|off)$/.test(sensitive));
  if (/\[:\w+:\]|\\[AZzKQhRpP]|\(\?[a-zP>#]/.test(source)) throw new NotEmulated(`the PCRE syntax in "${pattern}"`);
  try {
    const regex = new TypedRegExp(source, anyCase ? 'i' : '');
    return ({ message }) => regex.test(message);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw failure(`Bad pattern "${pattern}": syntax error`);
  }
}

function findBoot(host: Host, text: string): Boot {
  const { boots } = host.journal;
  if (!/^([-+]?\d+|[\da-f]{32})?$/.test(text)) throw failure(`Failed to parse boot descriptor '${text}'`);
  const boot = text.length === 32 ? boots.find((each) => bootId(host, each) === text) : boots.at(Number(text) - 1);
  if (!boot) throw failure(`Data from the specified boot (${text}) is not available: No such boot ID in journal`);
  return boot;
}

/** Fields that real entries have, but ours don't. */
function checkField(name: string): string {
  if (
    /^(_[UG]ID|_EXE|_CMDLINE|MESSAGE_ID|SYSLOG_(FACILITY|PID)|(CODE|JOB)_.*|.*(INVOCATION_ID|CGROUP|SLICE))$/.test(name)
  )
    throw new NotEmulated(`the field ${name}`);
  return name;
}

/** `FIELD=VALUE…`: values of the same field are alternatives, and so are groups that `+` separates. */
function matchFilter({ host, disk }: Process, words: readonly string[]): Filter {
  const groups = [new Map<string, string[]>()];
  for (const word of words) {
    if (word === '+') {
      groups.unshift(new Map());
      continue;
    }
    if (word.startsWith('/') && !disk.exists(word))
      throw failure("Couldn't canonicalize path: No such file or directory");
    const [, name, value = ''] = /^([A-Z\d_]+)=(.*)$/s.exec(word.replace(/^\/(.*\/)?/, '_COMM=')) ?? [];
    if (name === undefined) throw failure(`Failed to add match '${word}': Invalid argument`);
    groups[0]!.set(checkField(name), [...(groups[0]!.get(name) ?? []), value]);
  }
  if (groups.some(({ size }) => size === 0)) throw failure('"+" can only be used between terms');
  return (entry) => {
    const fields = fieldsOf(host, entry);
    return groups.some((group) =>
      [...group].every(([name, values]) => values.some((value) => value === fields.get(name))),
    );
  };
}

function filterOf(self: Process, options: Given, { offset }: Zone): Filter {
  const times = [options.value('S'), options.value('U')];
  // Unlike dmesg and last, journalctl 252 doesn't accept the T of ISO 8601.
  const iso = times.find((text) => /\dT\d/.test(text ?? ''));
  if (iso) throw failure(`Failed to parse timestamp: ${iso}`);
  const [since, until] = readPeriod(
    times,
    self.clock.now,
    (text) => failure(`Failed to parse timestamp: ${text}`),
    offset,
  );
  if (since > until) throw failure('--since= must be before --until=.');
  const filters: Filter[] = [({ at }) => since <= at && at <= until];
  const units = options.values('u').map((word) => wholePattern(unitId(word)));
  if (units.length > 0)
    filters.push(({ sender: { unit } }) => unit !== undefined && units.some((each) => each.test(unit)));
  if (options.has('t')) filters.push(({ sender }) => options.values('t').includes(sender.tag));
  if (options.has('k')) filters.push(({ sender }) => sender === KERNEL);
  if (options.last('b', 'k', 'e') && options.value('b') !== 'all') {
    const wanted = findBoot(self.host, options.value('b') ?? '');
    filters.push(({ boot }) => boot === wanted);
  }
  if (options.has('p')) filters.push(priorityFilter(options.value('p')!));
  if (options.has('g')) filters.push(patternFilter(options.value('g')!, options.value('case-sensitive')));
  if (options.operands.length > 0) filters.push(matchFilter(self, options.operands));
  return (entry) => filters.every((filter) => filter(entry));
}

function lineLimit(options: Given): number {
  const text = options.value('n');
  if (text === 'all' || options.has('no-tail')) return Infinity;
  if (text === undefined) return options.has('e') ? 1000 : options.has('f') && !options.has('S') ? 10 : Infinity;
  if (!/^(\+?\d+)?$/.test(text)) throw failure(`Failed to parse lines '${text}'`);
  return Number(text || 10);
}

/** The answer to an option that asks about the journal as a whole. */
function summary(host: Host, options: Given, zone: Zone): string[] | undefined {
  const { boots, entries } = host.journal;
  // A journal file grows in steps of 8 MiB, and ours never fills the first.
  if (options.has('disk-usage')) return ['Archived and active journals take up 8.0M in the file system.'];
  if (options.has('N')) return [...new Set(entries.flatMap((entry) => [...fieldsOf(host, entry).keys()].slice(3)))];
  if (options.has('F'))
    return [...new Set(entries.flatMap((entry) => fieldsOf(host, entry).get(checkField(options.value('F')!)) ?? []))];
  if (!options.has('list-boots')) return undefined;
  if (options.value('o')?.startsWith('json')) throw new NotEmulated('--list-boots as JSON');
  const rows = boots.map((boot, index) => {
    const last = entries.findLast((entry) => entry.boot === boot) ?? boot;
    return `${String(index + 1 - boots.length).padStart(3)} ${bootId(host, boot)} ${timestamp(boot.at, zone)} ${timestamp(last.at, zone)}`;
  });
  if (options.has('r')) rows.reverse();
  return options.has('q') ? rows : [`IDX ${'BOOT ID'.padEnd(32)} ${'FIRST ENTRY'.padEnd(27)} LAST ENTRY`, ...rows];
}

/** Prints the host's journal, like journalctl of systemd 252 (recording 131). */
export function* journalctl(self: Process, args: readonly string[]): Co<number> {
  const { host } = self;
  const options = yield* readOptions(self, OPTIONS, {
    args: attachValues(args),
    // There's no pager, lines are never shortened, and a host has only one journal.
    inert: 'no-pager l|full a|all system m|merge',
  });
  const word = options.value('o') ?? 'short';
  const output = oneOf(word, outputs, '--output=', {
    others: 'short-delta json-sse json-seq help',
    invalid: failure(`Unknown output format '${word}'.`),
  });
  if (options.has('r') && options.has('f')) throw failure('Please specify either --reverse= or --follow=, not both.');
  const local = yield* zoneOf(self);
  const zone = options.has('utc') ? UTC : local;
  const answer = summary(host, options, zone);
  if (answer) {
    yield* self.print(lines(answer));
    return 0;
  }
  const only = options.values('output-fields').flatMap((list) => list.split(',').map(checkField));
  const style = { output, only, zone, hostname: !options.has('no-hostname'), catalog: options.has('x') };
  const isQuiet = options.has('q') || !(output in timeFormats || output === 'verbose');
  const format = (entries: readonly JournalEntry[]): string =>
    entries
      .map((entry, n) => {
        const isNewBoot = !isQuiet && n > 0 && entries[n - 1]!.boot !== entry.boot;
        return (isNewBoot ? `-- Boot ${bootId(host, entry.boot)} --\n` : '') + formatEntry(host, entry, style);
      })
      .join('');

  const [filter, limit, { entries }] = [filterOf(self, options, local), lineLimit(options), host.journal];
  const found = entries.filter(filter);
  // A search for a limited number of lines runs backwards. Otherwise, --since makes them count from there.
  const reverses = options.has('r') || (options.has('g') && limit < Infinity && !options.has('f'));
  if (reverses) found.reverse();
  const shown = reverses || options.has('S') ? found.slice(0, limit) : found.slice(Math.max(0, found.length - limit));
  yield* self.print(format(shown) || (isQuiet || options.has('f') ? '' : '-- No entries --\n'));
  if (options.has('f')) yield* follow(self, entries.at(-1)?.serial ?? 0, (news) => format(news.filter(filter)));
  return options.has('g') && shown.length === 0 ? 1 : 0;
}

export const main = program((self) => journalctl(self, self.argv.slice(1)));
