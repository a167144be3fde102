import type { IBuffer, IBufferCell } from '@xterm/xterm';
import type { Cell } from './line-layout.ts';

/* Reads xterm's buffer. It holds rows, and a line that has wrapped takes several. */

export interface BufferLine {
  /** The index of its first row. */
  readonly y: number;
  /** Without the blanks at its end, except for those up to the cursor. */
  readonly cells: readonly Cell[];
  /** The offset of the cell with the cursor, if that is in this line. */
  readonly cursor: number | undefined;
}

/** Keeps room for the cursor at the end of its line. */
export const cursorCell: Cell = { char: ' ', width: 1, style: '' };

/** The first row of the line that a row belongs to. */
export function lineStart(buffer: IBuffer, row: number): number {
  let y = row;
  while (y > 0 && buffer.getLine(y)?.isWrapped) y--;
  return y;
}

/** The lines from a row on, without the empty ones below the cursor. */
export function linesFrom(buffer: IBuffer, from: number): BufferLine[] {
  const cursorRow = buffer.baseY + buffer.cursorY;
  const lines: { y: number; cells: Cell[]; cursor: number | undefined }[] = [];
  const cell = buffer.getNullCell();
  for (let y = from; y < buffer.length; y++) {
    const row = buffer.getLine(y)!;
    if (!row.isWrapped || y === from) lines.push({ y, cells: [], cursor: undefined });
    const line = lines.at(-1)!;
    const cursorX = y === cursorRow ? buffer.cursorX : -1;
    // The row's text has at least one code unit for each cell, so its end is the end of the row's content.
    let left = row.translateToString(true).length;
    for (let x = 0; x <= cursorX || left > 0; x++) {
      if (x === cursorX) line.cursor = line.cells.length;
      if (!row.getCell(x, cell)) break;
      // The second half of a wide character.
      if (cell.getWidth() === 0) continue;
      const char = cell.getChars() || ' ';
      line.cells.push({ char, width: cell.getWidth(), style: styleOf(cell) });
      left -= char.length;
    }
  }
  for (const { cells, cursor = -1 } of lines) {
    cells.length = Math.max(cursor, cells.findLastIndex(({ char, style }) => char !== ' ' || style !== '') + 1);
    if (cursor === cells.length) cells.push(cursorCell);
  }
  return lines.slice(0, lines.findLastIndex(({ cells }) => cells.length > 0) + 1);
}

/** The text of the cursor's line, up to the cursor. */
export function cursorLine(buffer: IBuffer): string {
  const [line] = linesFrom(buffer, lineStart(buffer, buffer.baseY + buffer.cursorY));
  return (line?.cells.slice(0, line.cursor) ?? []).map(({ char }) => char).join('');
}

/** The text from a row to the cursor's, with wrapped lines joined. */
export function textFrom(buffer: IBuffer, from: number): string[] {
  const lines: string[] = [];
  const end = buffer.baseY + buffer.cursorY;
  // If the screen was cleared in the meantime, start at its top.
  for (let y = from > end ? buffer.baseY : Math.max(0, from); y <= end; y++) {
    const line = buffer.getLine(y);
    if (!line) continue;
    const text = line.translateToString(true);
    lines.push(line.isWrapped ? (lines.pop() ?? '') + text : text);
  }
  return lines;
}

/**
 * If some lines begin at a row: the first row of each, and the row after them. A prompt may follow the last line.
 * @param lines without blanks at their ends
 */
export function rowsOfLines(buffer: IBuffer, lines: readonly string[], start: number): number[] | undefined {
  const rows = [start];
  let y = start;
  for (const [i, line] of lines.entries()) {
    // The buffer is a ring, which still has erased rows past its end.
    if (y >= buffer.length) return undefined;
    let text = '';
    do text += buffer.getLine(y++)?.translateToString(true) ?? '';
    while (y < buffer.length && buffer.getLine(y)?.isWrapped);
    if (text.trimEnd() !== line && !(i === lines.length - 1 && text.startsWith(`${line}root@`))) return undefined;
    rows.push(y);
  }
  return rows;
}

/** Like `rowsOfLines`, for the last place that has the lines. */
export function findLines(buffer: IBuffer, lines: readonly string[]): number[] | undefined {
  for (let y = buffer.length - lines.length; y >= 0; y--) {
    const rows = buffer.getLine(y)?.isWrapped ? undefined : rowsOfLines(buffer, lines, y);
    if (rows) return rows;
  }
  return undefined;
}

/** The text of the last rows, without the empty ones at the end. */
export function lastRows(buffer: IBuffer, count: number): string {
  const from = Math.max(0, buffer.length - count);
  const rows = Array.from({ length: buffer.length - from }, (_, i) =>
    buffer.getLine(from + i)?.translateToString(true),
  );
  return rows.slice(0, rows.findLastIndex(Boolean) + 1).join('\n');
}

/** The parameters of the SGR escape sequence that gives text the look of a cell. */
function styleOf(cell: IBufferCell): string {
  if (cell.isAttributeDefault()) return '';
  return [
    cell.isBold() && 1,
    cell.isDim() && 2,
    cell.isItalic() && 3,
    cell.isUnderline() && 4,
    cell.isInverse() && 7,
    cell.isInvisible() && 8,
    cell.isStrikethrough() && 9,
    !cell.isFgDefault() && `38;${colorOf(cell.getFgColor(), cell.isFgRGB())}`,
    !cell.isBgDefault() && `48;${colorOf(cell.getBgColor(), cell.isBgRGB())}`,
  ]
    .filter(Boolean)
    .join(';');
}

const colorOf = (color: number, isRgb: boolean): string =>
  isRgb ? `2;${color >> 16};${(color >> 8) & 255};${color & 255}` : `5;${color}`;
