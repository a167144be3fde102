/* Finds the word that someone meant by a mistyped one. */

/**
 * The number of insertions, deletions, substitutions and swaps of neighbours that turn `typed` into `known`.
 * @param prefix whether it's enough to reach the start of `known`
 */
export function editDistance(typed: string, known: string, { prefix = false } = {}): number {
  let before: number[] = [];
  let row = Array.from({ length: known.length + 1 }, (_, j) => j);
  for (let i = 1; i <= typed.length; i++) {
    const next = [i];
    for (let j = 1; j <= known.length; j++) {
      const isSwap = i > 1 && j > 1 && typed[i - 1] === known[j - 2] && typed[i - 2] === known[j - 1];
      const substituted = row[j - 1]! + Number(typed[i - 1] !== known[j - 1]);
      next.push(Math.min(substituted, row[j]! + 1, next[j - 1]! + 1, isSwap ? before[j - 2]! + 1 : Infinity));
    }
    [before, row] = [row, next];
  }
  return prefix ? Math.min(...row) : row.at(-1)!;
}

const partsOf = (name: string): string[] => name.toLowerCase().split(/[-_.\s]/);
const lettersOf = (name: string): string => partsOf(name).join('');

/** Whether two names differ in nothing but case and separators, such as `Global-web` and `global_web`. */
export const hasSameLetters = (name: string, other: string): boolean => lettersOf(name) === lettersOf(other);

const sorted = (letters: string): string => [...letters].sort().join('');

/** The right letters in a wrong order, as in "odkcer", are closer than any other typo. */
const typosIn = (typed: string, known: string): number =>
  typed !== known && sorted(typed) === sorted(known) ? 0.5 : editDistance(typed, known);

/** Short words allow fewer typos, because two changes turn "remove" into "demote". */
const allowedTypos = ({ length }: string): number => (length < 3 ? 0 : length < 7 ? 1 : 2);

/** Whether `name` contains a word of `other`, as "rolling-updates" does for "update-order". */
const hasPartOf = (name: string, other: string): boolean =>
  partsOf(other).some((part) => part.length > 2 && lettersOf(name).includes(part));

/**
 * The known name that was probably meant; undefined if none is close, or several are equally close. Case and separators
 * don't count.
 * @param loose makes a best guess instead: it also accepts names that share a word, and takes the first of equally close ones
 */
export function nearest(typed: string, known: readonly string[], { loose = false } = {}): string | undefined {
  if (typed.length > 200) return undefined;
  const letters = lettersOf(typed);
  const ranked = [...new Set(known)]
    .map((name) => ({ name, distance: typosIn(letters, lettersOf(name)) }))
    .sort((a, b) => a.distance - b.distance);
  const [best, second] = ranked.filter(({ name, distance }) => distance <= allowedTypos(lettersOf(name)));
  if (!loose) return best?.distance === second?.distance ? undefined : best?.name;
  return (best ?? ranked.find(({ name }) => hasPartOf(name, typed) || hasPartOf(typed, name)))?.name;
}

/** A sentence that helps with a mistyped name: the most similar of the known names, or else all of them. */
export function suggest(typed: string, known: readonly string[]): string {
  const meant = nearest(typed, known);
  return meant === undefined ? `Choose from: ${known.join(', ')}.` : `Did you mean "${meant}"?`;
}
