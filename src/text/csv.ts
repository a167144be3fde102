/**
 * A table as CSV (RFC 4180) that spreadsheets open as it is: with a byte order mark, without which Excel misreads Korean. A cell
 * that a spreadsheet would take for a formula gets an apostrophe in front and stays text.
 */
export function toCsv(rows: readonly (readonly (string | number)[])[]): string {
  const cell = (value: string | number): string => {
    const text = typeof value === 'string' && /^[=+\-@\t\r]/.test(value) ? `'${value}` : String(value);
    return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return `\ufeff${rows.map((row) => row.map(cell).join(',')).join('\r\n')}\r\n`;
}
