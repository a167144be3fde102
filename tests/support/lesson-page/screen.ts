import { stripVTControlCharacters } from 'node:util';
import { defaultTerminalSize } from '../../../src/client/run.ts';
import type { Screen } from '../../../src/ui/lab/terminal/screen/screen.ts';

/** A screen that keeps its output as plain text. It has only the methods that a page's state uses. */
export function textScreen(): Screen {
  let output = '';
  let markedRow = 0;
  const rows = (): string[] => stripVTControlCharacters(output).replaceAll('\r', '').split('\n');
  const screen: Partial<Screen> = {
    write: (data) => {
      const erased = data.lastIndexOf('\x1b[2J');
      if (erased >= 0) [output, markedRow] = ['', 0];
      output += data.slice(Math.max(erased, 0));
    },
    clear: () => void ([output, markedRow] = ['', 0]),
    size: () => defaultTerminalSize,
    setColumns: () => undefined,
    hold: () => undefined,
    follow: () => undefined,
    mark: () => void (markedRow = rows().length - 1),
    textSince: () => rows().slice(markedRow),
    lastRows: (count) => rows().slice(-count).join('\n'),
  };
  return screen as Screen;
}
