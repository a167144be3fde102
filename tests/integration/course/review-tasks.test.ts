import { expect, it } from 'vitest';
import { proveVariants } from '../../../src/course/prove/prove.ts';
import { validateLesson } from '../../../src/lessons/index.ts';
import { replaceInNodes } from '../../../src/lessons/model/replacements.ts';
import { reviewedStep, reviewTasks } from '../../../src/lessons/model/review-task.ts';
import { describeLessons, lessons } from './lessons.ts';
import { hintSummaryOf, paragraphs } from './lesson-text.ts';
import { wrongParticles } from './style.ts';

/* Checks that each review task differs from its lesson's step, reads well, and can be solved. */

const reviewedLessons = lessons.filter(({ lesson }) => !lesson.kind && reviewedStep(lesson));

describeLessons(({ lesson, texts }) => {
  const reviewed = reviewedStep(lesson)!;
  const { body } = texts.ko.steps.find(({ id }) => id === reviewed.id)!;

  it('has a review task with other names or numbers, and the right particles after them', () => {
    // Another fault makes it another task too.
    expect(reviewed.variants ?? reviewed.faults).toBeDefined();
    expect(reviewTasks(lesson).flatMap(validateLesson)).toEqual([]);
    for (const { words, step } of reviewed.variants ?? []) {
      const all = [...paragraphs(replaceInNodes(body, words)), step.goal.ko, ...hintSummaryOf(step, 'ko').text];
      expect(all.flatMap(wrongParticles)).toEqual([]);
    }
  });

  it('can be reviewed in every variant', { tags: 'full' }, async () => expect(await proveVariants(lesson)).toEqual([]));
}, reviewedLessons);
