/* A step is usually longer than a screen of large type, so it's shown one screenful at a time. */

/** The paragraphs, commands and boxes of the text, which a page break avoids splitting. */
const blocks = ':scope > :is(.introduction, .step, .recap) > :not(.afterwards), .afterwards > *, :scope > .ending';
/** Pixels that may be out of sight without being worth a page: the padding at the ends of the text. */
const margin = 28;

export const hasMoreBelow = (text: Element): boolean => text.scrollHeight - text.scrollTop - text.clientHeight > margin;

/** Scrolls the text by a screenful, to the first block that wasn't fully in sight. Returns false at the end. */
export function turnPage(text: Element, way: 'next' | 'back'): boolean {
  const isNext = way === 'next';
  if (isNext ? !hasMoreBelow(text) : text.scrollTop <= margin) return false;
  const view = text.getBoundingClientRect();
  const boxes = [...text.querySelectorAll(blocks)]
    .map((block) => block.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  const distance = isNext
    ? (boxes.find(({ bottom }) => bottom > view.bottom)?.top ?? view.bottom) - view.top
    : view.bottom - (boxes.findLast(({ top }) => top < view.top)?.bottom ?? view.top);
  // A block that is taller than the screen has to be split. Shares of the height hold whatever the text's zoom is.
  const share = distance / view.height < 0.1 ? 0.85 : Math.min(1, distance / view.height) - 0.02;
  text.scrollBy({ top: (isNext ? share : -share) * text.clientHeight, behavior: 'instant' });
  return true;
}
