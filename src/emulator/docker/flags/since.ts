import { second, type Micros } from '../../sim/index.ts';
import { parseTimestamp } from '../../text/timestamp.ts';
import { Failure, messageOf } from '../failure.ts';

/**
 * Converts `--since` or `--until` to seconds since the epoch, which the API requires.
 *
 * @param flag its name for the error, if the command mentions it
 */
export function since(text: string, now: Micros, flag = ''): string {
  if (text === '' || /^\d+(\.\d+)?$/.test(text)) return text;
  try {
    const at = parseTimestamp(text, now);
    return `${Math.floor(at / second)}.${String((at % second) * 1000).padStart(9, '0')}`;
  } catch (error) {
    throw new Failure(`${flag && `invalid value for "${flag}": `}${messageOf(error)}`);
  }
}
