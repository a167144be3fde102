import { minute } from '../../../emulator/sim/index.ts';
import { anyOf, type Cause } from '../cause.ts';
import { originOf, type Entry } from '../entries.ts';
import type { Past } from '../past.ts';
import type { EventKind, Facts } from '../types.ts';

/* The roots of chains. */

const longestScript = 6;

/**
 * An event that an input brought about directly. A command gets an event of its own, whereas a fault, such as a power
 * cut, is that event.
 */
export function byInput(
  past: Past,
  entry: Entry,
  kind: EventKind,
  facts: Facts,
  details: Parameters<Past['event']>[3] = {},
): Cause {
  const origin = originOf(entry);
  const commands = origin ? commandOf(past.at(origin), origin, facts) : [];
  const input = origin?.kind === 'input' && commands.length === 0 ? origin.line.seq : undefined;
  return past.at(entry).event(kind, facts, commands, { ...details, input });
}

/** Of a long script, the lines that mention an event's service or host, if there are any. */
function excerptOf(script: string, { service, host }: Facts): string {
  const name = service ?? host;
  const lines = script.split(/(?<!\\)\n/);
  const related = lines.filter((line) => typeof name === 'string' && line.split(/[\s=]/).includes(name));
  return lines.length > longestScript && related.length > 0 ? related.join('\n') : script;
}

function commandOf(past: Past, origin: Entry<'input' | 'typed'>, facts: Facts = {}): Cause[] {
  if (origin.kind === 'typed')
    return [past.event('input.typed', { host: origin.host }, [], { quote: origin.text.trim(), input: origin.seq })];
  const { input, seq } = origin.line;
  return input.type === 'exec'
    ? [past.event('input.command', { host: input.host }, [], { quote: excerptOf(input.command, facts), input: seq })]
    : [];
}

const wordsOf = (text: string): string => ` ${text.replace(/:latest\b/g, '').replace(/[\s='";]+/g, ' ')} `;

/**
 * Adds the later commands that asked for the same change again, since each would have been enough. The API only gets whole
 * specs, so a repeat is recognized by its command line: one that wrote the same object, and has one of these phrases.
 */
export function withRepeats(past: Past, version: Entry<'version'>, change: Cause, phrases: readonly string[]): Cause {
  if (change.causes[0]?.event?.input === undefined) return change;
  const writers = new Set(past.all('version', version.about).flatMap((each) => originOf(each) ?? []));
  const repeats = [...writers]
    .flatMap((origin) => (origin.order > version.order ? commandOf(past.at(origin), origin) : []))
    .filter(({ event }) => phrases.some((phrase) => wordsOf(event!.quote!).includes(wordsOf(phrase))));
  return { ...change, causes: anyOf([...change.causes, ...repeats]) };
}

export const isWithin = (path: string, folder: string): boolean =>
  `${path}/`.startsWith(`${folder.replace(/\/$/, '')}/`);

/** The last change that an input made to one of a host's files. */
export function fileChange(past: Past, host: string, matters: (entry: Entry<'file'>) => boolean): Cause[] {
  const changes = past.all('file', host).filter(matters);
  const last = changes.at(-1);
  // A recursive change is named after its folder.
  const entry =
    last &&
    changes.find(
      ({ path, parent, change }) => parent === last.parent && change === last.change && isWithin(last.path, path),
    );
  return entry ? [byInput(past, entry, `host.${entry.change}`, { host, path: entry.path })] : [];
}

/** The last time that the lab skipped time since a moment, if it did. */
export function skipSince(past: Past, since: number): Cause[] {
  const skip = past.inputs('skip').at(-1);
  return skip && skip.at >= since
    ? [byInput(past, skip, 'input.skip', { minutes: Math.round(skip.line.input.span / minute) })]
    : [];
}
