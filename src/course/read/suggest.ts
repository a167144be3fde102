import { nearest } from '../../text/nearest.ts';

/** A sentence that helps with a mistyped name: the most similar of the known names, or else all of them. */
export function suggest(typed: string, known: readonly string[]): string {
  const meant = nearest(typed, known);
  return meant === undefined ? `Choose from: ${known.join(', ')}.` : `Did you mean "${meant}"?`;
}
