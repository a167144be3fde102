import { effect } from '@preact/signals';
import { openExperiments } from '../experiment/open-experiments.ts';
import type { LabPage } from './lab-page.ts';
import { tickAnswers } from '../lesson/recall/ticks.ts';
import { startCommandButtons } from '../lesson/text/command-buttons.ts';
import { startBlanks } from '../lesson/text/fill-blanks.ts';
import { keepExplainAnswers } from '../lesson/text/explain-answers.ts';
import { unfoldOutcomes } from '../lesson/text/outcomes.ts';
import { keepFocus } from './accessibility/keep-focus.ts';
import { startShortcuts } from './accessibility/shortcuts.ts';
import { startPointing } from './pointing/start.ts';
import { guardUnsavedEdits } from './unsaved-edits.ts';
import * as css from './work.module.css';

/**
 * Connects a lab with the events of its document, on the site and in an embed's frame. Its elements must exist.
 *
 * @param until disconnects the lab, on a page that runs one lab after another
 */
export function connectPage(page: LabPage, until: AddEventListenerOptions = {}): void {
  const { lab } = page;
  lab.time.setHidden(document.hidden);
  const onVisibilityChange = (): void => {
    lab.time.setHidden(document.hidden);
    if (document.hidden) void lab.save();
  };
  document.addEventListener('visibilitychange', onVisibilityChange, until);
  addEventListener('pagehide', () => lab.suspend(), until);
  addEventListener('pageshow', ({ persisted }) => persisted && lab.resume(), until);
  // The page is about to be reloaded for a new release.
  const onSave = (event: Event): void =>
    (event as CustomEvent<{ waitUntil: (saved: Promise<void>) => void }>).detail.waitUntil(lab.save());
  addEventListener('swarmbox:save', onSave, until);
  // Vite fires this for each part of the page that cannot be fetched.
  addEventListener('vite:preloadError', () => (page.isPartMissing.value = true), until);
  for (const type of ['online', 'swarmbox:part-loaded'])
    addEventListener(type, () => (page.isPartMissing.value = false), until);
  guardUnsavedEdits(page, until);
  startShortcuts(page, until);
  startCommandButtons(page, until);
  startBlanks(until);
  startPointing(page, until);
  const endExperiment = openExperiments(until);
  const stop = effect(() => {
    void page.lesson?.shownStep;
    return endExperiment;
  });
  until.signal?.addEventListener('abort', stop);
  for (const end of [unfoldOutcomes(page), tickAnswers(page), keepExplainAnswers(page)])
    until.signal?.addEventListener('abort', end);
  keepFocus(document.querySelector(`.${css.lab}`)!);
}
