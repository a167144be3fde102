import * as boxCss from '../../../../ui/controls/box.module.css';
import * as commandBlockCss from '../../../../ui/lesson/text/command-block.module.css';
import * as explainCss from '../../../../ui/lesson/text/explain.module.css';
import * as lessonTextCss from '../../../../ui/lesson/text/lesson-text.module.css';

/* A step is usually longer than a screen of large type, so it's shown one screenful at a time. */

/** The paragraphs, commands and boxes of the text, which a page break avoids splitting. */
const blocks = `:scope > :is(.${lessonTextCss.introduction}, .${lessonTextCss.step}, .${lessonTextCss.recap}) > :not(.${lessonTextCss.afterwards}, .${explainCss.explain}), :is(.${lessonTextCss.afterwards}, .${explainCss.explained}) > :not(.${explainCss.explain}), .${explainCss.explain} > .${boxCss.box}, :scope > .${lessonTextCss.ending}`;
/** Pixels that may be out of sight without being worth a page: the padding at the ends of the text. */
const margin = 28;

export const hasMoreBelow = (text: Element): boolean => text.scrollHeight - text.scrollTop - text.clientHeight > margin;

/**
 * Marks the commands that the edge of the screen cuts through, because half a command looks like a whole one from the
 * back of the room. One that's too tall for a page of its own has to be shown in parts.
 */
export function markCutCommands(text: Element): void {
  const view = text.getBoundingClientRect();
  for (const block of text.querySelectorAll(blocks))
    for (const command of block.matches(`.${commandBlockCss.cmd}`)
      ? [block]
      : block.querySelectorAll(`.${commandBlockCss.cmd}`)) {
      const { top, bottom } = command.getBoundingClientRect();
      const crosses = (edge: number): boolean => top < edge - 1 && bottom > edge + 1;
      const isCut = (crosses(view.top) && text.scrollTop > margin) || (crosses(view.bottom) && hasMoreBelow(text));
      command.toggleAttribute('data-cut', isCut && block.getBoundingClientRect().height < 0.9 * view.height);
    }
}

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
