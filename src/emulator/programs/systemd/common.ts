import type { Host } from '../../host/index.ts';
import type { Boot } from '../../host/systemd/journal.ts';
import { parseSpan } from '../../host/systemd/unit-file.ts';
import { Chance, day, parseRfc3339, rfc3339, second, type Micros } from '../../sim/index.ts';
import { strftime, type Zone } from '../../text/strftime.ts';
import { Exit, Failure } from '../shared/options.ts';

/** systemd's tools print their errors without their own name. */
export const failure = (message: string, status = 1): Exit => new Exit(`${message}\n`, status);

export const lines = (list: readonly string[]): string => list.map((line) => `${line}\n`).join('');

export const timestamp = (at: Micros, zone?: Zone): string => strftime('%a %F %T %Z', at, zone);

export const isPattern = (word: string): boolean => /[*?[]/.test(word);

export const UNIT_TYPES = 'service socket target timer mount automount swap device path slice scope'.split(' ');

/** Adds `.service` to a name without a type. */
export const unitId = (word: string): string =>
  isPattern(word) || UNIT_TYPES.some((type) => word.endsWith(`.${type}`)) ? word : `${word}.service`;

export const machineId = ({ root: { files } }: Host): string =>
  files.exists('/etc/machine-id') ? files.readFile('/etc/machine-id').trim() : '';

export const bootId = ({ name }: Host, { at }: Boot): string => new Chance(name).hex('boot', String(at), 32);

/** Reads a timestamp of systemd.time(7): `2026-01-02 03:04`, `03:04`, `yesterday`, `-1h`, `5 min ago`, `@SECONDS`. */
export function parseTime(text: string, now: Micros): Micros | undefined {
  if (text === 'now') return now;
  const named = ['yesterday', 'today', 'tomorrow'].indexOf(text);
  if (named >= 0) return now - (now % day) + (named - 1) * day;
  if (/^@\d+(\.\d+)?$/.test(text)) return Math.round(Number(text.slice(1)) * second);
  const relative = /^[-+]| (ago|left)$/;
  if (relative.test(text)) {
    const span = parseSpan(text.replace(relative, ''));
    return span === undefined ? undefined : now + (/^-|ago$/.test(text) ? -span : span);
  }
  const [, date, hours, minutes = '00', seconds = ':00'] =
    /^(?:[A-Z][a-z]+ )?(\d{4}-\d\d-\d\d)?(?:[ T]?(\d\d?):(\d\d)(:\d\d(?:\.\d+)?)?)?(?: UTC)?$/.exec(text) ?? [];
  if (date === undefined && hours === undefined) return undefined;
  return parseRfc3339(`${date ?? rfc3339(now).slice(0, 10)}T${(hours ?? '').padStart(2, '0')}:${minutes}${seconds}Z`);
}

/** Reads the values of `--since` and `--until`. An end that isn't given is infinitely far away. */
export function readPeriod(
  texts: readonly (string | undefined)[],
  now: Micros,
  invalid = (text: string): Error => new Failure(`invalid time value "${text}"`),
  localOffset = 0,
): readonly [since: Micros, until: Micros] {
  const [since = -Infinity, until = Infinity] = texts.map((text) => {
    if (text === undefined) return undefined;
    const offset = /^@| UTC$/.test(text) ? 0 : localOffset;
    const at = parseTime(text, now + offset);
    if (at === undefined) throw invalid(text);
    return at - offset;
  });
  return [since, until];
}
