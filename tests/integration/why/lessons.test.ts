// @module-tag slow
import { expect, it } from 'vitest';
import { labAt, solveStep } from '../course/lesson-lab.ts';
import { lessons } from '../course/lessons.ts';
import { checked } from './checks.ts';

it.each([
  ['rebalancing', 'grow-into', 'swarm-worker3', /scheduler\.fewest/],
  ['placement', 'label-moves', 'cache.1', /node\.unlabeled .*node\.labeled .*scheduler\.only/],
  ['failed-updates', 'automatic', 'web', /container\.crashed .*updater\.rolled-back/],
  ['quorum', 'no-quorum', 'swarm-manager2', /host\.off .*host\.off .*raft\.no-quorum/],
])('gives the answer that %s/%s tells learners to expect', async (id, stepId, name, kinds) => {
  const { lesson } = lessons.find((each) => each.lesson.id === id)!;
  const step = lesson.steps.find((each) => each.id === stepId)!;
  const local = await labAt(lesson, step);
  await solveStep(local, lesson, step);
  const { events } = await checked(local.lab, { about: 'name', name });
  expect(events.map(({ kind }) => kind).join(' ')).toMatch(kinds);
});
