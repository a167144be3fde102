import { parseRfc3339, second, type Micros } from '../sim/index.ts';

/*
 * The times that `--since`, `--until` and the filter `until` take. Docker guesses a layout from the text's punctuation,
 * and reports where Go's parser leaves that layout (recording 172).
 */

const units: Readonly<Record<string, Micros>> = { ns: 1e-3, us: 1, µs: 1, ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 };
const span = /(\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h)/g;

/**
 * Reads a span before `now` such as `10m`, a date with an optional time and zone, or seconds since the epoch.
 * @throws Error with Docker's message
 */
export function parseTimestamp(text: string, now: Micros): Micros {
  if (/^[+-]?$/.test(text.replace(span, '')) && /\d/.test(text)) {
    const length = [...text.matchAll(span)].reduce((sum, [, count, unit]) => sum + Number(count) * units[unit!]!, 0);
    return now - Math.trunc(text.startsWith('-') ? -length : length);
  }
  const [, seconds, fraction = ''] = /^(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (seconds !== undefined) return Number(seconds) * second + Number(fraction.padEnd(6, '0').slice(0, 6));
  if (!text.includes('-')) throw new Error(`failed to parse value as time or duration: ${JSON.stringify(text)}`);
  return parseDate(text);
}

/** A part of a layout: how Go writes it, what it matches, and for a number its name and highest value. */
type Element = readonly [layout: string, pattern: RegExp, name?: string, highest?: number];

const date: readonly Element[] = [
  ['2006', /^\d{4}/, 'year'],
  ['-', /^-/],
  ['01', /^\d\d/, 'month', 12],
  ['-', /^-/],
  ['02', /^\d\d/, 'day'],
];
const time: readonly Element[] = [
  ['T', /^T/],
  ['15', /^\d\d?/, 'hour', 23],
  [':', /^:/],
  ['04', /^\d\d/, 'minute', 59],
  [':', /^:/],
  ['05', /^\d\d/, 'second', 59],
  ['.999999999', /^(\.\d+)?/, 'fraction'],
];
const zone: Element = ['Z07:00', /^(Z|[+-]\d\d:\d\d)/, 'zone'];

function layoutOf(text: string): Element[] {
  const count = (character: string): number => text.split(character).length - 1;
  const hasZone = /[zZ+]/.test(text) || count('-') === 3;
  // An offset is expected to have one of the colons.
  const colons = Math.max(0, count(':') - Number(hasZone && !/z/i.test(text)));
  const length = text.includes('.') ? time.length : text.includes('T') ? 2 + 2 * Math.min(colons, 2) : 0;
  return [...date, ...time.slice(0, length), ...(hasZone ? [zone] : [])];
}

function parseDate(text: string): Micros {
  const fail = (reason: string): never => {
    throw new Error(`parsing time ${JSON.stringify(text)}${reason}`);
  };
  const layout = layoutOf(text);
  const found: Record<string, string> = {};
  let rest = text;
  for (const [part, pattern, name = '', highest = Infinity] of layout) {
    const whole = layout.map(([each]) => each).join('');
    const value = pattern.exec(rest)?.[0] ?? fail(` as "${whole}": cannot parse ${JSON.stringify(rest)} as "${part}"`);
    if (Number(value) > highest || (name === 'month' && value === '00')) fail(`: ${name} out of range`);
    found[name] = value;
    rest = rest.slice(value.length);
  }
  if (rest !== '') fail(`: extra text: ${JSON.stringify(rest)}`);
  const { year, month, day, hour = '0', minute = '00', second: seconds = '00', fraction = '', zone = 'Z' } = found;
  const full = `${year}-${month}-${day}T${hour.padStart(2, '0')}:${minute}:${seconds}${fraction}${zone}`;
  return parseRfc3339(full) ?? fail(': day out of range');
}
