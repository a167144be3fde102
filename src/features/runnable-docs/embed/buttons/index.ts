import { buttonWords } from '../../words/index.ts';
import { storageKey } from '../messages.ts';
import type { DockPanel } from '../panel/dock-panel.ts';
import { PageBlocks } from './page-blocks.ts';

/* The entry of blocks.js, which is all that `<swarm-lab blocks>` loads until the reader's first click. */

const { src } = document.currentScript as HTMLScriptElement;

/** The page's one dock. Its script is loaded when it's first needed. */
async function dock(): Promise<DockPanel> {
  if (!customElements.get('swarm-dock'))
    await new Promise((onload, onerror) => {
      document.head.append(
        Object.assign(document.createElement('script'), { src: new URL('panel.js', src), onload, onerror }),
      );
    });
  // Outside the body, no framework replaces it when the reader goes to another page.
  const root = document.documentElement;
  if (!root.querySelector('swarm-dock')) root.append(document.createElement('swarm-dock'));
  return root.querySelector<DockPanel>('swarm-dock')!;
}

function hasLab(page: PageBlocks): boolean {
  try {
    return storageKey(page.attributes) in sessionStorage;
  } catch {
    return false;
  }
}

/** Adds buttons to the page's blocks, until the signal says that the element has left the page. */
export default function addButtons(element: HTMLElement, signal: AbortSignal): void {
  if (signal.aborted) return;
  const page: PageBlocks = new PageBlocks(element, signal, (block) => {
    dock().then(
      (panel) => panel.press(page, block),
      () => {
        page.bars[block]?.label(buttonWords[page.locale].notLoaded, true);
        page.bars[block]?.place();
      },
    );
  });
  // The reader has pressed a button on an earlier page.
  if (document.querySelector('swarm-dock') ?? hasLab(page))
    dock().then(
      (panel) => panel.resume(page),
      () => undefined,
    );
}
