import type { Pattern } from '../re2.ts';

/** The kinds of values, as Prometheus names them in errors. */
export type Kind = 'scalar' | 'string' | 'instant vector' | 'range vector';

export interface Matcher {
  readonly label: string;
  readonly op: '=' | '!=' | '=~' | '!~';
  readonly value: string;
  /** The compiled value, for `=~` and `!~`. */
  readonly pattern?: Pattern;
}

/** Which labels decide that samples of two vectors belong together. */
export interface Matching {
  /** Undefined: all labels. */
  readonly on: boolean | undefined;
  readonly labels: readonly string[];
  /** The side that may have several samples for one of the other, and the labels that it takes from there. */
  readonly group: { readonly many: 'left' | 'right'; readonly labels: readonly string[] } | undefined;
}

export type Tree =
  | { readonly is: 'number'; readonly value: number }
  | { readonly is: 'text'; readonly text: string }
  | {
      readonly is: 'selector';
      readonly matchers: readonly Matcher[];
      /** Seconds; undefined for an instant vector. */
      readonly range: number | undefined;
      /** Seconds into the past. */
      readonly offset: number;
    }
  | { readonly is: 'call'; readonly name: string; readonly given: readonly Tree[] }
  | {
      readonly is: 'aggregate';
      readonly name: string;
      readonly labels: readonly string[];
      readonly without: boolean;
      readonly count: Tree | undefined;
      readonly of: Tree;
    }
  | { readonly is: 'negative'; readonly of: Tree }
  | {
      readonly is: 'binary';
      readonly op: string;
      /** Whether a comparison gives 0 or 1 instead of selecting samples. */
      readonly bool: boolean;
      readonly matching: Matching;
      readonly left: Tree;
      readonly right: Tree;
    };

/** The operators, from those that bind least. */
export const ranks: Readonly<Record<string, number>> = {
  or: 1,
  and: 2,
  unless: 2,
  '==': 3,
  '!=': 3,
  '<': 3,
  '<=': 3,
  '>': 3,
  '>=': 3,
  '+': 4,
  '-': 4,
  '*': 5,
  '/': 5,
  '%': 5,
  atan2: 5,
  '^': 6,
};

export const compares = (op: string): boolean => ranks[op] === 3;
export const isSet = (op: string): boolean => (ranks[op] ?? 9) <= 2;
