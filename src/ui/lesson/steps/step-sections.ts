import { effect } from '@preact/signals';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { showSection } from './reading.ts';
import * as lessonTextCss from '../text/lesson-text.module.css';

/**
 * Marks the sections of the steps as shown, solved, or not opened by a teacher yet. The lesson's ending shows below the
 * last step once that is solved, and below a skipped step that completes the lesson.
 */
export function markStepSections(runner: LessonRunner): void {
  let wasUnfinished = false;
  /** The step that was solved last, if the learner has finished the lesson on this page. */
  let finishedAt: string | undefined;
  effect(() => {
    const { lesson, progress, shownStep: now } = runner;
    showSection(now);
    for (const section of document.querySelectorAll<HTMLElement>(`.${lessonTextCss.step}`)) {
      const id = section.dataset['step']!;
      section.toggleAttribute('data-solved', progress.isSolved(id));
      section.toggleAttribute('data-closed', runner.indexOf(id) >= (runner.openSteps.value ?? Infinity));
    }
    const isFinished = lesson.steps.every(({ id }) => progress.isSolved(id));
    if (wasUnfinished && isFinished) finishedAt = now;
    wasUnfinished = !isFinished;
    const isAtEnd = now === lesson.steps.at(-1)?.id || now === finishedAt;
    document.querySelector(`.${lessonTextCss.ending}`)?.toggleAttribute('data-now', progress.isSolved(now) && isAtEnd);
  });
}
