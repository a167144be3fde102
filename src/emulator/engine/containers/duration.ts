import { hour, minute, second, type Micros } from '../../sim/index.ts';

/** Whole seconds as Go prints them: `1m30s`. */
export function shortDuration(span: Micros): string {
  const [hours, minutes] = [Math.floor(span / hour), Math.floor((span % hour) / minute)];
  const larger = hours > 0 ? `${hours}h${minutes}m` : minutes > 0 ? `${minutes}m` : '';
  return `${larger}${(span % minute) / second}s`;
}
