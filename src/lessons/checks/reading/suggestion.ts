import { nearest } from '../../../text/nearest.ts';

/** ` Did you mean "x"?` with the word closest to a mistyped one, or '' if none is close. */
export function suggestion(typed: unknown, words: readonly string[]): string {
  const meant = typeof typed === 'string' ? nearest(typed, words, { loose: true }) : undefined;
  return meant === undefined ? '' : ` Did you mean "${meant}"?`;
}
