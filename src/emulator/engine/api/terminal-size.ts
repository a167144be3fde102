import { ApiError } from '../../api/index.ts';
import { wrong } from './parameters.ts';
import type { Query } from './query.ts';

/** `h` and `w`: the size of a terminal. Throws ApiError 400. */
export function sizeOf(query: Query): { rows: number; cols: number } {
  const side = (name: string, says: string): number => {
    const text = query.get(name) ?? '';
    const problem = wrong(text.replace(/^-/, ''), 2n ** 32n - 1n) ?? (text.startsWith('-') ? 'value out of range' : '');
    if (problem) throw new ApiError(400, `invalid resize ${says} ${JSON.stringify(text)}: ${problem}`);
    return Number(text);
  };
  return { rows: side('h', 'height'), cols: side('w', 'width') };
}
