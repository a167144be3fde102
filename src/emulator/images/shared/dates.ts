import { civil, type Micros } from '../../sim/index.ts';

/* Time formats of servers' logs. */

export const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

export const padded = (n: number, width = 2): string => String(n).padStart(width, '0');

/** `09:00:00`. */
export function clockTime(at: Micros): string {
  const t = civil(at);
  return `${padded(t.hour)}:${padded(t.minute)}:${padded(t.second)}`;
}

/** `2026-11-02`, or with another separator. */
export function dateOf(at: Micros, mark = '-'): string {
  const t = civil(at);
  return `${t.year}${mark}${padded(t.month)}${mark}${padded(t.day)}`;
}

/** `123`, the milliseconds of an instant. */
export const millis = (at: Micros): string => padded(Math.floor(civil(at).micros / 1000), 3);

/** `02/Nov/2026:09:00:00 +0000`, the time of the Common Log Format. */
export function accessTime(at: Micros): string {
  const t = civil(at);
  return `${padded(t.day)}/${months[t.month - 1] ?? ''}/${t.year}:${clockTime(at)} +0000`;
}

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];

/** `Mon, 02 Nov 2026 09:00:00 GMT`, the time of HTTP. */
export function httpDate(at: Micros): string {
  const t = civil(at);
  return `${DAYS[t.weekday] ?? ''}, ${padded(t.day)} ${months[t.month - 1] ?? ''} ${t.year} ${clockTime(at)} GMT`;
}
