import { effect } from '@preact/signals';
import { fill, type Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections.ts';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { goToStep } from './go-to-step.ts';

/** Goes to the step of a mark in a progress bar. */
function open(mark: Element): void {
  mark.removeAttribute('aria-busy');
  goToStep(document.querySelectorAll('.step')[[...mark.parentElement!.children].indexOf(mark)]!.id);
}

/**
 * Keeps the progress bars above the steps up to date, and their text for screen readers. A click on one goes to its step; the
 * menu has the same for keys, and reads from the sections of the steps which are solved, or not opened by a teacher yet. Below
 * the last step, what follows the lesson shows once that step is solved.
 */
export function startStepBars(runner: LessonRunner, locale: Locale): void {
  const t = commonWords[locale];
  document.querySelector<HTMLElement>('.body')!.addEventListener('click', ({ target, clientX }) => {
    const marks = [...((target as Element).closest('[data-steps]')?.children ?? [])];
    const mark = marks.find((each) => clientX <= each.getBoundingClientRect().right);
    if (mark) open(mark);
  });
  // Clicked before this script was there: EarlyClicks.astro has marked them.
  document.querySelectorAll('[data-steps] > [aria-busy]').forEach(open);
  const ending = document.querySelector('.ending')!;
  /**
   * The step that was shown before: the text scrolls to what follows the lesson only if the step was solved while it
   * was shown.
   */
  let before = '';
  effect(() => {
    const { steps } = runner.lesson;
    const now = runner.shownStep;
    const done = steps.filter((step) => runner.progress.isSolved(step.id)).length;
    const last = steps.at(-1)?.id;
    const isOver = now === last && runner.progress.isSolved(now);
    const isNew = isOver && !ending.hasAttribute('data-now') && now === before;
    before = now;
    ending.toggleAttribute('data-now', isOver);
    for (const [i, { id }] of steps.entries()) {
      const section = document.getElementById(id);
      section?.toggleAttribute('data-solved', runner.progress.isSolved(id));
      section?.toggleAttribute('data-closed', i >= (runner.openSteps.value ?? Infinity));
    }
    // The last step's explanation comes first, and is only shown once its section is marked as solved.
    const next = isNew && (document.querySelector(`#${CSS.escape(now)} > .afterwards, .recap`) ?? ending);
    if (next) next.scrollIntoView({ block: 'nearest' });
    for (const bar of document.querySelectorAll('[data-steps]')) {
      bar.setAttribute('aria-label', fill(t.stepsDone, { now: runner.indexOf(now) + 1, all: steps.length, done }));
      for (const [i, mark] of [...bar.children].entries()) {
        const id = steps[i]?.id ?? '';
        mark.className = id === now ? 'now' : runner.progress.isSolved(id) ? 'done' : '';
        mark.setAttribute('title', `${i + 1}. ${steps[i]?.title[locale] ?? ''}`);
      }
    }
  });
}
