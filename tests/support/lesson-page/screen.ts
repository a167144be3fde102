import { stripVTControlCharacters } from 'node:util';
import { defaultTerminalSize } from '../../../src/client/run.ts';
import type { Screen } from '../../../src/ui/lab/terminal/screen/screen.ts';

/** A screen that keeps its output as plain text. It has only the methods that a page's state uses. */
export function textScreen(): Screen {
  let output = '';
  let markedRow = 0;
  let normal: [output: string, markedRow: number] = ['', 0];
  const rows = (): string[] => stripVTControlCharacters(output).replaceAll('\r', '').split('\n');
  const screen: Partial<Screen> = {
    write: (data) => {
      // These sequences switch to the alternate screen, switch back, and erase the screen.
      for (const part of data.split(/(\x1b\[(?:\?1049[hl]|2J))/))
        if (part === '\x1b[?1049h') normal = [output, markedRow];
        else if (part === '\x1b[?1049l') [output, markedRow] = normal;
        else if (part === '\x1b[2J') [output, markedRow] = ['', 0];
        else output += part;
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
