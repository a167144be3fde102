import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { inlineYaml, namedForm } from '../../src/lessons/checks/reading/positional.ts';
import { readExercise, type Exercise } from '../../src/lessons/formats/exercise/index.ts';
import { migrateExercise } from '../../src/lessons/formats/exercise/migrate.ts';
import { conditions } from '../../src/ui/words/conditions.ts';
import { checkOf } from '../support/checks.ts';
import { equivalents } from './positional-checks.ts';
import released from './released.json' with { type: 'json' };

/* Exercises in the notation of version 1, as links, drafts and other people's pages have them. */

function read(value: unknown): Exercise['lesson'] {
  const exercise = readExercise(JSON.stringify(value));
  if ('mistakes' in exercise) throw new Error(JSON.stringify(exercise.mistakes));
  return exercise.lesson;
}

const stepWith = (...checks: unknown[]) => read({ steps: [{ title: 'a', checks, solution: ['ls'] }] }).steps[0]!;
const question = { question: 'How many?', options: { a: 'two', b: 'three' }, answer: 'b', reason: 'Count them.' };

test('every positional check means what its named form means', () => {
  const names = equivalents.map(([positional]) => (parse(positional) as string[])[0]);
  expect(released.positionalChecks.split(' ').filter((name) => !names.includes(name))).toEqual(['ask']);
  for (const [positional, named] of equivalents) {
    const { name, words } = checkOf(named);
    expect(stepWith(parse(positional)).checks, positional).toMatchObject([{ name, words }]);
    expect(checkOf(inlineYaml(namedForm(parse(positional)))).name).toBe(name);
  }
});

test.each([
  [{ check: ['svc', 'web'], text: 'It is there' }, ['It is there']],
  [{ check: { service: 'web', running: 2, mode: 'global' }, text: { ko: '가', en: 'Two' } }, ['Two']],
  [{ check: ['svc', 'web'] }, ['`web` exists']],
  [['seen', ['pending', 'web'], 'a waiting task'], ['See a waiting task']],
  [{ check: ['never', ['pending', 'web']], text: 'No task waits' }, ['No task waits']],
  [
    ['both', ['never', ['pending', 'web'], 'a waiting task'], ['svc', 'web']],
    ['Never have a waiting task', '`web` exists'],
  ],
  [{ all: [['ask', question], { service: 'web' }] }, ['Answer the question', '`web` exists']],
  [{ check: ['ask', question], text: 'Count the nodes' }, ['Count the nodes']],
  [['confirmed', ['ask', question]], ['Answer the question']],
  [{ seen: [['svc', 'a'], { service: 'b' }], once: ['svc', 'c'] }, [expect.stringMatching(/`a`.*`b`.*`c`/)]],
])('the goal of %j keeps its words', (check, lines) => {
  expect(conditions(stepWith(check).checks, 'en')).toEqual(lines);
});

test('questions keep their options and answers, and `"hint": false` turns help off', () => {
  const checks = [question, { ...question, answer: 'a' }].map((each) => ['ask', each]);
  const [step] = read({ steps: [{ title: 'a', checks, hint: false }] }).steps;
  expect(step).toMatchObject({
    unaided: true,
    checks: [{ question: { answer: 'b', options: { a: { en: 'two' } } } }, { question: { answer: 'a' } }],
  });
});

describe('a saved lab continues, because', () => {
  test.each([
    [5, 'manager worker1 worker2 worker3 worker4', 5],
    [null, 'manager worker1 worker2', 3],
    [{ managers: 1, workers: 2, apart: 1 }, 'manager worker1 worker2 worker3', 3],
    [{ managers: 3, workers: 1 }, 'manager manager2 manager3 worker1', 4],
    [{ apart: 2 }, 'worker1 worker2', 0],
  ])('the hosts %j are the very same', (given, names, joined) => {
    const hosts = names.split(' ').map((name, i) => ({ name: `swarm-${name}`, address: `192.168.99.${101 + i}` }));
    const swarm = hosts.slice(0, joined).map(({ name }) => name);
    expect(JSON.stringify(read({ hosts: given }).start)).toBe(JSON.stringify({ hosts, ...(joined > 0 && { swarm }) }));
  });

  test('actions do the same', () => {
    const [host, between] = ['swarm-worker1', ['swarm-manager', 'swarm-worker1']];
    const setup = [
      { host, line: 'docker ps' },
      { host: '@web', line: 'ls' },
      { type: 'power', host, on: false },
      { type: 'engine', host, running: true },
      { type: 'disk', host, full: true },
      { type: 'clock', host, skew: -90_000_001 },
      { type: 'link', between, cut: true, oneWay: true },
      { type: 'link.quality', between, latency: 200_000, loss: 0.5, mtu: 1400 },
      { type: 'registry', reachable: false, slowness: 2 },
    ];
    expect(read({ setup }).setup).toEqual(setup);
    expect(read({ setup: [{ host: null, line: 'ls' }, { until: ['svc', 'web'] }] }).setup).toMatchObject([
      'ls',
      { until: { name: 'service.exists(web,true)' } },
    ]);
  });
});

test('any JSON reads the same after its migration', async () => {
  const word = fc.constantFrom(
    'conv',
    'ask',
    'both',
    'seen',
    'lasting',
    'spec',
    'power',
    'web',
    2,
    false,
    null,
    question,
  );
  const key = fc.constantFrom('check', 'text', 'all', 'seen', 'type', 'line', 'until', 'id', 'managers', 'question');
  const { value } = fc.letrec<{ value: unknown }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      word,
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(key, tie('value'), { maxKeys: 2 }),
    ),
  }));
  const list = fc.array(value, { maxLength: 3 });
  const step = fc.record(
    { checks: list, solution: list, words: value, questions: value },
    { requiredKeys: ['checks'] },
  );
  const exercise = fc.record({ hosts: value, steps: fc.array(step, { maxLength: 2 }) }, { requiredKeys: ['steps'] });
  const property = fc.property(exercise, (given) => {
    const result = readExercise(JSON.stringify(given));
    expect('mistakes' in result ? result.mistakes.length : result.lesson.steps.length).toBeGreaterThan(0);
    const migrated = migrateExercise(given);
    expect('mistakes' in readExercise(JSON.stringify(migrated))).toBe('mistakes' in result);
  });
  await fc.assert(property, { seed: 16, numRuns: 300 });
});
