import { effect } from '@preact/signals';
import { showScreen } from './terminal/screens.ts';
import { failure, openPageLab } from '../../state/connection.ts';
import { missing, watchParts } from '../../state/missing-code.ts';
import { labPage } from '../../state/page.ts';
import { openAhead, openTerminals } from '../../state/terminals.ts';

/**
 * Opens the lab and its first terminal: all that the prompt needs. This is the first script of a page with a lab; the
 * page's head has already started the emulator. The page's components and fonts are loaded after the prompt (`starting`
 * in Head.astro), or at once if the prompt will take longer.
 */
export function boot(): void {
  const frame = document.querySelector<HTMLElement>('.screen')!;
  const endStart = (): void => document.documentElement.classList.remove('starting');

  watchParts();
  // A lab with a set-up opens its terminals after that: set-up.ts.
  openPageLab((usable) => (usable && labPage().setup === undefined ? openTerminals() : endStart()));
  // Open the terminal now, so that the lab prints the prompt while the screen is created.
  openAhead(frame.dataset['host']!);
  showScreen(frame);
  // The terminal is hidden, since a phone shows the text first.
  if (frame.querySelector('.glass')?.clientHeight === 0) endStart();
  effect(() => {
    if (failure.value !== undefined || missing.value) endStart();
  });
  new MutationObserver((_, observer) => {
    if (!frame.querySelector('.xterm-rows')?.textContent.trim()) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => (document.documentElement.dataset['prompt'] = '')));
    // The prompt is in the document, but not yet painted: loading the rest now would delay that.
    requestAnimationFrame(() => setTimeout(endStart));
  }).observe(frame, { childList: true, characterData: true, subtree: true });
}
