// @module-tag slow
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { casesIn, compareCase, rehearseCase } from '../../../conformance/deploys/compare.ts';

const folder = join(import.meta.dirname, '../../../conformance/deploys/cases');

const unknowable = [
  // These descriptions have no task specs.
  ...['grace-default', 'restart-default'],
  // No description has the nodes' files or a secret's content.
  ...['bind-missing', 'secret-content'],
  // Timing decides how far a failed update gets.
  ...['command-exits', 'health-fails'],
];

test.each(casesIn(folder))('the real deployment %s is predicted from the imported swarm', async (name) => {
  const expected = unknowable.includes(name) ? { result: 'unknowable' } : { result: 'right', details: [] };
  expect(await compareCase(folder, name, 'swarm')).toMatchObject(expected);
});

test.each([
  ['constraint-unmet', { kind: 'constraint', service: 'web', place: { line: 9 } }],
  ['network-missing', { kind: 'external', place: { line: 10 } }],
  ['secret-missing', { kind: 'external', place: { line: 10 } }],
])('without the swarm, the report on %s names the line that it cannot check', async (name, unknown) => {
  expect((await rehearseCase(folder, name, 'before')).unknowns).toMatchObject([unknown]);
});

test('`restart` replaces tasks, although the client says that it ignores the key', async () => {
  expect(await compareCase(folder, 'ignored-keys', 'before')).toEqual({ result: 'right', details: [] });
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
