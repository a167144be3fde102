import { expect, test } from 'vitest';
import { ownProblem } from '../../../src/lab/script/own-problem.ts';
import { isInput } from '../../../src/lab/script/valid-input.ts';
import { readExercise } from '../../../src/lessons/formats/exercise/index.ts';

/* What an author writes ends up in scripts, which have schemas of their own. Both must accept the same. */

const numbers = [
  -1, 0, 0.5, 1, 64, 65, 199, 200, 255, 256, 575, 576, 599, 600, 1_000, 1_001, 9_000, 9_001, 65_535, 65_536,
];
const large = [86_400, 86_401, 60e6, 60e6 + 1, 31_536e10, 31_536e10 + 1];
const values = [...numbers, ...large, undefined, null, true, '', 'a b', 'a:b', [], [80], ['a'], {}, { A: {} }];

/** Copies of an object in which one field, at any depth, has another value or is added. */
function* variations(original: object): Generator<object> {
  yield { ...original, other: 1 };
  for (const [key, own] of Object.entries(original) as [string, unknown][]) {
    const inner = typeof own === 'object' && own !== null && !Array.isArray(own) ? variations(own) : [];
    for (const value of [...values, ...inner]) yield JSON.parse(JSON.stringify({ ...original, [key]: value }));
  }
}

test('a program may describe its images with any kind of object', () => {
  class Images {
    shop = { port: 80, note: undefined };
  }
  expect(ownProblem({ images: new Images() })).toBeUndefined();
});

const [host, between] = ['swarm-manager', ['swarm-manager', 'swarm-worker1']];

test.each([
  [{ type: 'power', host }, { on: true }],
  [{ type: 'engine', host }, { running: true }],
  [{ type: 'disk', host }, { full: true }],
  [{ type: 'clock', host }, { skew: 1 }],
  [
    { type: 'link', between },
    { cut: true, oneWay: true },
  ],
  [
    { type: 'link.quality', between },
    { latency: 1, loss: 0, mtu: 1_400, oneWay: true },
  ],
  [{ type: 'registry' }, { reachable: true, slowness: 1 }],
])('an exercise gives the lab the stored fault %j, and never one that it would refuse', (fixed, fields) => {
  for (const fault of [...variations(fields)].map((each) => ({ ...fixed, ...each }))) {
    const exercise = readExercise(JSON.stringify({ setup: [fault] }));
    const isRead = 'lesson' in exercise;
    expect(isRead ? isInput(exercise.lesson.setup![0]) : !isInput(fault), JSON.stringify(fault)).toBe(true);
  }
});
