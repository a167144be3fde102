import { effect } from '@preact/signals';
import type { LabPage } from '../../state/lab-page.ts';
import { startCommandButtons } from '../lesson/command-buttons.ts';
import { keepFocus } from './keep-focus.ts';
import { startShortcuts } from './shortcuts.ts';

/** Asks before the learner leaves a page with unsaved edits. */
const askBeforeLeaving = (event: Event): void => event.preventDefault();

/** Connects a lab with the events of its document, on the site and in an embed's frame. Its elements must exist. */
export function connectPage(page: LabPage): void {
  const { lab, editor } = page;
  lab.time.setHidden(document.hidden);
  document.addEventListener('visibilitychange', () => {
    lab.time.setHidden(document.hidden);
    if (document.hidden) void lab.save();
  });
  addEventListener('pagehide', () => lab.suspend());
  addEventListener('pageshow', ({ persisted }) => persisted && lab.resume());
  // The page is about to be reloaded for a new release.
  addEventListener('swarmbox:save', (event) =>
    (event as CustomEvent<{ waitUntil: (saved: Promise<void>) => void }>).detail.waitUntil(lab.save()),
  );
  // Vite fires this for each part of the page that cannot be fetched.
  addEventListener('vite:preloadError', () => (lab.isCodeMissing.value = true));
  for (const type of ['online', 'swarmbox:part-loaded'])
    addEventListener(type, () => (lab.isCodeMissing.value = false));
  effect(() => {
    if (editor.unsaved.value.size > 0) addEventListener('beforeunload', askBeforeLeaving);
    else removeEventListener('beforeunload', askBeforeLeaving);
  });
  startShortcuts(page);
  startCommandButtons(page);
  keepFocus(document.querySelector('.lab')!);
}
