import { visibleSpan } from './visible-span.ts';

/** Pixels between a dialog and the edge of the visible part. */
const gap = 8;

/** A frame that grows may be far taller than the window, and a modal dialog can't be scrolled to, so it's moved into view. */
export function followDialogs(): void {
  document.addEventListener('focusin', ({ target, relatedTarget }) => {
    const dialog = (target as Element).closest('dialog');
    if (!dialog || dialog.contains(relatedTarget as Node | null)) return;
    void visibleSpan().then((span) => {
      const { top, bottom } = dialog.getBoundingClientRect();
      if (span && (top < span.top || bottom > span.bottom)) dialog.style.marginTop = `${span.top + gap}px`;
    });
  });
}
