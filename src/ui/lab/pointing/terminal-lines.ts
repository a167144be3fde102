import type { IBuffer } from '@xterm/xterm';
import { promptIn } from '../terminal/commands.ts';
import { lineStart } from '../terminal/screen/buffer-lines.ts';
import type { CommandMark } from './command-marks.ts';
import { mentionsIn, subjectOf, type Knowledge, type Mention } from './mentions.ts';
import type { Output } from './output.ts';

/** The cells of a mention in one row. `to` is the column after them. */
export interface Stretch {
  readonly row: number;
  readonly from: number;
  readonly to: number;
}

export interface ReadLine {
  /** Its first row, and the one after its last. */
  readonly top: number;
  readonly bottom: number;
  readonly mentions: readonly (Mention & { readonly stretches: readonly Stretch[] })[];
  readonly subject: Mention | undefined;
}

/** How many rows of an output are read above and below a line. */
const reach = 400;
/** A line with more characters is a dump of data, and too slow to search. */
const longestLine = 10_000;

const lineEnd = (buffer: IBuffer, top: number): number => {
  let y = top + 1;
  while (y < buffer.length && buffer.getLine(y)!.isWrapped) y++;
  return y;
};

function textAt(buffer: IBuffer, top: number): string {
  const rows = Array.from({ length: lineEnd(buffer, top) - top }, (_, i) => buffer.getLine(top + i));
  return rows.map((row) => row?.translateToString(true)).join('');
}

/** The cell of each code unit in `textAt`. Hangul takes two columns, and an emoji two code units. */
function cellsAt(buffer: IBuffer, top: number): { row: number; column: number }[] {
  const cells: { row: number; column: number }[] = [];
  const bottom = lineEnd(buffer, top);
  for (let row = top; row < bottom; row++) {
    const line = buffer.getLine(row)!;
    const end = cells.length + line.translateToString(true).length;
    for (let column = 0; cells.length < end && column < line.length; column++) {
      const cell = line.getCell(column)!;
      if (cell.getWidth() > 0) for (let n = cell.getChars().length || 1; n > 0; n--) cells.push({ row, column });
    }
  }
  return cells;
}

/** Finds the things in the lines that a host's terminal shows. It's only good until that terminal changes. */
export class TerminalLines {
  readonly #buffer: IBuffer;
  readonly #knowledge: Knowledge;
  /** By the first row of their lines. */
  readonly #marks = new Map<number | undefined, CommandMark>();
  readonly #lines = new Map<number, ReadLine>();
  readonly #outputs = new Map<number, readonly [output: Output, at: number]>();
  /** A program such as `watch` has the whole screen, so all lines are the latest command's. */
  readonly #onWholeScreen: CommandMark | undefined;

  /** @param marks those of this terminal */
  constructor(buffer: IBuffer, marks: readonly CommandMark[], knowledge: Knowledge) {
    this.#buffer = buffer;
    this.#knowledge = knowledge;
    if (this.#buffer.type === 'alternate') this.#onWholeScreen = marks.at(-1);
    else for (const mark of marks) this.#marks.set(mark.line?.row(), mark);
  }

  /** The line that a row belongs to. */
  read(row: number): ReadLine {
    const top = lineStart(this.#buffer, row);
    return this.#lines.get(top) ?? this.#lines.set(top, this.#readLine(top)).get(top)!;
  }

  #readLine(top: number): ReadLine {
    const buffer = this.#buffer;
    const bottom = lineEnd(buffer, top);
    const text = textAt(buffer, top);
    const cursor = buffer.baseY + buffer.cursorY;
    // A tap on the line that is being typed is for the keyboard.
    if (text === '' || text.length > longestLine || (buffer.type === 'normal' && cursor >= top && cursor < bottom))
      return { top, bottom, mentions: [], subject: undefined };
    const typed = promptIn(text)?.command;
    const [output, at] =
      typed === undefined ? this.#outputAround(top) : [{ ...this.#originAt(top), lines: [typed], isCommand: true }, 0];
    const offset = text.length - output.lines[at]!.length;
    const found = mentionsIn(output, at, this.#knowledge);
    const cells = found.length > 0 ? cellsAt(buffer, top) : [];
    const mentions = found.map((mention) => {
      const own = cells.slice(offset + mention.start, offset + mention.end);
      const stretches = [...new Set(own.map((cell) => cell.row))].map((y) => {
        const columns = own.filter((cell) => cell.row === y).map(({ column }) => column);
        return { row: y, from: columns[0]!, to: columns.at(-1)! + 1 };
      });
      return { ...mention, stretches };
    });
    return { top, bottom, mentions, subject: subjectOf(output, at, mentions) };
  }

  #isCommand(top: number): boolean {
    return this.#marks.has(top) || promptIn(textAt(this.#buffer, top)) !== undefined;
  }

  /** What is known of the command in a line. A prompt has no time, and a line that is out of reach has nothing. */
  #originAt(top: number): Omit<Output, 'lines'> {
    const mark = this.#onWholeScreen ?? this.#marks.get(top);
    const prompt = top < 0 ? undefined : promptIn(textAt(this.#buffer, top));
    return mark ?? { command: '', ...prompt, from: -Infinity, until: Infinity };
  }

  #outputAround(top: number): readonly [output: Output, at: number] {
    const known = this.#outputs.get(top);
    if (known) return known;
    const buffer = this.#buffer;
    let first = top;
    while (first > Math.max(0, top - reach) && !this.#isCommand(lineStart(buffer, first - 1)))
      first = lineStart(buffer, first - 1);
    const tops = [first];
    for (let y = lineEnd(buffer, first); y < Math.min(buffer.length, top + reach); y = lineEnd(buffer, y)) {
      if (y > top && this.#isCommand(y)) break;
      tops.push(y);
    }
    const origin = this.#originAt(first > 0 ? lineStart(buffer, first - 1) : -1);
    const output = { ...origin, lines: tops.map((y) => textAt(buffer, y)) };
    for (const [at, y] of tops.entries()) this.#outputs.set(y, [output, at]);
    return this.#outputs.get(top)!;
  }
}
