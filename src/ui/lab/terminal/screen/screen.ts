import type { Terminal } from '@xterm/xterm';
import type { TerminalScreen } from '../../../../client/terminals.ts';
import type { LineMarks } from './line-marks.ts';

/** A line that is followed as the terminal scrolls and is resized. */
export interface PinnedLine {
  /** Its first row in `terminal`. Undefined once it has been erased. */
  readonly row: () => number | undefined;
  readonly remove: () => void;
}

/** A terminal on the page: xterm in the page's colours, with the page's keys. */
export interface Screen extends TerminalScreen {
  /** For what is added after the prompt. */
  readonly terminal: Terminal;
  /** The lines that a lesson's text points at. */
  readonly marks: LineMarks;
  focus: () => void;
  paste: (text: string) => void;
  setFontSize: (pixels: number) => void;
  setWrap: (wrap: boolean) => void;
  /** Marks the cursor's line as the beginning of a command; `textSince` then gives that, its output and the cursor's line. */
  mark: () => void;
  /** Pins the line above the cursor, which is a command's own when that begins. */
  pinLineAbove: () => PinnedLine;
  /** The row of `terminal` in which the last command begins that has printed something. */
  lastCommand: () => number;
  /** Scrolls to where it begins. */
  showLastCommand: () => void;
  textSince: () => string[];
  /** The text of the cursor's line, up to the cursor. */
  cursorLine: () => string;
  /** The text of the last rows, without the empty ones at the end. They're wrapped as shown, if they have been drawn. */
  lastRows: (count: number) => string;
  dispose: () => void;
}
