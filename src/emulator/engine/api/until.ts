import { ApiError } from '../../api/index.ts';
import type { Micros } from '../../sim/index.ts';
import { parseTimestamp } from '../../text/timestamp.ts';
import type { Filters } from './parameters.ts';

/** The instant before which an object must have been created for a prune to remove it. */
export function untilOf(filters: Filters, now: Micros): Micros {
  const [text, ...more] = filters.get('until');
  if (text === undefined) return Infinity;
  if (more.length > 0) throw new ApiError(400, 'more than one until filter specified');
  try {
    return parseTimestamp(text, now);
  } catch (error) {
    throw new ApiError(400, (error as Error).message);
  }
}
