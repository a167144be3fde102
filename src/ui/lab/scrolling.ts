import type { Terminal } from '@xterm/xterm';
import { limitWidth } from './terminal/screen/text-width.ts';
import { pinNames } from './terminal/screen/row-names.ts';

/** For how many frames a terminal is kept at its end after it was hidden or resized. */
export const settlingFrames = 5;

/**
 * Scrolls a terminal by touch, which xterm 6 does not, and makes it follow its output again after it was hidden.
 * Sideways the browser scrolls the element, which says in `data-more` on which sides there is more text. The
 * terminal's scroll bar becomes narrow. Returns a function that stops it.
 */
export function startScrolling(element: HTMLElement, terminal: Terminal): () => void {
  // Set this here instead of when the terminal is created: xterm then also draws marks beside the scroll bar, which
  // would delay the prompt.
  terminal.options.overviewRuler = { width: 6 };
  const listening = new AbortController();
  const { signal } = listening;
  let finger: { id: number; y: number } | undefined;
  element.addEventListener(
    'pointerdown',
    ({ pointerType, pointerId, clientY }) => {
      if (pointerType === 'touch') finger = { id: pointerId, y: clientY };
    },
    { signal },
  );
  element.addEventListener(
    'pointermove',
    ({ pointerId, clientY }) => {
      if (finger?.id !== pointerId) return;
      const row = (element.querySelector('.xterm-screen')?.clientHeight ?? 0) / terminal.rows;
      const lines = row > 0 ? Math.trunc((finger.y - clientY) / row) : 0;
      finger.y -= lines * row;
      scroll(terminal, lines);
    },
    { signal },
  );
  for (const type of ['pointerup', 'pointercancel'] as const)
    element.addEventListener(type, () => (finger = undefined), { signal });

  let shown = element.clientHeight > 0;
  /** Whether the end of the output was in view when the terminal was last drawn. */
  let atEnd = true;
  /** The number of frames for which the end is kept in view, even if xterm scrolls away. */
  let settling = 0;
  // While a terminal is hidden xterm keeps its old height. Shown again with fewer rows, it treats the difference as
  // scrolling by the reader, and the prompt would stay out of view.
  const settle = (): void => {
    if (settling === 0) requestAnimationFrame(stayAtEnd);
    settling = settlingFrames;
  };
  const stayAtEnd = (): void => {
    if (settling === 0) return;
    // xterm reads its height again only when the scroll position changes.
    terminal.scrollLines(-1);
    terminal.scrollToBottom();
    if (--settling > 0) requestAnimationFrame(stayAtEnd);
  };
  const watch = new IntersectionObserver((entries) => {
    const now = entries.at(-1)!.isIntersecting;
    if (!shown && now && atEnd) settle();
    shown = now;
  });
  watch.observe(element);
  const resizing = terminal.onResize(() => {
    if (shown && atEnd) settle();
  });

  const look = (): void => {
    const { viewportY, baseY } = terminal.buffer.active;
    if (shown && settling === 0) atEnd = viewportY === baseY;
    limitWidth(terminal);
    const more = sidesWithMore(element);
    element.dataset['more'] = more;
    element.style.touchAction = `${sidewaysPan(more)} ${verticalPan(terminal)}`.trim() || 'none';
    pinNames(element, terminal);
  };
  element.addEventListener('scroll', look, { signal });
  const rendering = terminal.onRender(look);
  look();
  return () => {
    listening.abort();
    watch.disconnect();
    resizing.dispose();
    settling = 0;
    rendering.dispose();
  };
}

/** Programs that use the whole screen, such as `less`, get arrow keys instead, as they do from a mouse wheel. */
function scroll(terminal: Terminal, lines: number): void {
  if (lines === 0) return;
  if (terminal.buffer.active.type === 'normal') terminal.scrollLines(lines);
  else terminal.input((lines > 0 ? '\x1b[B' : '\x1b[A').repeat(Math.abs(lines)));
}

/** The sides on which text lies outside of the element. */
function sidesWithMore({ scrollLeft, scrollWidth, clientWidth }: HTMLElement): string {
  // Only `scrollLeft` has a fraction.
  const isMore = scrollWidth - clientWidth - scrollLeft > 1;
  return `${scrollLeft > 0 ? 'left' : ''} ${isMore ? 'right' : ''}`.trim();
}

/** Only Chromium can limit a pan to one direction. */
const ifSupported = (pan: string): string | undefined => (CSS.supports('touch-action', pan) ? pan : undefined);

/** The sideways pans that have somewhere to go. Chromium would take any other for its Back gesture. */
function sidewaysPan(more: string): string {
  if (more === '') return '';
  return (more === 'right' ? ifSupported('pan-right') : undefined) ?? 'pan-x';
}

/** The vertical pans that the terminal has no use for, so that they scroll the page. A lesson's page doesn't scroll. */
function verticalPan({ buffer: { active } }: Terminal): string {
  if (active.type !== 'normal' || document.documentElement.matches('.lesson:not(.embedded)')) return '';
  if (active.baseY === 0) return 'pan-y';
  if (active.viewportY === 0) return ifSupported('pan-up') ?? '';
  return (active.viewportY === active.baseY ? ifSupported('pan-down') : undefined) ?? '';
}
