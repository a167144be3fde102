import { relative, resolve, sep } from 'node:path';
import type { Mistake } from '../mistakes.ts';

/**
 * Tells which of a course's mistakes to report.
 * @param only a lesson's folder: mistakes in other lessons then don't count, but those in what all lessons share do
 */
export const isRelevant =
  (root: string, only: string | undefined) =>
  ({ file }: Mistake): boolean => {
    if (only === undefined || resolve(file).startsWith(resolve(only) + sep)) return true;
    const [first, ...rest] = relative(root, file).split(sep);
    return rest.length === 0 || first === 'files';
  };
