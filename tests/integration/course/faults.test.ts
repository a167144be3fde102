// @module-tag slow
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { partProver, stagesOf } from '../../../src/course/prove/prove-lesson.ts';
import { finish } from '../../../src/course/prove/prove.ts';
import { proveFaults } from '../../../src/lessons/formats/exercise/prove-faults.ts';
import { describeLessons, lessons } from './lessons.ts';

/* The other tests of the course see each step with its first fault. */

describeLessons(
  ({ lesson }) => {
    it('is solved with each fault, and only by its own repair', async () => {
      const problems = await finish(proveFaults(lesson));
      expect(problems.map(({ step, place, what }) => `${step.fault!} ${place}: ${what.en}`)).toEqual([]);
    });

    it("passes the other faults' tests", { tags: 'full' }, async () => {
      const provePart = partProver(lesson, new DiskFolder(join('content', lesson.id)));
      const mistakes = [];
      for (const part of stagesOf(lesson, []).flat())
        if (part.is === 'test' && part.fault !== lesson.steps[part.step]!.fault)
          mistakes.push(...(await provePart(part)).mistakes);
      expect(mistakes).toEqual([]);
    });
  },
  lessons.filter(({ lesson }) => lesson.steps.some(({ faults }) => faults)),
);
