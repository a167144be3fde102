import { expect, test } from 'vitest';
import type { OutputSource } from '../../../../src/lessons/model/schema.ts';
import { asOwnOutput, patternOf } from '../../../../src/lessons/run/own-output.ts';
import { formatOutput, textOfLine } from '../../../../src/lessons/run/shown.ts';
import { readLesson } from '../../../support/content.ts';

const base = await readLesson('service-modes');
const run = 'docker service ps web';
const table = (...states: string[]): string =>
  ['NAME     STATE', ...states.map((state, i) => `web.${i}    ${state}`)].join('\n');

function own(source: OutputSource & { run: string }, sample: string, output: string, host = 'swarm-manager') {
  const lesson = { ...base, steps: [{ ...base.steps[0]!, id: 'a', outputs: { b: source } }] };
  const pattern = patternOf(lesson, 'a', 'b', formatOutput({ stdout: sample, stderr: '' }, source));
  return asOwnOutput(pattern, { host, command: source.run, output });
}

test('the marked lines are found and quoted wherever they are', () => {
  const found = own({ run, mark: /Failed/ }, table('Failed'), table(...Array<string>(9).fill('Running'), 'Failed'));
  expect(found?.marked).toEqual([10]);
  expect(found?.quote.map(textOfLine)).toEqual(['NAME     STATE', '…', 'web.9    Failed']);
});

test.each([table('Preparing', 'Preparing'), table('Running'), 'no such service: web', ''])(
  'an output that comes too early is not taken: %j',
  (output) => expect(own({ run }, table('Running', 'Running'), output)).toBeUndefined(),
);

test("a missing file's error is not taken for the output", () => {
  const source = { run: 'grep -c teapot shop.sql' };
  expect(own(source, '137', '137')).toBeDefined();
  expect(own(source, '137', 'grep: shop.sql: No such file or directory')).toBeUndefined();
});

test('a table that still lacks a row is not taken, even if it has the marked one', () => {
  expect(own({ run, mark: /Leader/ }, table('Leader', 'Ready'), table('Leader'))).toBeUndefined();
});

test('an empty table only matches an empty one', () => {
  expect(own({ run }, table(), table())?.marked).toEqual([0]);
  expect(own({ run }, table(), table('Running'))).toBeUndefined();
});

test('the host only matters for commands about that host', () => {
  expect(own({ run }, table('Up'), table('Up'), 'swarm-manager2')).toBeDefined();
  expect(own({ run: 'docker ps' }, table('Up'), table('Up'), 'swarm-manager2')).toBeUndefined();
});

test('a tab matches the spaces that a terminal shows for it', () => {
  expect(own({ run, mark: /Delay:\t2/ }, ' Delay:\t2', ' Delay:   2')?.marked).toEqual([0]);
});
