/** A column heading such as `CURRENT STATE`; at least two spaces separate the columns. */
const headings = /[A-Z][A-Z/%&]*(?: [A-Z/%&]+)*/g;

/** The heading of the column that has to be readable however wide its table is. */
export const errorHeading = 'ERROR';

/** Whether a column has the names by which a reader tells the rows apart. */
export const isNameHeading = (heading: string): boolean => /^(?:NAMES?|HOSTNAME)$/.test(heading);

export interface Column {
  readonly heading: string;
  /** The offset in a line at which the column begins. */
  readonly start: number;
}

/** The columns of a table of Docker's, if the line has its headings. */
export function columnsIn(line: string): Column[] | undefined {
  if (!/^[A-Z][A-Z/%&]*(?: +[A-Z/%&]+)+ *$/.test(line)) return undefined;
  const columns = [...line.matchAll(headings)].map(({ 0: heading, index: start }) => ({ heading, start }));
  return columns.length < 3 ? undefined : columns;
}

/** Whether a line has a gap of so many spaces before each column that it reaches. */
const fitsColumns = (line: string, columns: readonly Column[], gap: number): boolean =>
  columns.slice(1).every(({ start }) => line.slice(start - gap, start).trim() === '');

/** Whether a line of a terminal continues the table above it. */
export const isRowOf = (line: string, columns: readonly Column[]): boolean =>
  line.length > columns[1]!.start && fitsColumns(line, columns, 2);

/** The rows of an output that is a single table of Docker's, headings first. Undefined for other outputs. */
export function tableIn(output: string): string[][] | undefined {
  const lines = output.split('\n');
  const columns = columnsIn(lines[0]!);
  if (!columns || lines.length === 1 || !lines.every((line) => fitsColumns(line, columns, 1))) return undefined;
  return lines.map((line) => columns.map(({ start }, i) => line.slice(start, columns[i + 1]?.start).trim()));
}
