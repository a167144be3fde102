import { copyText } from '../controls/clipboard.ts';
import * as css from './page.module.css';

/** For how many milliseconds a button says that it has copied its block. */
const confirmation = 2000;

/** Adds a Copy button to each code block in a page's text. Its labels are in the attributes of `#text`. */
export function addCopyButtons(): void {
  const text = document.getElementById('text')!;
  const { copyLabel, copied, selected } = text.dataset;
  for (const block of text.querySelectorAll<HTMLElement>(':scope > pre, [data-topic] pre, [data-copyable] > pre')) {
    const button = document.createElement('button');
    button.type = 'button';
    button.className = 'btn s';
    button.textContent = copyLabel!;
    button.setAttribute('aria-live', 'polite');
    const copy = async (): Promise<void> => {
      // Without the last newline, a shell doesn't run the command as soon as it's pasted.
      const isCopied = await copyText(block.textContent.trimEnd());
      if (!isCopied) getSelection()?.selectAllChildren(block);
      button.textContent = isCopied ? copied! : selected!;
      setTimeout(() => (button.textContent = copyLabel!), confirmation);
    };
    button.addEventListener('click', () => void copy());
    const frame = document.createElement('div');
    frame.className = css.copyable;
    block.replaceWith(frame);
    frame.append(block, button);
  }
}
