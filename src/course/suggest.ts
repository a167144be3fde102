import { nearest } from '../lessons/nearest.ts';

/** A sentence that helps with a mistyped name: the most similar of the known names, or else all of them. */
export function suggest(typed: string, known: readonly string[]): string {
  const lowercase = known.map((name) => name.toLowerCase());
  const similar = nearest(typed, lowercase);
  const meant = known.find((name) => name.toLowerCase() === similar);
  return meant === undefined ? `Choose from: ${known.join(', ')}.` : `Did you mean "${meant}"?`;
}
