import { expect, test } from 'vitest';
import { begin } from '../../../src/lessons/index.ts';
import { stepFor } from '../../../src/lessons/model/revisions.ts';
import { readLesson } from '../../support/content.ts';
import { allHold, checkResults, runWork, sharedLabs, solveStep } from './lesson-lab.ts';

test('a learner who joins both workers at once has solved both steps', { tags: 'first-swarm' }, async () => {
  const lesson = await readLesson('first-swarm');
  const [joinOne, joinTwo] = [stepFor(lesson, 'join-one')!, stepFor(lesson, 'join-two')!];
  const lab = await sharedLabs(lesson)(joinOne);
  await solveStep(lab, lesson, joinOne, [...joinTwo.solution, ...joinOne.solution]);
  expect(checkResults(lab, joinOne)).toEqual(allHold(joinOne));
  await runWork(lab.run(begin(lesson, joinTwo, lab.view)));
  expect(checkResults(lab, joinTwo)).toEqual(allHold(joinTwo));
});
