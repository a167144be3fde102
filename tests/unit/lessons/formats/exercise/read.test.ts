import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { advanceTo } from '../../../../../src/lab/index.ts';
import { readExercise, type Exercise } from '../../../../../src/lessons/formats/exercise/index.ts';
import { prove } from '../../../../../src/lessons/formats/exercise/prove.ts';
import { mistakeLine } from '../../../../../src/validation/mistake.ts';

const scaling = {
  title: 'Scale the shop',
  lang: 'de',
  hosts: 3,
  setup: ['docker service create --name shop --replicas 2 nginx'],
  steps: [
    {
      id: 'six',
      title: 'Run six tasks',
      text: 'Skaliere `shop` auf sechs Tasks.',
      checks: [
        { service: 'shop', running: 6 },
        { tasks: 'shop', balanced: true, id: 'even' },
      ],
      words: { even: 'gleichmäßig verteilt' },
      solution: ['docker service scale shop=6'],
    },
  ],
};

const read = (value: unknown): Exercise => {
  const exercise = readExercise(typeof value === 'string' ? value : JSON.stringify(value));
  if ('mistakes' in exercise) throw new Error(JSON.stringify(exercise.mistakes));
  return exercise;
};

const mistakes = (value: unknown): readonly string[] => {
  const exercise = readExercise(typeof value === 'string' ? value : JSON.stringify(value));
  return 'mistakes' in exercise ? exercise.mistakes.map((each) => mistakeLine(each)) : [];
};

function isJson(text: string): boolean {
  try {
    return JSON.parse(text) !== undefined;
  } catch {
    return false;
  }
}

async function problems(value: unknown): Promise<string[]> {
  const work = prove(read(value));
  for (;;) {
    const next = work.next();
    if (next.done) return next.value.map(({ place, what }) => `${place}: ${what.en}`);
    await advanceTo(next.value, next.value.now);
  }
}

describe('an exercise', () => {
  it('has the hosts, texts and checks that its writer gave it', () => {
    const { lesson, lang, texts } = read(scaling);
    expect(lesson.start).toMatchObject({ swarm: ['swarm-manager', 'swarm-worker1', 'swarm-worker2'] });
    expect(lesson.steps[0]!.checks.map(({ name }) => name)).toEqual([
      'service.running(shop,=,6)',
      'tasks.balanced(shop,true)',
    ]);
    expect([lang, texts.get('six')?.ko, lesson.steps[0]!.checks[1]!.words?.en]).toEqual([
      'de',
      'Skaliere `shop` auf sechs Tasks.',
      'gleichmäßig verteilt',
    ]);
  });

  it('can give the same check different words in different steps', () => {
    const steps = ['before', 'after'].map((text) => ({
      title: 'a',
      checks: [{ swarm: { leader: true }, id: 'led' }],
      words: { led: text },
      solution: ['ls'],
    }));
    expect(read({ steps }).lesson.steps.map(({ checks }) => checks[0]!.words?.en)).toEqual(['before', 'after']);
  });

  it('may be nothing but hosts and commands', () => {
    const { lesson, run } = read({ hosts: ['a', { name: 'b', cpus: 4 }], swarm: ['a'], run: ['docker node ls'] });
    expect(lesson.start).toMatchObject({ hosts: [{ name: 'a' }, { name: 'b', cpus: 4 }], swarm: ['a'] });
    expect([lesson.steps.length, lesson.steps[0]!.checks, run]).toEqual([1, [], ['docker node ls']]);
  });

  it('runs images of its writer, and is told what is wrong with them', { tags: 'slow' }, async () => {
    const images = { 'registry.example/shop': { port: 8080, answers: { '*': 'ours' }, tags: ['1.0'] } };
    const step = {
      title: 'Run the shop',
      checks: [
        { service: 'shop', running: 1 },
        { port: 80, host: 'swarm-manager', answered: 1 },
      ],
      solution: [
        'docker service create --name shop -p 80:8080 registry.example/shop:1.0',
        'curl -s swarm-manager | grep ours',
      ],
    };
    expect(await problems({ images, steps: [step] })).toEqual([]);
    const others = { 'registry.example/shop': { tags: ['2.0'] } };
    expect(await problems({ images: others, steps: [step] })).toEqual(['steps[0].solution[0]: does not end']);
    expect(mistakes({ images: { shop: { port: 'x' } } })).toEqual([
      'images["shop"].port: must be a port or a list of ports, not "x"',
    ]);
  });

  it.each([true, false, undefined])('keeps a diagnosis of %s', (diagnosis) =>
    expect(read({ steps: [{ ...scaling.steps[0], diagnosis }] }).lesson.steps[0]!.diagnosis).toBe(diagnosis),
  );

  it('can switch off all help', () => {
    const [six] = scaling.steps;
    expect(read({ steps: [{ ...six, unaided: true }] }).lesson.steps[0]!.unaided).toBe(true);
    expect(read({ steps: [{ ...six, hint: 'Look.' }] }).lesson.steps[0]).toMatchObject({ hint: { en: 'Look.' } });
    expect(read(scaling).lesson.steps[0]!.unaided).toBeUndefined();
    expect(mistakes({ steps: [{ ...six, hint: true }] })).toEqual(['steps[0].hint: must be a string ("…"), not true']);
  });

  it('is read with the byte order mark that Windows editors write', () => {
    expect(read(`\ufeff${JSON.stringify(scaling)}`).lesson.title.en).toBe('Scale the shop');
  });

  it.each<[string, unknown, string]>([
    ['a list', [], 'exercise: must be an object'],
    ['an unknown field', { step: [] }, 'exercise: has no field "step". Its fields are swarmbox, title'],
    ['another version', { swarmbox: 2 }, 'swarmbox: must be 1'],
    ['too many hosts', { hosts: 500 }, 'hosts: must be a whole number from 1 to 9, not 500'],
    [
      'a fault that also waits',
      { setup: [{ disk: 'full', host: 'swarm-manager', until: { service: 'a' } }] },
      'setup[0]: has no field "disk"',
    ],
    ['two hosts of one name', { hosts: ['a', 'a'] }, 'hosts[1]: two hosts have the name a'],
    ['a swarm of other hosts', { hosts: 1, swarm: ['b'] }, 'swarm[0]: there is no host "b"'],
    ['an unknown action', { setup: [{ pwoer: 'off' }] }, 'Did you mean "power"?'],
    ['a file from a folder', { setup: [{ file: '/a', from: 'a' }] }, 'setup[0].from: an exercise has no files/ folder'],
    [
      'a host that is not there',
      { steps: [{ title: 'a', checks: [{ node: 'w9', idle: true }] }] },
      "steps[0].checks[0].node: must be one of the lab's hosts (swarm-manager",
    ],
    [
      'a mistake in a check within a check',
      { steps: [{ title: 'a', checks: [{ seen: { service: 'a', runing: 1 } }] }] },
      'steps[0].checks[0].seen.runing: "service" has no field "runing"',
    ],
    [
      'a question without a text',
      { steps: [{ title: 'a', checks: [{ question: 'why' }] }] },
      'steps[0].checks[0]: add "why" to the step\'s "questions"',
    ],
    [
      'words without a check',
      { steps: [{ title: 'a', words: { up: 'It is up' } }] },
      'steps[0].words.up: isn\'t used. Add "id": "up" to',
    ],
    ['no title', { steps: [{}] }, 'steps[0].title: is missing. It must be a string'],
    ['no solution', { steps: [{ title: 'a', checks: [{ service: 'web' }] }] }, 'steps[0].solution: is missing'],
    ['a command for no host', { setup: [{ host: 'x', run: 'ls' }] }, 'setup[0].host: there is no host "x"'],
    ['a relative path', { setup: [{ file: 'a.yaml', content: '' }] }, 'setup[0].file: must be an absolute path'],
    ['a fault of a host that is not there', { setup: [{ power: 'off', host: 'x' }] }, 'setup[0]: there is no host "x"'],
    [
      'a name of JavaScript',
      { steps: [{ title: 'a', checks: [['constructor']] }] },
      'steps[0].checks[0]: must be a check',
    ],
  ])('names the place of %s', (_, value, message) => {
    expect(mistakes(value).join('\n')).toContain(message);
  });

  it('is refused when it is 10 MB long', () => {
    expect(mistakes(`{"title":"${'a'.repeat(10_000_000)}"}`)).toEqual(['exercise: is longer than 256 KB']);
  });

  it.each([
    ['{\n  "hosts": 3,\n}', 'line 3, column 1: remove the comma before }'],
    ['{ “hosts”: 3 }', 'line 1, column 3: JSON needs straight double quotes ("), not “'],
    ["{ 'hosts': 3 }", `line 1, column 3: JSON needs straight double quotes ("), not '`],
    ['{ // three\n "hosts": 3 }', "line 1, column 3: JSON doesn't allow comments"],
    ['{ "hosts": 3', 'line 1, column 13: the JSON ends unexpectedly'],
    ['{ "text": "one\ntwo" }', "line 1, column 11: this string isn't closed on its line"],
    ['{\r\n\u00a0"hosts": 3 }', "line 2, column 1: JSON doesn't allow this kind of space (U+00A0)"],
    ['{ "title": "C:\\docs" }', 'line 1, column 12: this string has an invalid escape sequence'],
    ['{ "hosts" 3 }', 'line 1, column 11: unexpected "3 }"'],
    ['[1, 2}', 'line 1, column 6: unexpected "}"'],
    ['{} {}', 'line 1, column 4: unexpected "{}"'],
    ['{"a": 1 "b": 2}', 'line 1, column 9: add a comma before this'],
    ['', 'line 1, column 1: the JSON ends unexpectedly'],
  ])('tells where the JSON is wrong: %j', (text, message) => {
    expect(mistakes(text)[0]).toContain(message);
  });

  it('survives more open brackets than the stack has room for', () => {
    expect(mistakes('['.repeat(200_000))).toEqual(['exercise: is nested too deeply']);
  });

  it('is told only the first of very many wrong tags', () => {
    const tags = ['1', ...Array<number>(128_000).fill(0)];
    expect(mistakes({ images: { a: { tags } } })).toEqual(['images["a"].tags[1]: must be a string ("…"), not 0']);
  });

  it('has a position for whatever JSON.parse refuses', async () => {
    const json = JSON.stringify(scaling, null, 1);
    const typo = fc.constantFrom(...'",:{}[]\\/\'\n\t\u00a0\u2028-0.e'.split(''), '');
    const property = fc.property(fc.nat(json.length), typo, fc.nat(2), (at, typed, lost) => {
      const text = json.slice(0, at) + typed + json.slice(at + lost);
      expect(/^line \d+, column \d+: /.test(mistakes(text)[0] ?? '')).toBe(!isJson(text));
    });
    await fc.assert(property, { seed: 64, numRuns: 200 });
  });

  it('is told all of its mistakes at once', () => {
    const steps = [{ id: 'a', titel: 'a', checks: [{ service: 'web' }, {}] }, { id: 'a', title: 'b' }, null];
    expect(mistakes({ minutes: 0, steps }).map((each) => each.split(':')[0])).toEqual([
      'minutes',
      'steps[0].title',
      'steps[0].checks[1]',
      'steps[0]',
      'steps[0].solution',
      'steps[2]',
      'steps[1].id',
    ]);
    expect(mistakes({ titel: 'a' })[0]).toMatch(/Did you mean "title"\?$/);
  });

  it('keeps images as they are written, because saved labs depend on it', () => {
    const images = { shop: { tags: ['1'], port: 80 } };
    expect(JSON.stringify(read({ images }).lesson.own)).toBe(JSON.stringify({ images }));
  });
});

describe('a proof', () => {
  it('finds nothing where the exercise starts unsolved and its solution solves it', async () => {
    expect(await problems(scaling)).toEqual([]);
  });

  it('gives a reason once, even if several fields of a check fail for it', async () => {
    const step = { title: 'Run', checks: [{ service: 'wbe', mode: 'global', running: 1 }], solution: ['true'] };
    expect(await problems({ steps: [step] })).toEqual([expect.stringContaining('no service named `wbe`')]);
  });

  it('names a command that does not end, and a condition that is never met', async () => {
    expect(await problems({ setup: ['true', 'sleep 1h'] })).toEqual(['setup[1]: does not end']);
    const step = {
      title: 'Wait',
      setup: [{ until: { service: 'shop' } }],
      checks: [{ service: 'web' }],
      solution: ['true'],
    };
    expect(await problems({ steps: [step] })).toEqual(['steps[0].setup[0]: times out waiting until: `shop` exists']);
  });

  it('shows the line that names an error, not the advice after it', async () => {
    const setup = ['docker service create --replica 2 nginx', 'docker service ps', 'ls --nope', 'echo a \\\n  b'];
    const step = { title: 'Create', checks: [{ service: 'b' }], solution: ['docker service create --nme b nginx'] };
    expect(await problems({ hosts: 1, setup, steps: [step] })).toEqual([
      'setup[0]: exit 125: unknown flag: --replica',
      expect.stringMatching(/^setup\[1\]: exit 1: .* requires at least 1 argument/),
      expect.stringMatching(/^setup\[2\]: exit 2: ls: .*nope/),
      'steps[0].solution[0]: exit 125: unknown flag: --nme',
      expect.stringMatching(/^steps\[0\]\.checks\[0\]: not met/),
    ]);
  });

  it('ends for a command that computes without end', { tags: 'full' }, async () => {
    expect(await problems({ hosts: 1, setup: ['while :; do :; done'] })).toEqual(['setup[0]: does not end']);
  });

  it('needs no solution for a question, and finds it unanswered at the start', async () => {
    const question = { question: 'How many?', options: { a: 'two', b: 'three' }, answer: 'b', reason: 'Count them.' };
    const step = { title: 'Count the nodes', checks: [{ question: 'many' }], questions: { many: question } };
    expect(await problems({ steps: [step] })).toEqual([]);
    const both = { ...step, checks: [...step.checks, { service: 'web' }] };
    expect(mistakes({ steps: [both] }).join()).toContain('steps[0].solution: is missing');
  });

  it('finds a step that is solved already, one that its solution does not solve, and a command that fails', async () => {
    const six = { ...scaling.steps[0], words: {} };
    expect(
      await problems({
        ...scaling,
        setup: [...scaling.setup, 'docker service scale shop'],
        steps: [
          { ...six, checks: [{ service: 'shop' }] },
          { ...six, id: 'seven', checks: [{ service: 'shop', running: 7 }] },
        ],
      }),
    ).toEqual([
      expect.stringMatching(/^setup\[1\]: exit 1: /),
      'steps[0].checks: all hold before the reader has done anything',
      expect.stringMatching(/^steps\[1\]\.checks\[0\]: not met by the solution: /),
    ]);
  });
});

it('reads the exercise that docs/reference/embedding-api.md shows', async () => {
  const [, example = ''] =
    /<script type="application\/json">([\s\S]*?)<\/script>/.exec(
      readFileSync('docs/reference/embedding-api.md', 'utf8'),
    ) ?? [];
  expect(await problems(example)).toEqual([]);
});

it('has Engine 28 unless it chooses 29', () => {
  const read = (engine: unknown) => readExercise(JSON.stringify({ engine }));
  expect(read(29)).toMatchObject({ lesson: { start: { engine: 29 } } });
  expect(read(28)).not.toHaveProperty('lesson.start.engine');
  expect(read(undefined)).not.toHaveProperty('lesson.start.engine');
  expect(read('29.7')).toMatchObject({ mistakes: [{ path: ['engine'] }] });
});

describe('advice', () => {
  const withStep = (step: object) => ({ ...scaling, steps: [{ ...scaling.steps[0], ...step }] });
  const questions = { why: { question: 'Why?', options: { a: 'A', b: 'B' }, answer: 'a', reason: 'Because.' } };

  it("doesn't blame a question for a check that the solution fails", async () => {
    const checks = [{ service: 'shop', running: 7 }, { question: 'why' }];
    expect(await problems(withStep({ checks, words: {}, questions }))).toEqual([expect.stringContaining('checks[0]')]);
  });

  it('says how to wait', () => {
    expect(mistakes(withStep({ setup: [{ wait: '10s' }] }))).toEqual([expect.stringContaining('"sleep 10"')]);
  });

  it('says whose field it is before it offers another', () => {
    expect(mistakes(withStep({ checks: [{ service: 'shop', running: 6, node: 'a' }], words: {} }))).toEqual([
      expect.stringContaining('It is a field of "tasks". Did you mean "mode"?'),
    ]);
  });
});

describe('a text in the wrong place gets one message, which shows the right one', () => {
  const two = { service: 'shop', running: 2 };
  const who = { question: 'Who?', options: { a: 'A', b: 'B' }, answer: 'a', reason: 'So.' };
  const [named, asked] = [[{ ...two, id: 'two' }], [{ question: 'who' }]];
  it.each([
    [{ checks: [{ ...two, words: 'Two' }] }, /checks\[0\]\.words: .*"id": "ID".*"words": \{ "ID": "…" \}/],
    [{ checks: [{ ...two, id: 'two', text: 'Two' }] }, /checks\[0\]\.text: .*"words": \{ "two": "…" \}/],
    [{ checks: [two], words: ['Two'] }, /words: .*"words": \{ "ID": "…" \}/],
    [{ checks: named, words: 'Two' }, /words: .*"words": \{ "two": "…" \}/],
    [{ checks: named, words: { en: 'Two', ko: '둘' } }, /words: .*"words": \{ "two": "…" \}/],
    [{ checks: named, words: { tow: 'Two' } }, /words\.tow: .*Did you mean "two"\?/],
    [{ checks: [who] }, /checks\[0\]: .*"question": "ID".*"questions": \{ "ID": \{ "question"/],
    [{ checks: [{ question: who }] }, /checks\[0\]: .*"questions": \{ "ID": \{ "question"/],
    [{ checks: asked, questions: [who] }, /questions: .*"questions": \{ "who": \{ "question"/],
    [{ checks: asked, questions: who }, /questions: .*"questions": \{ "who": \{ "question"/],
    [{ checks: asked, questions: { woh: who } }, /questions\.woh: .*Did you mean "who"\?/],
    [{ checks: asked, questions: { who: { ...who, options: ['A', 'B'] } } }, /options: .*\{ "a": "…", "b": "…" \}/],
  ])('%j', (step, message) =>
    expect(mistakes({ steps: [{ title: 'A', solution: ['true'], ...step }] })).toEqual([
      expect.stringMatching(message),
    ]),
  );
});
