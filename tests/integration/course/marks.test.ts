// @module-tag slow
import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { grade } from '../../../src/features/classroom/server/marks/grade.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import { toText } from '../../../src/sharing/index.ts';
import { typedSolutions } from './typed-solutions.ts';

test.each([...course.lessons, ...course.challenges.map(asLesson)])(
  'a learner who types the solutions of $id gets full marks',
  async (lesson) => {
    const missed: string[] = [];
    for (const [part, lab] of await typedSolutions(lesson)) {
      const job = { item: lesson.id, part, body: JSON.stringify({ lab: await toText(lab) }) };
      if (!(await grade(job, () => Promise.resolve(lesson))).solved.includes(part)) missed.push(part);
    }
    expect(missed).toEqual([]);
  },
);
