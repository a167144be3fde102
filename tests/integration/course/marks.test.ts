// @module-tag slow
import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { gradeSubmission } from '../../../src/features/classroom/model/marks/grade-submission.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import { toText } from '../../../src/sharing/index.ts';
import { typedSolutions } from './typed-solutions.ts';

test.each([...course.lessons, ...course.challenges.map(asLesson)])(
  'a learner who types the solutions of $id gets full marks',
  async (lesson) => {
    // The last lab contains every step, so one replay grades them all.
    const lab = await toText([...(await typedSolutions(lesson)).values()].at(-1)!);
    const parts = lesson.steps.map(({ id }) => id);
    const tools = { openLab: openLocalLab, loadLesson: () => Promise.resolve(lesson) };
    const { solved } = await gradeSubmission({ item: lesson.id, parts, lab: { claim: 'resolved', lab } }, tools);
    expect(parts.filter((part) => !solved.includes(part))).toEqual([]);
  },
);
