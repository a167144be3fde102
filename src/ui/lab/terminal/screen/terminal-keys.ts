import type { Terminal } from '@xterm/xterm';
import { copyText } from '../../../controls/clipboard.ts';

/** The letter of a key, also while a Korean keyboard is on: `event.key` is then ㅊ for C. */
export const latinKey = ({ key, code }: KeyboardEvent): string =>
  (/^[\x20-\x7e]$/.test(key) ? key : code.replace(/^Key/, '')).toLowerCase();

/** Whether a key on a terminal's frame enters it. `?` lists the shortcuts, and `Process` is a key of an input method. */
export const startsTyping = ({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean =>
  !ctrlKey && !altKey && !metaKey && /^([^? ]|Enter|Process)$/u.test(key);

/** The shortcut for the next step, which also works inside a terminal. */
export const isForwardKey = ({ key, altKey, ctrlKey, shiftKey }: KeyboardEvent): boolean =>
  key === 'Enter' && altKey && !ctrlKey && !shiftKey;

/**
 * The terminal's own keys: Esc then Tab leaves it (forward, or back with Shift), Ctrl+C copies where something is
 * selected and can be copied, Ctrl+V pastes; both also with Shift. A single Esc reaches the program with the next key,
 * or after a moment.
 */
export function keyHandler(
  element: HTMLElement,
  terminal: Terminal,
  send: (data: string) => void,
): (event: KeyboardEvent) => boolean {
  const isMac = navigator.platform.startsWith('Mac');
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
    if (isForwardKey(event)) return false;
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
