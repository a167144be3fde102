import { FitAddon } from '@xterm/addon-fit';
import { Terminal, type IMarker, type ITheme } from '@xterm/xterm';
import type { Screen } from './screen.ts';
import { defaultTerminalSize } from '../../../client/controller.ts';
import { copyText } from '../../controls/clipboard.ts';

export interface ScreenEvents {
  onInput: (data: string) => void;
  onResize: () => void;
  /** A program in the terminal, such as `vi`, asks to edit a file of a host. */
  onEdit: (host: string, path: string) => void;
}

/** A narrower terminal scrolls. `docker service ps` with an error has 133 columns. */
const minColumns = defaultTerminalSize.cols;
/**
 * The columns of a terminal that scrolls sideways anyway. They are enough for any table: with a long image, `docker
 * service ps` has 156 columns.
 */
const scrolledColumns = 180;

const names = ['black', 'red', 'green', 'yellow', 'blue', 'magenta', 'cyan', 'white'] as const;

function theme(): ITheme {
  const style = getComputedStyle(document.documentElement);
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
    overviewRulerBorder: token('term-bg'),
  };
  for (const name of names) {
    result[name] = token(`ansi-${name}`);
    result[`bright${name[0]!.toUpperCase()}${name.slice(1)}`] = token(`ansi-bright-${name}`);
  }
  return result;
}

/** Creates a terminal in the `.glass` of an element. Tab reaches the element, never xterm's own field. */
export function createScreen(element: HTMLElement, { onInput, onResize, onEdit }: ScreenEvents): Screen {
  const reduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const { fontFamily } = getComputedStyle(element);
  const terminal = new Terminal({
    theme: theme(),
    fontFamily,
    fontSize: 12,
    lineHeight: 1.15,
    cursorBlink: !reduced,
    scrollback: 5000,
    cols: minColumns,
  });
  const fitting = new FitAddon();
  terminal.loadAddon(fitting);
  // FitAddon counts the padding of the parent as room, so the terminal gets a parent without padding.
  const inner = element.querySelector<HTMLElement>('.glass')!;
  inner.replaceChildren();
  terminal.open(inner);
  const field = terminal.textarea!;
  field.tabIndex = -1;
  field.setAttribute('aria-label', element.getAttribute('aria-label') ?? '');

  let wrap = false;
  const fit = (): void => {
    const fits = fitting.proposeDimensions();
    if (!fits || Number.isNaN(fits.cols) || fits.rows < 1) return;
    const cols = wrap || fits.cols >= minColumns ? fits.cols : scrolledColumns;
    // While a phone shows the text, the terminal has no height, and keeps its number of rows.
    const rows = inner.clientHeight > 0 ? fits.rows : terminal.rows;
    if (cols !== terminal.cols || rows !== terminal.rows) terminal.resize(cols, rows);
  };
  fit();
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
    if (event.target !== element || event.key !== 'Enter' || event.defaultPrevented) return;
    event.preventDefault();
    terminal.focus();
  };
  element.addEventListener('keydown', enter);

  let start = terminal.registerMarker(0);
  let startBefore = start;
  /** The last line of the scrollback when the screen was last erased, together with the markers on it. */
  let aboveErased: IMarker | undefined;
  terminal.parser.registerCsiHandler({ final: 'J' }, ([mode]) => {
    const { type, baseY, cursorY } = terminal.buffer.active;
    if (mode !== 2 || type !== 'normal') return false;
    aboveErased?.dispose();
    aboveErased = baseY > 0 ? terminal.registerMarker(-cursorY - 1) : undefined;
    return false;
  });
  const recolour = new MutationObserver(() => (terminal.options.theme = theme()));
  recolour.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  const refit = new ResizeObserver(() => {
    if (element.clientWidth > 0) fit();
  });
  refit.observe(element);

  // Printed by `vi` and other editors: see src/emulator/programs/files/editor.ts.
  terminal.parser.registerOscHandler(7700, (data) => {
    const [, host, path] = /^edit;([^;]+);(.+)$/.exec(data) ?? [];
    if (host !== undefined && path !== undefined) onEdit(host, path);
    return true;
  });
  // xterm writes output at once after an input, and otherwise in a later task: the empty input saves the first prompt
  // that delay.
  terminal.input('');
  terminal.onData(onInput);
  terminal.onResize(onResize);
  let following = 0;
  terminal.onCursorMove(() => {
    following ||= requestAnimationFrame(() => {
      following = 0;
      followCursor(element, terminal);
    });
  });
  terminal.attachCustomKeyEventHandler(keyHandler(element, terminal, onInput));

  const lastCommand = (): number => {
    const { baseY, cursorY } = terminal.buffer.active;
    // The line of a marker is -1 once that line has been erased.
    const line = (start && start.line < baseY + cursorY ? start : startBefore)?.line ?? -1;
    return line >= 0 ? line : (aboveErased?.line ?? -1) + 1;
  };

  return {
    terminal,
    write: (data) => terminal.write(data),
    // xterm parses output later, so the reset has to wait in line with it.
    clear: () =>
      terminal.write('\x1bc', () => {
        aboveErased = undefined;
        startBefore = start = terminal.registerMarker(0);
      }),
    focus: () => terminal.focus(),
    follow: () => terminal.scrollToBottom(),
    paste: (text) => terminal.paste(text),
    size: () => ({ cols: terminal.cols, rows: terminal.rows }),
    fit,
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
    mark: () => {
      if (startBefore !== start) startBefore?.dispose();
      startBefore = start;
      start = terminal.registerMarker(0);
    },
    lastCommand,
    showLastCommand: () => {
      terminal.scrollToLine(lastCommand());
      element.scrollLeft = 0;
    },
    textSince: (done) => terminal.write('', () => done(linesBetween(terminal, start?.line ?? 0))),
    lastRows: (count) => lastRows(terminal, count),
    dispose: () => {
      element.removeEventListener('keydown', enter);
      inner.replaceChildren();
      recolour.disconnect();
      refit.disconnect();
      terminal.dispose();
    },
  };
}

/** The text from a line of the buffer to the cursor's; wrapped lines are joined. */
function linesBetween(terminal: Terminal, from: number): string[] {
  const buffer = terminal.buffer.active;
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

function lastRows(terminal: Terminal, count: number): string {
  const buffer = terminal.buffer.active;
  const from = Math.max(0, buffer.length - count);
  const rows = Array.from({ length: buffer.length - from }, (_, i) =>
    buffer.getLine(from + i)?.translateToString(true),
  );
  return rows.slice(0, rows.findLastIndex(Boolean) + 1).join('\n');
}

/** Scrolls a terminal that is wider than its element, so that the cursor stays visible. */
function followCursor(element: HTMLElement, terminal: Terminal): void {
  const slack = element.scrollWidth - element.clientWidth;
  if (slack <= 0) return;
  const cell = element.scrollWidth / terminal.cols;
  const x = terminal.buffer.active.cursorX * cell;
  if (x + 3 * cell > element.scrollLeft + element.clientWidth) element.scrollLeft = x + 6 * cell - element.clientWidth;
  else if (x < element.scrollLeft) element.scrollLeft = x < element.clientWidth / 2 ? 0 : x - 3 * cell;
}

const isMac = navigator.platform.startsWith('Mac');

/** The letter of a key, also while a Korean keyboard is on: `event.key` is then ㅊ for C. */
const latinKey = ({ key, code }: KeyboardEvent): string =>
  (/^[\x20-\x7e]$/.test(key) ? key : code.replace(/^Key/, '')).toLowerCase();

/**
 * The terminal's own keys: Esc then Tab leaves it (forward, or back with Shift), Ctrl+C copies where something is
 * selected and can be copied, Ctrl+V pastes; both also with Shift. A single Esc reaches the program with the next key,
 * or after a moment.
 */
function keyHandler(
  element: HTMLElement,
  terminal: Terminal,
  send: (data: string) => void,
): (event: KeyboardEvent) => boolean {
  let escaped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const release = (): void => {
    if (timer === undefined) return;
    clearTimeout(timer);
    timer = undefined;
    send('\x1b');
  };
  const copy = async (orInterrupt: boolean): Promise<void> => {
    const copied = await copyText(terminal.getSelection());
    if (copied) terminal.clearSelection();
    else if (orInterrupt) send('\x03');
  };
  return (event) => {
    if (event.type !== 'keydown' || event.isComposing) return true;
    const plain = !event.ctrlKey && !event.altKey && !event.metaKey;
    if (event.key === 'Escape' && plain && !event.shiftKey) {
      release();
      escaped = true;
      timer = setTimeout(release, 600);
      return false;
    }
    if (event.key === 'Tab' && plain && escaped) {
      clearTimeout(timer);
      timer = undefined;
      escaped = false;
      element.focus();
      return false;
    }
    if (event.key !== 'Shift') {
      release();
      escaped = false;
    }
    if (!event.ctrlKey || event.altKey || event.metaKey) return true;
    const key = latinKey(event);
    const isSelected = terminal.getSelection() !== '';
    if (key === 'c' && (event.shiftKey || isSelected)) {
      event.preventDefault();
      if (isSelected) void copy(!event.shiftKey);
      return false;
    }
    // Let the browser paste: it can also do so where pages have no access to the clipboard. On a Mac it does so with
    // ⌘V.
    return key !== 'v' || (isMac && !event.shiftKey);
  };
}
