import { isPlain, type Plain } from '../../../../lab/script/guards.ts';
import type { Text } from '../types.ts';

/** A change to one key of a stack file. */
export interface Edit {
  readonly path: readonly string[];
  /** Returns the key's new value, or undefined to remove it. Parts that stay must be the same objects. */
  readonly update: (old: unknown) => unknown;
  /** The file to edit, if not the one that decides the key's value. */
  readonly file?: string;
  /** Whether it applies to every file of the stack. */
  readonly isForAllFiles?: boolean;
}

/** A fix that has not been rehearsed yet. */
export interface Proposal {
  readonly summary: Text;
  readonly edits: readonly Edit[];
}

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? (value as unknown[]) : []);

/** The edits that merge part of a stack file into it. Lists get the entries that they lack. */
export function merging(part: object, path: readonly string[] = []): Edit[] {
  return Object.entries(part).flatMap(([key, value]: [string, unknown]): Edit[] => {
    if (isPlain(value) && Object.keys(value).length > 0) return merging(value, [...path, key]);
    const append = (old: unknown): unknown => {
      const missing = listOf(value).filter((item) => !listOf(old).includes(item));
      return missing.length > 0 ? [...listOf(old), ...missing] : old;
    };
    return [{ path: [...path, key], update: Array.isArray(value) ? append : () => value }];
  });
}

/** A copy of the data with an edit applied. It shares all unchanged parts with the original. */
export function applied(data: unknown, { path: [key, ...path], update }: Edit): unknown {
  if (key === undefined) return update(data);
  const map: Plain = isPlain(data) ? data : {};
  const value = applied(map[key], { path, update });
  return value === map[key] ? data : { ...map, [key]: value };
}
