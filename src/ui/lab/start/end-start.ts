import { effect } from '@preact/signals';
import type { LabPage } from '../lab-page.ts';
import { mostPanels } from '../map/model/hosts.ts';
import { startsWithSetUp } from './starts-with-set-up.ts';
import * as terminalCss from '../terminal/terminal.module.css';

/** Lets the page load its components and fonts: see `starting` in Head.astro. */
export const endStart = (): void => document.documentElement.classList.remove('starting', 'picturing');

/**
 * Ends the start as soon as the page has painted what it can show first: the prompt, or else a recorded step.
 * @param frame of the first terminal
 * @param isRecorded whether a new lab would begin with a recording
 */
export function endStartWhenShown({ lab, lesson }: LabPage, frame: HTMLElement, isRecorded: boolean): void {
  const isPrepared = !lesson || lesson.lesson.steps[0]?.id !== lesson.shownStep || startsWithSetUp(lesson.lesson);
  const pane = document.getElementById('upper-pane');
  if (isRecorded && pane?.clientHeight && lab.hosts.length <= mostPanels) {
    document.documentElement.classList.add('picturing');
    effect(() => {
      const isOnTheWay = lab.isReplaying ? !lab.run?.hasWork : ['opening', 'preparing'].includes(lab.phase.is);
      if (!isOnTheWay) endStart();
    });
    return endStartOnce(pane, () => pane.querySelector('[data-diagram]') !== null);
  }
  // A phone shows the text first.
  if (isPrepared || frame.querySelector(`.${terminalCss.glass}`)?.clientHeight === 0) return endStart();
  effect(() => {
    if (lab.phase.is === 'replaying' || lab.phase.is === 'failed') endStart();
  });
  endStartOnce(frame, () => Boolean(frame.querySelector('.xterm-rows')?.textContent.trim()));
}

function endStartOnce(element: HTMLElement, isShown: () => boolean): void {
  new MutationObserver((_, observer) => {
    if (!isShown()) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(endStart));
  }).observe(element, { childList: true, characterData: true, subtree: true });
}
