import { expect, test } from 'vitest';
import { stepFor } from '../../../src/lessons/model/revisions.ts';
import { readLesson } from '../../support/content.ts';
import { labAt, runWork, second } from './lesson-lab.ts';

// A near miss in tests.yaml has to end, so it can't leave a command in the foreground.
test.for([
  ['docker run --name web nginx', false],
  ['docker container run -it --name web nginx', false],
  ['docker run --name web nginx &', true],
  ['docker run -d --name web nginx', true],
] as const)('after `%s`, web counts as in the background: %s', { tags: 'containers' }, async ([line, counts]) => {
  const lesson = await readLesson('containers');
  const step = stepFor(lesson, 'run')!;
  const local = await labAt(lesson, step);
  const terminal = 'swarm-manager';
  local.lab.input({ type: 'terminal.open', terminal, host: terminal, cols: 100, rows: 30 });
  local.lab.input({ type: 'terminal.input', terminal, data: `${line}\r` });
  await runWork(local.advance(60 * second));
  await runWork(local.probe());
  expect(Object.values(local.view.containers)).toMatchObject([{ name: 'web', state: 'running' }]);
  expect(local.tracker.standing.verdicts.map(({ met }) => met)).toEqual([true, counts, true]);
});
