import { join } from 'node:path';
import { expect, test } from 'vitest';
import { casesIn, compareCase, rehearseCase } from '../../conformance/deploys/compare.ts';

const folder = join(import.meta.dirname, '../../conformance/deploys/cases');

/** The recorded descriptions have no task specs, and no description has the nodes' files or a secret's content. */
const unknowable = ['bind-missing', 'grace-default', 'restart-default', 'secret-content'];

test.each(casesIn(folder))('the real deployment %s is predicted from the imported swarm', async (name) => {
  const expected = unknowable.includes(name) ? { result: 'unknowable' } : { result: 'right', details: [] };
  expect(await compareCase(folder, name, 'swarm')).toMatchObject(expected);
});

test('a report says that an unchanged file may hide a removed default', async () => {
  const { assumptions } = await rehearseCase(folder, 'same', 'swarm');
  expect(assumptions.map(({ en }) => en).join()).toContain('may restart if you removed a stop_grace_period');
});

test('a start-first update without room for another task hangs', async () => {
  const { changes } = await rehearseCase(folder, 'no-room', 'swarm', 'cd');
  expect(changes).toMatchObject([{ replaced: 0, ran: 3, updateState: 'updating' }]);
});

test.each([
  ['shop', []],
  ['mon', ['migrate', 'prune']],
])('deploying the stack %s again changes nothing but its jobs', async (stack, jobs) => {
  const { changes, refusal, notUp } = await rehearseCase(folder, 'prod', 'swarm', stack, `${stack}.yml`);
  expect({ refusal, notUp }).toEqual({ refusal: undefined, notUp: [] });
  const changed = changes.filter(({ change }) => change !== 'same');
  expect(changed).toMatchObject(jobs.map((service) => ({ service, fields: [], runsAgain: true })));
});
