/** A table as the docker client prints it: columns at least 10 wide, with 3 blanks between them. */
export interface Table {
  header: string[];
  rows: string[][];
}

/** The lines of a table with these cells. */
export function layOut(table: readonly (readonly string[])[]): string[] {
  const widths = (table[0] ?? []).map((_, i) => Math.max(10, ...table.map((row) => row[i]!.length + 3)));
  return table.map((row) => row.map((cell, i) => (i === row.length - 1 ? cell : cell.padEnd(widths[i]!))).join(''));
}

/** Reads a table. Undefined if the text is no table, or its columns have the wrong width. */
export function readTable(text: string): Table | undefined {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  const [first = ''] = lines;
  if (!/^[A-Z][A-Z ]*$/.test(first) || !/ {3}[A-Z]/.test(first)) return undefined;
  const starts = [...first.matchAll(/(?:^| {3,})(?=[A-Z])/g)].map((match) => match.index + match[0].length);
  const cells = lines.map((line) => starts.map((start, i) => [...line].slice(start, starts[i + 1]).join('')));
  const table = cells.map((row) => row.map((cell) => cell.trimEnd()));
  const laidOut = layOut(table);
  if (laidOut.some((line, i) => line.trimEnd() !== lines[i]!.trimEnd())) return undefined;
  return { header: table[0]!, rows: table.slice(1) };
}
