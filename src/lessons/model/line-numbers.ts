/** Reads a list such as `2,5-7`. Undefined if it's malformed, or names a line that the text doesn't have. */
export function lineNumbers(list: string, text: string): number[] | undefined {
  const count = text.split('\n').length;
  const numbers = new Set<number>();
  for (const range of list.split(',')) {
    const [, from = '0', to = from] = /^(\d+)(?:-(\d+))?$/.exec(range.trim()) ?? [];
    const [first, last] = [Number(from), Number(to)];
    if (first < 1 || last < first || last > count) return undefined;
    for (let line = first; line <= last; line++) numbers.add(line);
  }
  return [...numbers];
}
