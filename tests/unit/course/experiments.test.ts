import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { experimentsDocPath } from '../../../scripts/generate/lessons-doc.ts';
import { RecordedRun } from '../../../src/client/player/recorded-run.ts';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { fillIn } from '../../../src/course/lab/choices.ts';
import { proveExperiment } from '../../../src/course/prove/prove-experiments.ts';
import { advanceTo, createLab } from '../../../src/lab/index.ts';
import { experimentsIn } from '../../../src/lessons/model/document.ts';
import { describeExperiment } from '../../../src/ui/experiment/describe.ts';
import { mistakesOf, text, writeCourse, lab, type Files } from './sample.ts';

const tag = (labels = '') => `<Experiment id="try" title="Try it">\n\nWhich is best?\n\n${labels}\n\n</Experiment>`;
const named = (kind: string, ...ids: string[]): string =>
  ids.map((id) => `<${kind} id="${id}">${id}</${kind}>`).join('\n');

/** The sample course with the experiment `try`, whose first field is on line 12. */
const withExperiment = (fields: string, labels = ''): Files => ({
  'scaling/en.mdx': text.replace('<Goal>', `${tag(labels)}\n\n<Goal>`),
  'scaling/lab.yaml': `${lab}experiments:\n  try:\n${fields.trim().replace(/^/gm, '    ')}\n`,
});

async function read(files: Files) {
  const folder = writeCourse(files);
  const { experiments, documents } = await loadCourse(folder);
  const [spec, node] = [experiments[0]!, experimentsIn(documents.get('scaling')!.en)[0]!];
  return { spec, node, prove: () => proveExperiment(spec, new DiskFolder(join(folder.root, 'scaling'))) };
}

describe('choices', () => {
  test('stand for words, whole values and any number of actions, with or without quotes', async () => {
    const { spec } = await read(
      withExperiment(
        `
choices:
  size: { one: [solo], two: [solo, other] }
  fault:
    none: []
    power: [{ power: off, host: solo }, { wait: 2s }]
  flag: { off: '', on: '-e A={flag}\${flag}' }
hosts: {size}
events:
  - docker run -d {flag} nginx
  - {fault}`,
        named('Choice', 'size', 'fault', 'flag'),
      ),
    );
    const [first, last] = [spec.combinations[0]!, spec.combinations.at(-1)!];
    expect(spec.combinations.map(({ options }) => options.join()).slice(0, 3)).toEqual([
      'one,none,off',
      'one,none,on',
      'one,power,off',
    ]);
    expect([first, last].map(({ start }) => start.swarm)).toEqual([['solo'], ['solo', 'other']]);
    expect(first.events).toEqual([{ action: 'docker run -d nginx', index: 0 }]);
    expect(last.events).toEqual([
      { action: 'docker run -d -e A={flag}${flag} nginx', index: 0 },
      { action: { type: 'power', host: 'solo', on: false }, index: 1 },
      { action: { wait: 2_000_000 }, index: 1 },
    ]);
  });

  test('can have several fields, and contain other choices', () => {
    const values = new Map<string, unknown>([
      ['store', { flag: '--secret key', file: '/run/secrets/key' }],
      ['reader', 'cat {store.file}'],
    ]);
    const mismatches: string[] = [];
    const filled = fillIn(['run {store.flag}', '{reader}', '{store.path}'], values, (_, text) => mismatches.push(text));
    expect(filled).toEqual(['run --secret key', 'cat /run/secrets/key']);
    expect(mismatches).toEqual([expect.stringContaining('needs a field "path"')]);
  });

  test('leave everything else as it is', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        expect(fillIn(value, new Map([['no-such-choice', 1]]), () => expect.unreachable())).toEqual(value);
      }),
    );
  });
});

test.each([
  [
    'choices: { a: [1, 2, 3, 4], b: [1, 2, 3, 4], c: [1, 2, 3, 4] }\nevents: ["echo {a} {b} {c}"]',
    '',
    /lab\.yaml:12: These choices make 4 × 4 × 4 = 64 combinations.*limit is 48/,
  ],
  ['choices: { a: [1, 2], b: [1, 2], c: [1, 2], d: [1, 2] }\nevents: [ls]', '', /:12: .*can have 3 choices/],
  ['choices: { a: [1, 1] }\nevents: ["echo {a}"]', '', /:12: A choice needs at least two different/],
  ['choices: { size: [1, 2] }\nevents: [ls]', named('Choice', 'size'), /:12: .*Write \{size\} where/],
  ['choices: { size: [1, 2] }\nevents: ["echo {sise}"]', named('Choice', 'size'), /:13: .*Did you mean \{size\}/],
  [
    'choices: { size: [1, 2] }\nevents:\n  - echo {size}\n  - echo {Size}',
    named('Choice', 'size'),
    /:15: .*mean \{size\}/,
  ],
  ['choices: { v: [1.0, 1.1] }\nevents: ["echo {v}"]', named('Choice', 'v'), /:12: YAML reads 1\.0 as the number 1\./],
  ['choices: { v: [1, 2] }\nevents: [echo {v}]', named('Choice', 'v'), /:13: .*braces.*quotes/],
  ['events: [ls]\nlength: 60', '', /:13: "length" must be a duration with its unit/],
  ['events:\n  - sleep: 10s', '', /:13: .*"wait: 10s"/],
  [
    'choices: { a: [one, two] }\nevents: ["echo {a}"]',
    '<Choice id="a">\n  A\n  <Option id="tow">2</Option>\n</Choice>',
    /en\.mdx:34: lab\.yaml has no option "tow"/,
  ],
  [
    'choices: { a: { x: [ls], y: [] } }\nevents: ["echo {a}"]',
    named('Choice', 'a'),
    /:12: \{a\} is used inside a text/,
  ],
  ['choices: { a: [1, 2] }\nevents: ["echo {a}"]', '', /en\.mdx:\d+: Add <Choice id="a">/],
  ['events: [ls]', named('Result', 'time'), /en\.mdx:\d+: lab\.yaml has no result "time"/],
  ['events:\n  - { power: off, host: worker1 }', '', /:13: There is no host "worker1"/],
  ['events: [ls]\nlength: 1h', '', /:13: "length" must be between 5s and 10m/],
  ['events: [ls]\nresults: { n: { requests: failed } }', named('Result', 'n'), /:13: There are no requests to count/],
  ['events: [ls]\nresults: { n: { untill: x } }', named('Result', 'n'), /:13: A result needs.*"until"/],
  [
    'events: [ls]\nresults: { n: { run: ls } }\nexpects: [{ m: 1 }]',
    named('Result', 'n'),
    /:14: There is no result "m"/,
  ],
  [
    'events: [ls]\nresults: { n: { until: { service: a } } }\nexpects: [{ n: soon }]',
    named('Result', 'n'),
    /:14: "n" must be seconds/,
  ],
])('a mistake is named at its line: %s', async (fields, labels, message) => {
  expect(await mistakesOf(withExperiment(fields, labels))).toEqual([expect.stringMatching(message)]);
});

test('an experiment needs both its tag and its entry', async () => {
  const files = withExperiment('events: [ls]');
  expect(await mistakesOf({ ...files, 'scaling/lab.yaml': lab })).toEqual([expect.stringMatching(/Add "try" to/)]);
  expect(await mistakesOf({ ...files, 'scaling/ko.mdx': text })).toEqual([
    expect.stringMatching(/ko\.mdx has no <Exp/),
  ]);
});

describe('running it', () => {
  const scaling = `
choices: { n: [2, 0] }
setup:
  - docker service create --name web -p 80:80 nginx
  - visitors: 80
events:
  - docker service scale web={n}
length: 15s
results:
  failed: { requests: failed }
  up: { until: { service: web, running: 2 } }
`;
  const labels = `${named('Choice', 'n')}\n${named('Result', 'failed', 'up')}`;

  test('measures its results, and has a script that leads to the cluster of any recorded moment', async () => {
    const { spec, node, prove } = await read(withExperiment(scaling, labels));
    const runs = await prove();
    const [grown, emptied] = runs.map(({ results }) => results.map(({ value }) => value));
    expect(grown).toEqual([0, expect.toSatisfy((seconds: number) => seconds > 0 && seconds < 5)]);
    expect(emptied).toEqual([expect.toSatisfy((count: number) => count > 25 && count <= 30), null]);

    const { script, recording, origin } = runs[0]!;
    const [copy, at] = [createLab(script.header), origin + 700_000];
    copy.replay(script.lines);
    await advanceTo(copy, at);
    expect(new RecordedRun(recording).momentAt(at).view).toEqual(copy.view());

    expect(describeExperiment(spec, node, runs, 'en').combinations[1]!.actions).toEqual([
      { pieces: ['docker service scale ', 'web=0'], isCommand: true, after: 0 },
    ]);
  });

  test('reads outputs and files at the end, after a pause', async () => {
    const fields = `
events: [{ wait: 3s }, echo first > a; echo last >> a]
length: 5s
results: { said: { run: cat a }, saved: { holds: { file: /root/a, contains: last } } }
expects: [{ said: last, saved: yes }]`;
    const [run] = await (await read(withExperiment(fields, named('Result', 'said', 'saved')))).prove();
    expect(run!.results.map(({ value }) => value)).toEqual(['last', true]);
    expect(run!.events).toEqual([{ after: 0 }, { after: 3_000_000, exit: 0 }]);
  });

  test('reports a claim that is wrong, with the combination', async () => {
    const expects = 'expects:\n  - { when: { n: 2 }, failed: 0, up: < 5s }\n  - { up: < 5s }';
    const { prove } = await read(withExperiment(scaling + expects, labels));
    await expect(prove()).rejects.toThrow(
      /^\S+lab\.yaml:24: With \{ n: 0 \}, the check for "up" never holds, but you expect < 5s\.$/,
    );
  });

  test.each([
    ['setup: [docker node rm nobody]\nevents: [ls]', /:12: This fails with exit 1: .*nobody/],
    ['events:\n  - docker service scale wbe=2', /:13: This command fails with exit 1: .*wbe not found/],
    [
      'events: [docker node rm nobody]\nresults: { n: { run: echo 1 } }\nexpects: [{ n: 2 }]',
      /^\S+:12: This command fails[^\n]*$/,
    ],
    ['events: [visitors: 8080]\nresults: { n: { requests: failed } }', /:13: No requests were sent.*8080/],
    ['events: [docker run -d --name shop nginx]\nfocus: shpo', /:13: .*"shpo".*Did you mean "shop"/],
    ['setup: [docker service create -d --name shop_web nginx]\nevents: [ls]\nfocus: web', /:14: .*mean "shop_web"/],
    ['events: [ls]\nresults: { n: { run: cat none } }', /:13: This command always fails: cat: none/],
    ['events: [ls]\nresults: { n: { until: { service: shpo } } }', /:13: This never holds.*shpo/],
    ['events: [ls]\nresults: { n: { run: echo 12 } }\nexpects: [{ n: 1 }]', /:14: "n" is "12"/],
    ['events:\n  - sleep 20\n  - ls', /:13: This lasts until the experiment ends/],
    ['events:\n  - until: { service: web }\n  - ls', /:13: This still waits .*web/],
  ])('reports what goes wrong: %s', async (fields, message) => {
    const labels = fields.includes('results') ? named('Result', 'n') : '';
    await expect((await read(withExperiment(`${fields}\nlength: 5s`, labels))).prove()).rejects.toThrow(message);
  });

  test('suggests -d for a set-up that waits for a service in vain', { tags: 'slow' }, async () => {
    const { prove } = await read(withExperiment('setup: [docker service create demo/web:2.0-crash]\nevents: [ls]'));
    await expect(prove()).rejects.toThrow(/:12: This does not end\. .*-d/);
  });

  test('shows the lines of a file that depend on a choice', async () => {
    const fields =
      'choices: { n: [1, 2] }\nevents: [{ file: /root/a.yml, content: "same:\\n  replicas: {n}" }]\nlength: 5s';
    const { spec, node, prove } = await read(withExperiment(fields, named('Choice', 'n')));
    const { actions } = describeExperiment(spec, node, await prove(), 'en').combinations[1]!;
    expect(actions.map(({ pieces }) => pieces)).toEqual([['/root/a.yml is saved'], ['', 'replicas: 2']]);
  });

  test('shows the error of a command that only fails with some options', async () => {
    const fields = 'choices: { n: [1, two] }\nevents: ["docker service create -d --replicas {n} nginx"]\nlength: 5s';
    const { spec, node, prove } = await read(withExperiment(fields, named('Choice', 'n')));
    const { combinations } = describeExperiment(spec, node, await prove(), 'en');
    expect(combinations.map(({ actions }) => actions[0]!.error)).toEqual([
      undefined,
      expect.stringMatching(/^invalid argument "two"/),
    ]);
  });

  test("proves the manual's example", async () => {
    const manual = readFileSync(experimentsDocPath, 'utf8');
    const blockOf = (name: string): string => new RegExp(`${name}\\n([^]*?)\`\`\``).exec(manual)![1]!;
    const { prove } = await read({
      'scaling/en.mdx': text.replace('<Goal>', `${blockOf('mdx en.mdx')}\n<Goal>`),
      'scaling/lab.yaml': lab + blockOf('yaml lab.yaml'),
    });
    // As its answer says.
    expect((await prove()).map(({ results }) => results[0]!.value)).not.toContain(0);
  });
});
