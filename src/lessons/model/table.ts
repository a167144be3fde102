/*
 * Docker's tables are wider than the column of lesson text. An output in the text shows the columns that the lesson needs,
 * and `…` in the header for the others.
 */

/** Default columns by kind of table, which is recognised by a column that only this kind has. */
const defaultColumns: readonly (readonly [RegExp, readonly string[]])[] = [
  [/\bDESIRED STATE\b/, ['NAME', 'NODE', 'CURRENT STATE']],
  [/\bAVAILABILITY\b/, ['HOSTNAME', 'STATUS', 'AVAILABILITY', 'MANAGER STATUS']],
  [/\bREPLICAS\b/, ['NAME', 'MODE', 'REPLICAS', 'PORTS']],
  [/^CONTAINER ID\b/, ['IMAGE', 'STATUS', 'NAMES']],
];

/** Whether a line is a table's header: two or more column names in capitals. */
export const isHeader = (line: string): boolean => /^[A-Z]{2,}(?: [A-Z]+)* {2,}[A-Z]{2,}/.test(line);

interface Column {
  readonly name: string;
  readonly from: number;
  readonly to: number | undefined;
}

/** A table's columns, from its header. */
export function columnsOf(header: string): readonly Column[] {
  const starts = [...header.matchAll(/(?<=^| {2,})\S+(?: \S+)*/g)];
  return starts.map(({ 0: name, index }, i) => ({ name, from: index, to: starts[i + 1]?.index }));
}

/** Shortens full IDs to their first five characters. */
export const shortenIds = (cell: string): string => cell.replace(/\b(?=[a-z]*\d)([0-9a-z]{5})[0-9a-z]{20}\b/g, '$1…');

/** Keeps some columns of a table, separated by two spaces. Output without a table, and lines above it, stay as they are. */
export function selectColumns(lines: readonly string[], chosen?: readonly string[]): readonly string[] {
  const at = lines.findIndex(isHeader);
  const header = lines[at] ?? '';
  const wanted = chosen ?? defaultColumns.find(([kind]) => kind.test(header))?.[1];
  if (at < 0 || !wanted) return lines;
  const columns = columnsOf(header).filter(({ name }) => wanted.includes(name));
  const rows = lines.slice(at).map((line) => columns.map(({ from, to }) => shortenIds(line.slice(from, to).trimEnd())));
  const widths = columns.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const [head = '', ...body] = rows.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  return [...lines.slice(0, at), `${head} …`, ...body];
}
