import { ApiError } from '../../api/index.ts';
import { hour, minute, second, type Micros } from '../../sim/index.ts';
import { instantOf, type Filters } from './parameters.ts';

const units: Readonly<Record<string, Micros>> = { h: hour, m: minute, s: second, ms: 1000 };

/**
 * The instant before which an object must have been created for a prune to remove it: `until` is an instant, or a time
 * span before the present.
 */
export function untilOf(filters: Filters, now: Micros): Micros {
  const [text, ...more] = filters.get('until');
  if (text === undefined) return Infinity;
  if (more.length > 0) throw new ApiError(400, 'more than one until filter specified');
  if (!/^(?:\d+(?:\.\d+)?(?:h|ms?|s))+$/.test(text)) return instantOf(text) ?? Infinity;
  const parts = [...text.matchAll(/([\d.]+)(ms|[hms])/g)];
  return parts.reduce((at, [, count, unit = 's']) => at - Number(count) * (units[unit] ?? 0), now);
}
