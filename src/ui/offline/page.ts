import { whenSet } from './attribute.ts';
import { watchMissingParts } from './missing-parts.ts';
import { OfflineCopy, type OfflineState } from './offline-copy.ts';
import { hasLanguageLinkFailed } from './other-language.ts';
import { releaseTag } from './protocol.ts';
import { notePlace, returnToPlace } from './reading-place.ts';
import { saveAndReload } from './reload.ts';
import * as css from './offline.module.css';

/** Milliseconds after `load` at which the download starts even without a prompt, as when a phone hides the terminal. */
const promptLimit = 15_000;

/** Milliseconds for which the page says why it has reloaded. */
const updateNotice = 8000;

const loaded = (): Promise<unknown> =>
  new Promise((resolve) => (document.readyState === 'complete' ? resolve(true) : addEventListener('load', resolve)));

/** Shows the state in the line of the menu (OfflineStatus.astro), which has the text for each state. */
function showStatus(line: HTMLElement, { copy, progress }: OfflineState, megabytes: string): void {
  line.hidden = copy === 'unavailable';
  for (const part of line.querySelectorAll<HTMLElement>('[data-when]'))
    part.hidden = !part.dataset['when']!.split(' ').includes(copy);
  line.querySelector('progress')!.value = progress;
  line.querySelector('[data-megabytes]')!.textContent = megabytes;
}

/**
 * Keeps the course available offline, from the moment at which the page no longer needs the network for itself.
 * `data-offline` on `<html>` has the state of the copy.
 */
export async function startOffline(): Promise<void> {
  const { dataset } = document.documentElement;
  const notice = document.querySelector<HTMLElement>(`.${css.newRelease}`)!;
  const line = document.querySelector<HTMLElement>(`.${css.offlineStatus}`)!;
  const tag = document.querySelector<HTMLMetaElement>(`meta[name="${releaseTag}"]`);
  const manifest = document.querySelector<HTMLLinkElement>('link[rel="manifest"]');
  // The build adds both, so `npm run dev` has neither. The 404 page has no manifest: it can only guess the site's folder.
  if (!tag || !manifest) {
    dataset['offline'] = 'unavailable';
    return;
  }
  addEventListener('swarmbox:reload', () => notePlace(tag.content));
  const updated = notice.querySelector<HTMLElement>('[data-updated]')!;
  updated.hidden = (returnToPlace() ?? tag.content) === tag.content;
  const noLanguage = notice.querySelector<HTMLElement>('[data-no-language]')!;
  noLanguage.hidden = !hasLanguageLinkFailed();
  setTimeout(() => (updated.hidden = noLanguage.hidden = true), updateNotice);

  const offer = notice.querySelector<HTMLElement>('div')!;
  let [isDismissed, isReplaced] = [false, false];
  offer.querySelector('[data-reload]')!.addEventListener('click', () => void saveAndReload());
  offer.querySelector('[data-dismiss]')!.addEventListener('click', () => (offer.hidden = isDismissed = true));
  watchMissingParts(tag.content, () => {
    const text = offer.querySelector('span')!;
    text.textContent = text.dataset['replaced']!;
    isReplaced = true;
    // Their own messages would blame the network, and a dialog would cover the offer.
    document.querySelector<HTMLDialogElement>('dialog[open][data-failed]')?.close();
    if (document.labPage) document.labPage.isPartMissing.value = false;
    offer.hidden = isDismissed = false;
  });

  await loaded();
  if ('afterPrompt' in notice.dataset)
    await Promise.race([whenSet('data-prompt'), new Promise((resolve) => setTimeout(resolve, promptLimit))]);

  const copy = new OfflineCopy(new URL('./', manifest.href), tag.content, (state) => {
    dataset['offline'] = state.copy;
    showStatus(line, state, tag.dataset['megabytes']!);
    offer.hidden = !(state.outdated || isReplaced) || isDismissed;
  });
  for (const button of line.querySelectorAll('button'))
    button.addEventListener('click', () => {
      // The button is about to be hidden, and would take the focus with it.
      line.focus();
      copy.request();
    });
  copy.start();
}
