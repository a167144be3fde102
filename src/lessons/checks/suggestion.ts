/** The number of insertions, deletions, substitutions and swaps of neighbours that turn one word into another. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row[j] = Math.min(
        rows[i - 1]![j]! + 1,
        row[j - 1]! + 1,
        rows[i - 1]![j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1),
        swapped ? rows[i - 2]![j - 2]! + 1 : Infinity,
      );
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}

const letters = (word: string): string => word.toLowerCase().replace(/[-_.\s]/g, '');

/** ` Did you mean "x"?` with the word closest to a mistyped one, or '' if none is close. Case and separators don't count. */
export function suggestion(typed: unknown, words: readonly string[]): string {
  if (typeof typed !== 'string' || typed.length > 64) return '';
  const given = letters(typed);
  const limit = Math.max(1, Math.floor(given.length / 3));
  const [closest] = words
    .map((word) => {
      const known = letters(word);
      const overlaps = given.length > 2 && known.length > 2 && (known.includes(given) || given.includes(known));
      return { word, distance: Math.min(editDistance(given, known), overlaps ? limit : Infinity) };
    })
    .filter(({ distance }) => distance <= limit)
    .sort((a, b) => a.distance - b.distance);
  return closest ? ` Did you mean "${closest.word}"?` : '';
}
