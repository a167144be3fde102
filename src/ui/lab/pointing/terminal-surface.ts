import type { Terminal } from '@xterm/xterm';
import type { LabPage } from '../lab-page.ts';
import { isSameThing, type Thing } from '../map/model/things.ts';
import { cellWidth } from '../terminal/screen/text-width.ts';
import type { CommandMark } from './command-marks.ts';
import type { Knowledge } from './mentions.ts';
import { stopsAmong, type Surface } from './surface.ts';
import { TerminalLines } from './terminal-lines.ts';
import * as terminalCss from '../terminal/terminal.module.css';
import * as typingCss from '../terminal/typing.module.css';

const rowsOf = ({ element }: Terminal): HTMLElement[] => [
  ...element!.querySelectorAll<HTMLElement>('.xterm-rows > div'),
];

/** Marks the rows that are about a thing, and underlines its names: see pointing.module.css. */
function draw(terminal: Terminal, lines: TerminalLines | undefined, thing: Thing | undefined): void {
  const cell = cellWidth(terminal);
  for (const [i, element] of rowsOf(terminal).entries()) {
    const y = terminal.buffer.active.viewportY + i;
    const { mentions = [], subject } = lines?.read(y) ?? {};
    const underlines = mentions
      .flatMap((mention) => (isSameThing(mention.thing, thing) ? mention.stretches : []))
      .filter(({ row }) => row === y)
      .map(({ from, to }) => `var(--underline) ${from * cell}px 100% / ${(to - from) * cell}px 2px no-repeat`);
    element.toggleAttribute('data-pointed', isSameThing(subject?.thing, thing));
    element.toggleAttribute('data-names', underlines.length > 0);
    element.style.setProperty('--underlines', underlines.join() || null);
  }
}

/** The terminal that is in front. It's only read while someone points. */
export function terminalSurface(
  { terminals, layout }: LabPage,
  marks: readonly CommandMark[],
  know: () => Knowledge | undefined,
): Surface {
  const shown = (): Terminal | undefined => terminals.screenOf(terminals.active)?.terminal;
  const linesOf = (terminal: Terminal | undefined): TerminalLines | undefined => {
    const knowledge = know();
    const own = marks.filter(({ tab }) => tab === terminals.active);
    return terminal && knowledge && new TerminalLines(terminal.buffer.active, own, knowledge);
  };
  /** Where the keyboard has got to. */
  let stop = { row: 0, index: 0 };
  return {
    has: (element) =>
      element.closest(`.${terminalCss.screen}, .${typingCss.phoneInput} input`) !== null &&
      !layout.showTranscript.peek(),

    at: (element, x, y) => {
      const terminal = shown();
      if (!terminal?.element?.contains(element)) return undefined;
      const { left, top, height } = terminal.element.querySelector('.xterm-screen')!.getBoundingClientRect();
      if (y < top || y >= top + height) return undefined;
      const row = terminal.buffer.active.viewportY + Math.floor(((y - top) / height) * terminal.rows);
      const column = (x - left) / cellWidth(terminal);
      const { mentions, subject } = linesOf(terminal)?.read(row) ?? {};
      const named = mentions?.find(({ stretches }) =>
        stretches.some((each) => each.row === row && each.from <= column && column < each.to),
      );
      const isOnText = column < terminal.buffer.active.getLine(row)!.translateToString(true).trimEnd().length;
      return named ?? (isOnText ? subject : undefined);
    },

    highlight: (thing) => {
      const terminal = shown();
      if (!terminal) return () => undefined;
      const redraw = (): void => draw(terminal, linesOf(terminal), thing);
      const rendering = terminal.onRender(redraw);
      redraw();
      return () => {
        rendering.dispose();
        draw(terminal, undefined, undefined);
      };
    },

    step: (direction, current) => {
      const terminal = shown();
      const lines = linesOf(terminal);
      if (!terminal || !lines) return undefined;
      const { viewportY, length } = terminal.buffer.active;
      let row = current ? stop.row : direction < 0 ? viewportY + terminal.rows - 1 : viewportY;
      for (let passed = current && stop.index; row >= 0 && row < length; passed = undefined) {
        const line = lines.read(row);
        const stops = stopsAmong(line.mentions);
        const isAhead = (each: (typeof stops)[number], i: number): boolean =>
          !isSameThing(each.thing, current) && (passed === undefined || (i - passed) * direction > 0);
        const index = direction < 0 ? stops.findLastIndex(isAhead) : stops.findIndex(isAhead);
        if (index >= 0) {
          stop = { row: line.top, index };
          // The first row may be covered by a table's headings.
          if (line.top <= viewportY) terminal.scrollToLine(Math.max(0, line.top - 1));
          else if (line.bottom > viewportY + terminal.rows) terminal.scrollToLine(line.bottom - terminal.rows);
          return stops[index];
        }
        row = direction < 0 ? line.top - 1 : line.bottom;
      }
      return undefined;
    },
  };
}
