import { civil, day, hour, minute, parseRfc3339, second, type Micros } from '../../sim/index.ts';
import { NotEmulated } from './options.ts';

const UNITS = { sec: second, second, min: minute, minute, hour, day, week: 7 * day, fortnight: 14 * day };
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const MONTH = `(${MONTHS.join('|')})[a-z]*`;
const COUNTS: Readonly<Record<string, number>> = { last: -1, this: 0, next: 1 };

const midnight = (...parts: [year: number, month: number, day: number]): Micros | undefined =>
  parseRfc3339(`${parts.map((part) => String(part).padStart(2, '0')).join('-')}T00:00:00Z`);

/**
 * Reads an instant like `date -d`, following "Date input formats" in the coreutils manual: `@SECONDS`, or any of a
 * calendar date, a time of day with its zone, and relative items such as `2 hours ago`. Undefined if it's no date.
 *
 * @throws NotEmulated for weekdays without a date, and for named time zones
 */
export function parseDate(text: string, now: Micros, localOffset = 0): Micros | undefined {
  let rest = text.trim().toLowerCase();
  if (/^@-?\d+(\.\d+)?$/.test(rest)) return Math.round(Number(rest.slice(1)) * second);
  const take = (pattern: RegExp): (string | undefined)[] | undefined => {
    const match = pattern.exec(rest);
    rest = rest.replace(pattern, ' ');
    return match?.slice(1);
  };
  let [months, span] = [0, 0];
  const relative =
    /(?:([+-]?\s*\d+|last|this|next)\s*|\b)(year|month|fortnight|week|day|hour|minute|min|second|sec)s?\b(\s+ago)?/;
  for (let item = take(relative); item; item = take(relative)) {
    const [count = '1', unit, ago] = item;
    const times = (COUNTS[count] ?? Number(count.replace(/\s/g, ''))) * (ago ? -1 : 1);
    if (unit === 'year' || unit === 'month') months += times * (unit === 'year' ? 12 : 1);
    else span += times * UNITS[unit as keyof typeof UNITS];
  }
  if (take(/\byesterday\b/)) span -= day;
  if (take(/\btomorrow\b/)) span += day;
  const time = take(/t?(\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?\s*([ap]m)?\s*(?:([+-])(\d\d):?(\d\d)?)?/);
  take(/\b(now|today)\b|,/g);
  const offset = time?.[4] || take(/\b(utc|gmt|z)\b/) ? 0 : localOffset;

  const today = civil(now + offset);
  let date = (take(/(\d{4})[-/](\d\d?)[-/](\d\d?)/) ?? take(/\b(\d{4})(\d\d)(\d\d)\b/))?.map(Number);
  const american = take(/(\d\d?)\/(\d\d?)\/(\d{4})/)?.map(Number);
  if (american) date = [american[2]!, ...american];
  const named = take(new RegExp(`${MONTH}\\s+(\\d\\d?)\\b`)) ?? take(new RegExp(`\\b(\\d\\d?)\\s+${MONTH}`))?.reverse();
  if (named) date = [Number(take(/\b(\d{4})\b/)?.[0] ?? today.year), MONTHS.indexOf(named[0]!) + 1, Number(named[1])];
  const weekday = take(/\b(mon|tue|wed|thu|fri|sat|sun)([a-z]*day)?\b/);
  if ((weekday && !date) || /\b[a-z]{1,2}[sde]t\b|tz=|\d\s*[ap]m\b|^\s*\d{1,4}\s*$/.test(rest))
    throw new NotEmulated(`the date '${text}'`, 'Write it as YYYY-MM-DD HH:MM.');

  const [year = today.year, month = today.month, dayOfMonth = today.day] = date ?? [];
  const exact = midnight(year, month, dayOfMonth);
  const total = year * 12 + month - 1 + months;
  const first = midnight(Math.floor(total / 12), (total % 12) + 1, 1);
  if (rest.trim() !== '' || exact === undefined || first === undefined || civil(exact).month !== month)
    return undefined;
  const start = first + (dayOfMonth - 1) * day + span - offset;
  if (!time) return date ? start : start + ((now + offset) % day);
  const [h = 0, m = 0, s = 0, , , zoneHours = 0, zoneMinutes = 0] = time.map((part) => Number(part ?? 0));
  if (h > 23 || m > 59 || s >= 60) return undefined;
  const hours = time[3] ? (h % 12) + (time[3] === 'pm' ? 12 : 0) : h;
  const zone = (time[4] === '-' ? -1 : 1) * (zoneHours * hour + zoneMinutes * minute);
  return start + hours * hour + m * minute + Math.round(s * second) - zone;
}
