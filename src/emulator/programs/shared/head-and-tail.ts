import { byteCount } from './byte-count.ts';
import { Failure } from './options.ts';

/** Replaces the option `-5` by `-n 5`. */
export const withCount = (argv: readonly string[]): string[] =>
  argv.map((word, i) => (/^-\d+$/.test(word) && !/^-[nc]$/.test(argv[i - 1] ?? '') ? `-n${word.slice(1)}` : word));

export function countOf(text: string, what: string): number {
  const count = byteCount(text.replace(/^[-+]/, ''));
  if (count === undefined) throw new Failure(`invalid number of ${what}: ‘${text}’`);
  return count;
}

export const showsNames = (options: { has: (name: 'q' | 'v') => boolean }, operands: readonly string[]): boolean =>
  options.has('v') || (operands.length > 1 && !options.has('q'));

export const openError = (path: string): string => `cannot open '${path}' for reading`;
