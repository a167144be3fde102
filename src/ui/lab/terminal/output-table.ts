/** A column heading such as `CURRENT STATE`; at least two spaces separate the columns. */
const headings = /[A-Z][A-Z/%&]*(?: [A-Z/%&]+)*/g;

/** The rows of an output that is a single table of Docker's, headings first. Undefined for other outputs. */
export function tableIn(output: string): string[][] | undefined {
  const [first = '', ...lines] = output.split('\n');
  if (!/^[A-Z][A-Z/%&]*(?: +[A-Z/%&]+)+$/.test(first) || lines.length === 0) return undefined;
  const starts = [...first.matchAll(headings)].map((match) => match.index);
  if (starts.length < 3) return undefined;
  // Every column begins after a space; otherwise the lines do not belong to this table.
  if (lines.some((line) => starts.some((start) => start > 0 && ![undefined, ' '].includes(line[start - 1]))))
    return undefined;
  return [first, ...lines].map((line) => starts.map((start, i) => line.slice(start, starts[i + 1]).trim()));
}
