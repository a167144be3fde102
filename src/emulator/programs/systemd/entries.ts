import type { Host, Process } from '../../host/index.ts';
import { KERNEL, priorities, type JournalEntry } from '../../host/systemd/journal.ts';
import { second, wait, type Co, type Micros } from '../../sim/index.ts';
import { strftime, type Zone } from '../../text/strftime.ts';
import { bootId, lines, machineId, timestamp } from './common.ts';

/* Journal entries as journalctl 252 prints them. */

export const fraction = (at: Micros): string => String(Math.floor(at % second)).padStart(6, '0');

/** `[   12.345678]`. */
export const monotonic = ({ uptime }: JournalEntry): string => `[${(uptime / second).toFixed(6).padStart(12)}]`;

export const timeFormats = {
  short: ({ at }, zone) => strftime('%b %d %T', at, zone),
  'short-precise': ({ at }, zone) => strftime(`%b %d %T.${fraction(at)}`, at, zone),
  'short-iso': ({ at }, zone) => strftime('%FT%T%z', at, zone),
  'short-iso-precise': ({ at }, zone) => strftime(`%FT%T.${fraction(at)}%z`, at, zone),
  'short-full': ({ at }, zone) => timestamp(at, zone),
  'short-monotonic': monotonic,
  'short-unix': ({ at }) => `${Math.floor(at / second)}.${fraction(at)}`,
  'with-unit': ({ at }, zone) => timestamp(at, zone),
} satisfies Record<string, (entry: JournalEntry, zone: Zone) => string>;

export const outputs = [
  ...(Object.keys(timeFormats) as (keyof typeof timeFormats)[]),
  'cat',
  'json',
  'json-pretty',
  'verbose',
  'export',
] as const;

export function fieldsOf(host: Host, entry: JournalEntry): Map<string, string> {
  const { sender, priority } = entry;
  const [isKernel, isSystemd] = [sender === KERNEL, sender.pid === 1];
  const fields = {
    __CURSOR: `s=${machineId(host)};i=${entry.serial.toString(16)}`,
    __REALTIME_TIMESTAMP: Math.floor(entry.at),
    __MONOTONIC_TIMESTAMP: Math.floor(entry.uptime),
    _BOOT_ID: bootId(host, entry.boot),
    _MACHINE_ID: machineId(host),
    _HOSTNAME: entry.hostname,
    PRIORITY: priorities.indexOf(priority),
    SYSLOG_IDENTIFIER: sender.tag,
    _TRANSPORT: isKernel
      ? 'kernel'
      : isSystemd || sender.fields
        ? 'journal'
        : sender.tag === 'dockerd'
          ? 'stdout'
          : 'syslog',
    _PID: sender.pid,
    _COMM: isKernel ? undefined : sender.tag,
    _SYSTEMD_UNIT: isSystemd ? 'init.scope' : sender.unit,
    UNIT: isSystemd ? sender.unit : undefined,
    ...sender.fields,
    MESSAGE: entry.message,
  };
  return new Map(
    Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  );
}

interface Style {
  readonly output: (typeof outputs)[number];
  /** The fields to show. Empty for all of them. */
  readonly only: readonly string[];
  readonly hostname: boolean;
  readonly catalog: boolean;
  readonly zone: Zone;
}

export function formatEntry(host: Host, entry: JournalEntry, { output, only, hostname, catalog, zone }: Style): string {
  const fields = (): [string, string][] =>
    [...fieldsOf(host, entry)].filter(([name]) => only.length === 0 || only.includes(name) || /^_(_|BOOT)/.test(name));
  const { at, sender, message } = entry;
  if (output === 'cat')
    return lines(only.length > 0 ? only.flatMap((name) => fieldsOf(host, entry).get(name) ?? []) : [message]);
  if (output === 'json') return `${JSON.stringify(Object.fromEntries(fields()))}\n`;
  if (output === 'json-pretty')
    return `{\n${fields()
      .map(([name, value]) => `\t"${name}" : ${JSON.stringify(value)}`)
      .join(',\n')}\n}\n`;
  if (output === 'export') return `${lines(fields().map((field) => field.join('=')))}\n`;
  const more = catalog ? explanation(entry) : '';
  if (output === 'verbose') {
    const [cursor, , , ...rest] = fields();
    return (
      lines([
        `${strftime(`%a %F %T.${fraction(at)} %Z`, at, zone)} [${cursor![1]}]`,
        ...rest.map((field) => `    ${field.join('=')}`),
      ]) + more
    );
  }
  const name = (output === 'with-unit' && fieldsOf(host, entry).get('_SYSTEMD_UNIT')) || sender.tag;
  const head = `${timeFormats[output](entry, zone)} ${hostname ? `${entry.hostname} ` : ''}${name}${sender.pid ? `[${sender.pid}]` : ''}: `;
  return `${head}${message.replaceAll('\n', `\n${' '.repeat(head.length)}`)}\n${more}`;
}

/** For `-x`: systemd's messages, each with the subject and first sentence of its catalog entry. `@` is the unit. */
const catalogEntries: readonly (readonly [message: RegExp, subject: string, text?: string])[] = [
  [/^Starting/, 'A start job for unit @ has begun execution'],
  [/^(Started|Listening)/, 'A start job for unit @ has finished successfully'],
  [/^Failed to start/, 'A start job for unit @ has failed', 'A start job for unit @ has finished with a failure'],
  [/^Stopping/, 'A stop job for unit @ has begun execution'],
  [/^(Stopped|Closed)/, 'A stop job for unit @ has finished'],
  [/^Reloading /, 'A reload job for unit @ has begun execution'],
  [/^Reloaded/, 'A reload job for unit @ has finished'],
  [/Deactivated/, 'Unit succeeded', "The unit @ has successfully entered the 'dead' state"],
  [/with result ('.*')/, 'Unit failed', "The unit @ has entered the 'failed' state with result $1"],
  [/Main process exited/, 'Unit process exited', 'An ExecStart= process belonging to unit @ has exited'],
  [
    /Scheduled restart/,
    'Automatic restarting of a unit has been scheduled',
    'Automatic restarting of the unit @ has been scheduled',
  ],
];

function explanation({ sender, message }: JournalEntry): string {
  const found = sender.pid === 1 && catalogEntries.find(([pattern]) => pattern.test(message));
  if (!found) return '';
  const [pattern, subject, text = subject] = found;
  const body = [
    `Subject: ${subject}`,
    'Defined-By: systemd',
    'Support: https://www.debian.org/support',
    '',
    `${text.replace('$1', pattern.exec(message)?.[1] ?? '')}.`,
  ];
  return lines(body.map((line) => `░░ ${line.replace('@', sender.unit ?? '')}`));
}

/** Prints what `format` makes of the entries after the one with a serial, as they arrive, until the process ends. */
export function* follow(self: Process, serial: number, format: (entries: JournalEntry[]) => string): Co<never> {
  const { journal } = self.host;
  for (let last = serial; ;) {
    const seen = last;
    const news = journal.entries.filter((entry) => entry.serial > seen);
    last = news.at(-1)?.serial ?? last;
    if (news.length > 0) yield* self.print(format(news));
    else
      yield* wait<void>((resume) => {
        const cancel = journal.written.subscribe(() => {
          cancel();
          resume.value();
        });
        return cancel;
      });
    // Lines come in bursts, which are printed together.
    yield* self.sleep(second / 20);
  }
}
