import { effect } from '@preact/signals';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { dayOf } from '../../../client/storage/review-history.ts';
import { scheduleOf } from '../model/schedule.ts';
import { browserReviews } from '../model/review-store.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { reviewWords } from '../words/index.ts';
import { inDays } from './due-words.ts';

/**
 * Stores the work on a review task, and says when it is due again. Hints are stored as they are opened, so they still
 * count after a reload.
 *
 * @param step the ID of the lesson's step, of which the page may show a variant
 */
export function recordReview(
  { lesson, progress, shownStep }: LessonRunner,
  step: string,
  locale: Locale,
  status: Element,
): void {
  const w = reviewWords[locale];
  const reviews = browserReviews();
  let isOver = false;
  effect(() => {
    const attempt = { hints: progress.hintLevel(shownStep), solved: progress.isSolved(shownStep), step };
    if (isOver || (attempt.hints === 0 && !attempt.solved)) return;
    const today = dayOf(new Date());
    const isStored = reviews.recordReview(lesson.id, today, attempt);
    if (!attempt.solved) return;
    isOver = true;
    const { dueIn, hints } = scheduleOf(reviews.read(lesson.id), today);
    status.textContent = isStored
      ? fill(hints ? w.solvedWithHelp : w.solvedAlone, { when: inDays(dueIn, locale) })
      : w.notStored;
  });
}
