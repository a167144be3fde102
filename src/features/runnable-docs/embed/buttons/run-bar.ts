import type { Block } from '../../../../blocks/page.ts';
import { isOnDark } from '../../../../ui/embedded/colours.ts';
import { framesOf } from './read-html.ts';

/** A constructed style sheet, because a page's Content-Security-Policy does not restrict those. */
const styles = new CSSStyleSheet();
styles.replaceSync(`:host { all: initial; display: block; height: 0 }
div { position: absolute; z-index: 3; display: flex; gap: 6px; white-space: nowrap; user-select: none }
button, label { box-sizing: border-box; height: 26px; margin: 0; padding: 0 10px; border: 1px solid #768389; border-radius: 6px; background: #fff; color: #152026; font: 600 12px/24px system-ui, sans-serif; cursor: pointer }
.slim > * { height: 24px; line-height: 22px }
.dark > * { background: #152026; color: #eff4f6 }
div > .primary { border-color: #91c9d4; background: #026477; color: #fff }
button:focus-visible, label:focus-within { outline: 2px solid #006c93; box-shadow: 0 0 0 4px #fff }
@media print { div { display: none } }`);

/** The distance from the block's edges and its other buttons, in pixels. */
const gap = 6;

/**
 * The buttons in the corner of a code block. They are in a shadow root inside its `<pre>`, where they take no room, the page's
 * selectors don't notice them, and copying the code doesn't include them.
 */
export class RunBar {
  readonly pre: HTMLElement;
  readonly block: Block;
  readonly host = document.createElement('swarm-run');
  readonly row = document.createElement('div');
  readonly button = document.createElement('button');
  /** Whether the buttons may take a line of their own rather than cover code. That moves the page, so it needs a click first. */
  mayGrow = false;
  /** The page's own inline style, which growing overrides. */
  readonly #padding: string;

  constructor(pre: HTMLElement, block: Block, onPress: () => void) {
    this.pre = pre;
    this.block = block;
    this.#padding = pre.style.paddingTop;
    const root = this.host.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [styles];
    root.append(this.row);
    this.row.append(this.button);
    this.button.type = 'button';
    // The second half of a double click would stop the block.
    this.button.onclick = ({ detail }) => detail < 2 && onPress();
  }

  /** Screen readers also hear which block the button is for. */
  label(text: string, isPrimary: boolean): void {
    const { button, block } = this;
    if (button.textContent !== text) button.textContent = text;
    button.className = isPrimary ? 'primary' : '';
    button.ariaLabel = `${text}: ${block.file?.path ?? block.commands[0]!.text.replace(/\\\n\s*/g, '').slice(0, 80)}`;
  }

  /** Moves the buttons to the top right, to the left of any that the page has there. */
  place(): void {
    const { pre, row, host } = this;
    if (host.parentNode !== pre) pre.prepend(host);
    row.className = isOnDark(pre) ? 'dark' : '';
    row.style.translate = '';
    pre.style.paddingTop = this.#padding;
    const own = row.getBoundingClientRect();
    const box = pre.getBoundingClientRect();
    const frames = framesOf(pre);
    let top = box.top + Math.max(0, Math.min(gap, (box.height - own.height) / 2));
    let right = Math.min(...frames.map((each) => each.getBoundingClientRect().right)) - gap;
    for (const other of frames.at(-1)!.querySelectorAll('button')) {
      const { left, width, bottom, ...rest } = other.getBoundingClientRect().toJSON() as DOMRect;
      if (width === 0 || left < box.left + box.width / 2 || bottom < top || rest.top > top + own.height) continue;
      right = Math.min(right, left - gap);
      top = Math.max(box.top, (rest.top + bottom - own.height) / 2);
    }
    const left = right - own.width;
    const bottom = top + own.height;
    const covers = this.#hasTextAt(left, bottom);
    // Until the page may move, the button makes do with the block's padding, and the margin above unless that cuts it off.
    const clips = (frame: Element): boolean =>
      frame.contains(host.offsetParent) && getComputedStyle(frame).overflow !== 'visible';
    if (row.classList.toggle('slim', covers && !this.mayGrow)) top = box.top - (frames.some(clips) ? 0 : 8);
    const extra = covers && this.mayGrow ? Math.max(0, bottom + 2 - own.top) : 0;
    if (extra > 0) pre.style.paddingTop = `${parseFloat(getComputedStyle(pre).paddingTop) + extra}px`;
    row.style.translate = `${left - own.left}px ${top - own.top - extra}px`;
  }

  remove(): void {
    this.host.remove();
    this.pre.style.paddingTop = this.#padding;
  }

  #hasTextAt(left: number, bottom: number): boolean {
    const walker = document.createTreeWalker(this.pre, NodeFilter.SHOW_TEXT);
    const range = new Range();
    for (let node; (node = walker.nextNode());) {
      range.selectNode(node);
      // A tab has a rectangle of its own, so a line may have several.
      for (const piece of range.getClientRects()) {
        if (piece.top + 2 > bottom) return false;
        if (piece.right + this.pre.scrollLeft > left) return true;
      }
    }
    return false;
  }
}
