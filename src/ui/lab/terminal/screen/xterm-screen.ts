import { FitAddon } from '@xterm/addon-fit';
import { Terminal, type ITheme } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import type { Screen } from './screen.ts';
import { defaultTerminalSize } from '../../../../client/run.ts';
import { cursorLine, lastRows } from './buffer-lines.ts';
import { shareCharacterWidths } from './character-widths.ts';
import { LineMarks } from './line-marks.ts';
import { Painter } from './painter.ts';
import { keyHandler, startsTyping } from './terminal-keys.ts';
import { TerminalModel } from './terminal-model.ts';
import * as css from '../terminal.module.css';

export interface ScreenEvents {
  onInput: (data: string) => void;
  onResize: () => void;
  /** A program in the terminal, such as `vi`, asks to edit a file of a host. */
  onEdit: (host: string, path: string) => void;
}

/** In a narrower pane, tables scroll sideways. `docker service ps` with an error has 133 columns. */
const minColumns = defaultTerminalSize.cols;
/**
 * The columns of a terminal that scrolls sideways anyway. They are enough for any table: with a long image, `docker
 * service ps` has 156 columns.
 */
const scrolledColumns = 180;

const scrollback = 5000;

const names = ['black', 'red', 'green', 'yellow', 'blue', 'magenta', 'cyan', 'white'] as const;

function theme(element: Element): ITheme {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const result: Record<string, string> = {
    background: token('term-bg'),
    foreground: token('term-fg'),
    cursor: token('term-cursor'),
    cursorAccent: token('term-bg'),
    selectionBackground: token('term-selection'),
    scrollbarSliderBackground: token('surface-3'),
    scrollbarSliderHoverBackground: token('line-strong'),
    scrollbarSliderActiveBackground: token('line-strong'),
  };
  for (const name of names) {
    result[name] = token(`ansi-${name}`);
    result[`bright${name[0]!.toUpperCase()}${name.slice(1)}`] = token(`ansi-bright-${name}`);
  }
  return result;
}

/**
 * Creates a terminal in the `.glass` of an element. Tab reaches the element, never xterm's own field. Output goes to a
 * model, from which the terminal on the page is painted.
 */
export function createScreen(element: HTMLElement, { onInput, onResize, onEdit }: ScreenEvents): Screen {
  const reduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const { fontFamily } = getComputedStyle(element);
  const terminal = new Terminal({
    theme: theme(element),
    fontFamily,
    fontSize: 12,
    lineHeight: 1.15,
    cursorBlink: !reduced,
    scrollback,
    cols: minColumns,
  });
  const fitting = new FitAddon();
  terminal.loadAddon(fitting);
  // FitAddon counts the padding of the parent as room, so the terminal gets a parent without padding.
  const inner = element.querySelector<HTMLElement>(`.${css.glass}`)!;
  inner.replaceChildren();
  terminal.open(inner);
  shareCharacterWidths(inner);
  const field = terminal.textarea!;
  field.tabIndex = -1;
  field.setAttribute('aria-label', element.getAttribute('aria-label') ?? '');

  const model = new TerminalModel({ cols: terminal.cols, rows: terminal.rows, scrollback });
  const painter = new Painter(model.terminal);
  /** The number of columns that are in sight. */
  let pane = minColumns;
  let [isHeld, isOutdated, isPainting] = [false, false, false];
  // xterm can't measure characters in a hidden element, and would try again for each one that it draws.
  let isShown = element.clientWidth > 0;
  /** Paints once for all that the current task writes, and never before xterm has taken the previous update. */
  const paintSoon = (): void => {
    if (isPainting) return;
    isPainting = true;
    queueMicrotask(() => {
      if (isHeld || !isShown || !isOutdated) return void (isPainting = false);
      isOutdated = false;
      terminal.write(painter.update(pane), () => {
        isPainting = false;
        paintSoon();
      });
    });
  };
  const write = (data: string): void => {
    model.write(data);
    isOutdated = true;
    if (!isHeld) paintSoon();
  };

  let wrap = false;
  /** The size that suits the pane, and how many columns the pane has room for. */
  let own = { cols: terminal.cols, rows: terminal.rows, room: terminal.cols };
  let replayedColumns: number | undefined;
  const resize = (): void => {
    const [cols, { rows, room }] = [replayedColumns ?? own.cols, own];
    // Where tables scroll, the edge fades, so text ends a column earlier.
    const inSight = cols <= room ? cols : room - 1;
    // A scroll bar that came and went with each table would change the number of rows.
    element.style.overflowX = cols <= room ? '' : 'scroll';
    if (inSight === pane && cols === terminal.cols && rows === terminal.rows) return;
    pane = inSight;
    model.terminal.resize(cols, rows);
    terminal.resize(cols, rows);
    painter.invalidate();
    if (!model.isBlank) write('');
  };
  const measure = (): void => {
    const fits = fitting.proposeDimensions();
    if (!fits || Number.isNaN(fits.cols) || fits.rows < 1) return;
    const cols = wrap || fits.cols >= minColumns ? fits.cols : scrolledColumns;
    // While a phone shows the text, the terminal has no height, and keeps its number of rows.
    own = { cols, rows: inner.clientHeight > 0 ? fits.rows : own.rows, room: fits.cols };
    resize();
  };
  const fit = (): void => {
    const before = own;
    measure();
    if (own.cols !== before.cols || own.rows !== before.rows) onResize();
  };
  measure();
  // xterm measures a character when the font family changes. Before the font has loaded, it has measured the fallback
  // font.
  const font = `12px ${fontFamily.split(',')[0]}`;
  if (!document.fonts.check(font))
    document.fonts.load(font).then(
      () => {
        terminal.options.fontFamily = `${fontFamily}, monospace`;
        fit();
      },
      () => undefined,
    );

  // The element is the tab stop. Its keys are handled here, because the page's component is loaded after the prompt.
  const enter = (event: KeyboardEvent): void => {
    if (event.target !== element || event.defaultPrevented || !startsTyping(event)) return;
    // Any other key goes on to the terminal's field.
    if (event.key === 'Enter') event.preventDefault();
    terminal.focus();
  };
  element.addEventListener('keydown', enter);

  const recolour = new MutationObserver(() => (terminal.options.theme = theme(element)));
  recolour.observe(document.documentElement, { attributeFilter: ['data-terminal'] });
  const refit = new ResizeObserver(() => {
    isShown = element.clientWidth > 0;
    if (isShown) fit();
    paintSoon();
  });
  refit.observe(element);

  // Printed by `vi` and other editors: see src/emulator/programs/files/editor.ts.
  model.terminal.parser.registerOscHandler(7700, (data) => {
    const [, host, path] = /^edit;([^;]+);(.+)$/.exec(data) ?? [];
    if (host !== undefined && path !== undefined && !isHeld) onEdit(host, path);
    return true;
  });
  // xterm writes output at once after an input, and otherwise in a later task: the empty input saves the first prompt
  // that delay.
  terminal.input('');
  terminal.onData(onInput);
  // The cursor is always left of the pane's edge, except in programs that use the whole screen.
  let following = 0;
  terminal.onCursorMove(() => {
    following ||= requestAnimationFrame(() => {
      following = 0;
      if (terminal.buffer.active.cursorX < pane && element.dataset['more']?.includes('left')) element.scrollLeft = 0;
    });
  });
  terminal.attachCustomKeyEventHandler(keyHandler(element, terminal, onInput));

  const rowOf = (y: number): number => painter.rowOf(y, terminal.buffer.normal.length);
  const lastCommand = (): number => rowOf(model.lastCommand());

  return {
    terminal,
    marks: new LineMarks(model.terminal, terminal, rowOf),
    write,
    clear: () => {
      if (model.isBlank) return;
      model.clear();
      write('');
    },
    hold: (value) => {
      isHeld = value;
      paintSoon();
    },
    focus: () => terminal.focus(),
    follow: () => terminal.scrollToBottom(),
    paste: (text) => terminal.paste(text),
    size: () => ({ cols: own.cols, rows: own.rows }),
    setColumns: (cols) => {
      if (cols === replayedColumns) return;
      replayedColumns = cols;
      resize();
    },
    setFontSize: (pixels) => {
      if (pixels === terminal.options.fontSize) return;
      terminal.options.fontSize = pixels;
      fit();
    },
    setWrap: (value) => {
      if (value === wrap) return;
      wrap = value;
      fit();
    },
    mark: () => model.mark(),
    pinLineAbove: () => {
      const marker = model.terminal.registerMarker(-1);
      return { row: () => (marker.line < 0 ? undefined : rowOf(marker.line)), remove: () => marker.dispose() };
    },
    lastCommand,
    showLastCommand: () => {
      terminal.scrollToLine(lastCommand());
      element.scrollLeft = 0;
    },
    textSince: () => model.textSinceMark(),
    cursorLine: () => cursorLine(model.terminal.buffer.active),
    lastRows: (count) => lastRows((isOutdated ? model.terminal : terminal).buffer.active, count),
    dispose: () => {
      isHeld = true;
      element.removeEventListener('keydown', enter);
      inner.replaceChildren();
      recolour.disconnect();
      refit.disconnect();
      terminal.dispose();
      model.terminal.dispose();
    },
  };
}
