import type { Terminal } from '@xterm/xterm';

/* A terminal has more columns than its text needs. Only those with text can be scrolled into view. */

/** In pixels, even while the terminal is hidden. */
export const cellWidth = ({ element, cols }: Terminal): number =>
  Number.parseFloat(element!.querySelector<HTMLElement>('.xterm-screen')!.style.width) / cols;

/** Ends the terminal after the widest row on its screen, and its scroll bar. terminal.module.css clips the rest. */
export function limitWidth(terminal: Terminal): void {
  const width = usedColumns(terminal) * cellWidth(terminal) + (terminal.options.overviewRuler?.width ?? 0);
  terminal.element!.querySelector<HTMLElement>('.xterm-scrollable-element')!.style.width = `${Math.floor(width)}px`;
}

/** The cursor counts, but the spaces that pad a table's last column don't. */
function usedColumns({ buffer: { active }, cols, rows }: Terminal): number {
  const cell = active.getNullCell();
  let used = Math.min(active.cursorX + 1, cols);
  for (let row = 0; row < rows; row++) {
    const line = active.getLine(active.viewportY + row);
    for (let x = cols - 1; x >= used; x--) if (line?.getCell(x, cell)?.getChars().trim()) used = x + cell.getWidth();
  }
  return used;
}
