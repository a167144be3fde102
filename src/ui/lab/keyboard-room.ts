/*
 * Measures the part of the window that a phone's on-screen keyboard leaves free: the terminal and its input must fit
 * there.
 */

/** The fields of `visualViewport`: the visible part of the page, in its CSS pixels. */
type ViewportSize = Pick<VisualViewport, 'width' | 'height' | 'pageTop' | 'scale'>;

export interface VisibleArea {
  /** Distance from the top of the page: Safari moves the page up to show the field that has the focus. */
  top: number;
  height: number;
}

/** Pixels by which Safari's own bars may shorten the page without a keyboard. */
const bars = 100;
/**
 * Some browsers shrink the page instead of covering it. There the keyboard is recognized by the share of the screen's
 * height that is left: without a keyboard, browsers leave at least three quarters of it upright, and two thirds on its
 * side.
 */
const [leftUpright, leftOnItsSide] = [0.68, 0.6];

/**
 * The room above an open keyboard; undefined where none is open.
 *
 * @param pageHeight the layout height of the page
 */
export function roomAboveKeyboard(
  { width, height, pageTop, scale }: ViewportSize,
  pageHeight: number,
  screen: Pick<Screen, 'width' | 'height'>,
): VisibleArea | undefined {
  // Undo a pinch zoom, which also makes the visible part smaller.
  const shown = Math.round(height * scale);
  // In Safari, `screen` keeps its width and height when the phone is turned.
  const [short, long] = [Math.min(screen.width, screen.height), Math.max(screen.width, screen.height)];
  const isUpright = width * scale < (short + long) / 2;
  const isSmall = shown < (isUpright ? long * leftUpright : short * leftOnItsSide);
  if (!isSmall && pageHeight - shown <= bars) return undefined;
  return { top: scale === 1 ? Math.round(pageTop) : 0, height: shown };
}

/** Whether the on-screen keyboard types into the element. */
const takesText = (element: Element | null): boolean =>
  element !== null && element.matches('input, textarea, [contenteditable=true]');

/** Keeps a lesson's page above the keyboard, and marks it with the class `typing` while one is open. */
export function keepAboveKeyboard(until: AddEventListenerOptions = {}): void {
  const seen = window.visualViewport;
  if (!seen || !matchMedia('(pointer: coarse)').matches) return;
  const { classList, style } = document.documentElement;
  const fit = (): void => {
    const room = takesText(document.activeElement)
      ? roomAboveKeyboard(seen, document.documentElement.clientHeight, screen)
      : undefined;
    classList.toggle('typing', room !== undefined);
    style.setProperty('--room-top', `${room?.top ?? 0}px`);
    if (room) style.setProperty('--room', `${room.height}px`);
    else style.removeProperty('--room');
  };
  seen.addEventListener('resize', fit, until);
  seen.addEventListener('scroll', fit, until);
  document.addEventListener('focusin', () => takesText(document.activeElement) && fit(), until);
  // The keyboard closes later, with a `resize`. If the page moved at once, the tap that took the focus would miss its button.
  document.addEventListener('focusout', () => setTimeout(fit, 500), until);
  until.signal?.addEventListener('abort', () => classList.remove('typing'));
}
