import { effect } from '@preact/signals';
import { fill, type Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { goToStep } from './go-to-step.ts';
import * as lessonTextCss from '../text/lesson-text.module.css';
import * as css from './step-bars.module.css';
import * as topCss from '../../layout/top.module.css';

/** Goes to the step of a mark in a progress bar. */
function open(mark: Element): void {
  mark.removeAttribute('aria-busy');
  goToStep(document.querySelectorAll(`.${lessonTextCss.step}`)[[...mark.parentElement!.children].indexOf(mark)]!.id);
}

/**
 * Keeps the progress bars up to date, and their text for screen readers. A click on one goes to its step; the
 * menu has the same for keys.
 */
export function startStepBars(runner: LessonRunner, locale: Locale): void {
  const t = commonWords[locale];
  document.body.addEventListener('click', ({ target, clientX }) => {
    const marks = [...((target as Element).closest('[data-steps]')?.children ?? [])];
    const mark = marks.find((each) => clientX <= each.getBoundingClientRect().right);
    if (mark) open(mark);
  });
  // Clicked before this script was there: EarlyClicks.astro has marked them.
  document.querySelectorAll('[data-steps] > [aria-busy]').forEach(open);
  effect(() => {
    const { steps } = runner.lesson;
    const now = runner.shownStep;
    const done = steps.filter((step) => runner.progress.isSolved(step.id)).length;
    document
      .querySelector(`.${topCss.stepPlace} > a`)
      ?.replaceChildren(fill(t.stepNo, { n: runner.indexOf(now) + 1, all: steps.length }));
    for (const bar of document.querySelectorAll('[data-steps]')) {
      bar.setAttribute('aria-label', fill(t.stepsDone, { now: runner.indexOf(now) + 1, all: steps.length, done }));
      for (const [i, mark] of [...bar.children].entries()) {
        const id = steps[i]?.id ?? '';
        mark.className = [id === now && css.now, runner.progress.isSolved(id) && css.done].filter(Boolean).join(' ');
        mark.setAttribute('title', `${i + 1}. ${steps[i]?.title[locale] ?? ''}`);
      }
    }
  });
}
