import { expect, test } from 'vitest';
import { printedCommands } from '../../../../src/lessons/model/printed-commands.ts';
import { readLesson } from '../../../support/content.ts';

const firstSwarm = await readLesson('first-swarm');

test('printed commands name other hosts, and have no placeholders', () => {
  const all = firstSwarm.steps.map((step) => printedCommands(firstSwarm, step)).join('\n');
  expect(all).toMatch(/^docker swarm init /m);
  expect(all).toMatch(/^\[swarm-worker1\] docker swarm join --token SWMTKN-1-/m);
  expect(all).not.toMatch(/\{[\w-]+\}/);
});
