import { checkSteps, limits, listLength } from '../../sim/index.ts';

/** A run of lines that differ: half-open ranges in both files. */
export interface Hunk {
  a: [number, number];
  b: [number, number];
}

/** The differences of two lists of lines by their longest common subsequence. Throws OverLimit if they are too many. */
export function hunksOf(a: readonly string[], b: readonly string[]): Hunk[] {
  let head = 0;
  while (head < a.length && head < b.length && a[head] === b[head]) head++;
  let [endA, endB] = [a.length, b.length];
  while (endA > head && endB > head && a[endA - 1] === b[endB - 1]) [endA, endB] = [endA - 1, endB - 1];
  const [rows, cols] = [endA - head, endB - head];
  checkSteps((rows * cols) / 8);
  // No common subsequence is longer than the shorter side, which the limit keeps within 16 bits.
  const table = new Uint16Array((rows + 1) * (cols + 1));
  const at = (i: number, j: number): number => table[i * (cols + 1) + j]!;
  for (let i = rows - 1; i >= 0; i--)
    for (let j = cols - 1; j >= 0; j--)
      table[i * (cols + 1) + j] =
        a[head + i] === b[head + j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
  const hunks: Hunk[] = [];
  let [i, j] = [0, 0];
  let open: Hunk | undefined;
  const take = (): Hunk => {
    if (!open) hunks.push((open = { a: [head + i, head + i], b: [head + j, head + j] }));
    return open;
  };
  while (i < rows || j < cols) {
    if (i < rows && j < cols && a[head + i] === b[head + j]) {
      [i, j, open] = [i + 1, j + 1, undefined];
    } else if (i < rows && (j === cols || at(i + 1, j) >= at(i, j + 1))) take().a[1] = head + ++i;
    else take().b[1] = head + ++j;
  }
  return hunks;
}

/** A text's lines, where one without a final newline carries diff's note about that. */
export function diffLines(text: string): string[] {
  const all = text.split('\n', limits.items + 1);
  listLength(all.length);
  const tail = all.pop();
  return tail ? [...all, `${tail}\n\\ No newline at end of file`] : all;
}

/**
 * Prints hunks in the unified format.
 * @param heading the text after `@@` for a hunk that starts at this index of `a`
 */
export function unified(
  a: readonly string[],
  b: readonly string[],
  hunks: readonly Hunk[],
  context: number,
  heading?: (start: number) => string,
): string {
  const marked = (mark: string, lines: readonly string[]): string => lines.map((line) => `${mark}${line}\n`).join('');
  const spot = (from: number, to: number): string =>
    to - from === 1 ? `${from + 1}` : `${to === from ? from : from + 1},${to - from}`;
  let out = '';
  for (let i = 0; i < hunks.length;) {
    const group = [hunks[i]!];
    for (i++; i < hunks.length && hunks[i]!.a[0] - group.at(-1)!.a[1] <= 2 * context; i++) group.push(hunks[i]!);
    const [first, last] = [group[0]!, group.at(-1)!];
    let at = Math.max(0, first.a[0] - context);
    const end = Math.min(a.length, last.a[1] + context);
    out += `@@ -${spot(at, end)} +${spot(first.b[0] - first.a[0] + at, last.b[1] + end - last.a[1])} @@${heading?.(at) ?? ''}\n`;
    for (const hunk of group) {
      out += marked(' ', a.slice(at, hunk.a[0])) + marked('-', a.slice(...hunk.a)) + marked('+', b.slice(...hunk.b));
      at = hunk.a[1];
    }
    out += marked(' ', a.slice(at, end));
  }
  return out;
}
