import { parseRfc3339, type Micros } from '../../sim/index.ts';
import { humanDuration } from '../../text/duration.ts';

/** The age of an RFC 3339 time: `5 minutes ago`. Without a time, that of Go's zero time. */
export function ago(now: Micros, time: string | undefined): string {
  return `${humanDuration((now - (parseRfc3339(time ?? '') ?? -62135596800e6)) / 1e6)} ago`;
}

/** Go's `%.<digits>g` of a number not below zero. */
export function general(value: number, digits: number): string {
  if (value !== 0 && (value < 0.0001 || value >= 10 ** digits)) {
    const [mantissa = '', exponent = ''] = value.toExponential(digits - 1).split('e');
    const short = mantissa.includes('.') ? mantissa.replace(/\.?0+$/, '') : mantissa;
    return `${short}e${exponent.replace(/^([+-])(\d)$/, '$10$2')}`;
  }
  return String(Number(rounded(value, digits)));
}

/** Rounds to `digits` digits, with ties to even like Go; JavaScript rounds them up. */
function rounded(value: number, digits: number): string {
  const [mantissa = '', exponent] = value.toExponential(30).split('e');
  const all = mantissa.replace('.', '');
  const kept = all.slice(0, digits);
  if (!/^50*$/.test(all.slice(digits)) || Number(kept.at(-1)) % 2 === 1) return value.toPrecision(digits);
  return `${kept[0]}.${kept.slice(1)}e${exponent}`;
}

function scaled(size: number, base: number, units: readonly string[], digits: number): string {
  let value = size;
  let unit = 0;
  while (value >= base && unit < units.length - 1) {
    value /= base;
    unit++;
  }
  return `${general(value, digits)}${units[unit]}`;
}

/** Base 1000: `142MB`. */
export const humanSize = (bytes: number, digits = 4): string =>
  scaled(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB'], digits);

/** Base 1024: `1.944GiB`. */
export const bytesSize = (bytes: number): string => scaled(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'], 4);

/** Nanoseconds as Go prints a time.Duration: `1m30s`, `500ms`. */
export function goDuration(nanoseconds: number): string {
  if (nanoseconds === 0) return '0s';
  const sign = nanoseconds < 0 ? '-' : '';
  const ns = Math.abs(nanoseconds);
  if (ns < 1e3) return `${sign}${ns}ns`;
  if (ns < 1e6) return `${sign}${ns / 1e3}µs`;
  if (ns < 1e9) return `${sign}${ns / 1e6}ms`;
  const hours = Math.floor(ns / 3600e9);
  const minutes = Math.floor(ns / 60e9) % 60;
  const seconds = (ns % 60e9) / 1e9;
  return `${sign}${hours > 0 ? `${hours}h` : ''}${hours > 0 || minutes > 0 ? `${minutes}m` : ''}${seconds}s`;
}

/** An RFC 3339 time in Go's format: `2026-11-22 10:42:49.44 +0000 UTC`. */
export function goTime(time: string | undefined, zone = 'UTC'): string {
  return `${(time ?? '0001-01-01T00:00:00Z').replace('T', ' ').replace(/Z$/, '')} +0000 ${zone}`;
}
