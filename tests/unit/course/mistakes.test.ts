import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { lab, mistakesOf, sample, text } from './sample.ts';

describe('a mistake in the text names its line and what to do', () => {
  test.each([
    ['One copy', "import x from 'y'\n\nOne copy", /:6: Lessons can't contain imports/],
    ['One copy', 'One {1 + 1} copy', /:6: Lessons can't contain imports or expressions/],
    ['One copy', 'One {worker token} copy', /:6: .*To show a brace/],
    ['One copy', 'If a <3 copy', /:6: .*To show a "<"/],
    ['One copy', 'Use <container-id> as a', /:6: .*put it in backticks/],
    ['One copy', '<!-- a --> copy', /:6: MDX has no HTML comments/],
    ['One copy', '<script>alert(1)</script>', /:6: There is no tag <script>/],
    ['One copy', '[a](javascript:alert)', /:6: A link must be relative/],
    ['One copy', '![a](../course.yaml)', /:6: Copy the picture/],
    ['One copy', '![a](gone.png)', /:6: There is no picture "gone.png"/],
    ['One copy', '<Output of="tasks" />', /:6: <Output> belongs inside a <Step>/],
    ['title: Scaling', 'title: Scaling\ntitel: A', /:3: There is no field "titel" here. Did you mean "title"\?/],
    ['title="Create a service"', 'title={name}', /:8: Write the value as plain text/],
    [' title="Create a service"', '', /:8: <Step> needs the attribute title/],
    ['id="create"', 'id="make"', /:8: Add "make" with its checks to "steps" in lab.yaml/],
    ['One copy', 'Use <SERVICE-ID> here', /:6: .*placeholder, put it in backticks/],
    ['</Step>', '', /:8: Expected a closing tag for `<Step>`/],
    ['answer="spread"', 'answer="spraed"', /:10: No <Option> has the id "spraed". Did you mean "spread"\?/],
    [' answer="spread"', '', /:10: Name the correct option/],
    ['sh run', 'sh run host=swarm-wroker1', /:21: There is no host "swarm-wroker1".* Did you mean "swarm-worker1"\?/],
    ['web \\', 'web', /:21: End the line before "--replicas 2 nginx" with \\/],
    ['of="tasks"', 'of="rows"', /:26: Add "rows" to this step's outputs/],
    ['<Hint>Use `--replicas`.</Hint>', '<Hnit>A</Hnit>', /:29: There is no tag <Hnit>. Did you mean "Hint"\?/],
    ['<Hint>Use `--replicas`.</Hint>', '<Check id="a">A</Check>', /:29: Add "id: a" to a check in lab.yaml/],
    ['</Step>', '</Step>\n\nThe end.', /:33: This text is outside the steps/],
  ])('%s → %s', async (before, after, message) => {
    const mistakes = await mistakesOf({ 'scaling/en.mdx': text.replace(before, after) });
    expect(mistakes.filter((each) => each.startsWith('scaling/en.mdx')).join('\n')).toMatch(message);
  });

  test('a translation with other commands', async () => {
    expect(await mistakesOf({ 'scaling/ko.mdx': text.replace('--replicas 2', '--replicas 3') })).toEqual([
      'scaling/ko.mdx:8: The commands of this step differ from those in en.mdx: en.mdx:22 has `docker service create --name web --replicas 2 nginx`, but ko.mdx:22 has `docker service create --name web --replicas 3 nginx`. Make them the same.',
    ]);
  });
});

describe('a mistake in YAML names its line and what to do', () => {
  test.each([
    ['minutes: 5', 'minutes: five', /:1: "minutes" must be a/],
    ['minutes: 5', 'setup:\n  - echo a: b', /:2: .*Put the whole command in quotes/],
    ['minutes: 5', 'setup:\n  - { pwoer: off }', /:2: There is no action "pwoer".* Did you mean "power"\?/],
    ['minutes: 5', 'setup:\n  - { power: off }', /:2: "host" is missing/],
    ['minutes: 5', 'setup:\n  - { power: off, host: db }', /:2: There is no host "db"/],
    ['minutes: 5', 'setup:\n  - { file: /a, from: ../course.yaml }', /:2: There is no file "files\/..\/course.yaml"/],
    ['minutes: 5', 'setup:\n  - host: @web', /:2: .*put it in quotes/],
    ['minutes: 5', 'hosts: [a, a]', /:1: Two hosts have the name a/],
    ['minutes: 5', 'minutes：5', /:1: .*full-width colon or space/],
    ['    checks:', '\tchecks:', /:4: Tabs are not allowed/],
    ['running: 2', 'image: a: b', /:5: .*put it in quotes/],
    ['running: 2', 'runing: 2', /:5: .*"runing".*"running"/],
    ['{ service: web, running: 2 }', 'question: where', /:5: Add <Question id="where">/],
    ['outputs:', 'output:', /:6: There is no field "output" here. Did you mean "outputs"\?/],
    ['mark: Running', 'mark: (Running', /:9: "mark" must be a regular expression/],
  ])('%s → %s', async (before, after, message) => {
    const mistakes = await mistakesOf({ 'scaling/lab.yaml': lab.replace(before, after) });
    expect(mistakes.filter((each) => each.startsWith('scaling/lab.yaml')).join('\n')).toMatch(message);
  });

  test.each([
    ['course.yaml', sample['course.yaml'].replace('scaling', 'scalign'), /^course.yaml:4: .*Did you mean "scaling"/],
    ['scaling/lab.yaml', undefined, /^scaling\/lab.yaml:1: This file is missing/],
    ['scaling/tests.yaml', 'make: {}', /^scaling\/tests.yaml:1: There is no step "make"/],
    ['scaling/files/a.bin', new Uint8Array([255, 0, 200]), /^scaling\/files\/a.bin:1: .*Save it as UTF-8/],
    ['scaling/en.mdx', 'a'.repeat(300_000), /^scaling\/en.mdx:1: This file is larger than 256 KB/],
  ])('in %s', async (name, content, message) => {
    expect(await mistakesOf({ [name]: content })).toEqual([expect.stringMatching(message)]);
  });
});

test('two lessons with the same number are told a free one', async () => {
  expect(await mistakesOf({ 'other/en.mdx': text, 'other/lab.yaml': `number: 1\n${lab}` })).toEqual([
    'scaling/lab.yaml:1: "other" also has the number 1. Give the newer of the two "number: 2".',
    'other/lab.yaml:1: "scaling" also has the number 1. Give the newer of the two "number: 2".',
  ]);
});

test(
  'whatever is cut from a file or typed into it, the course loads or its mistakes have a place',
  { tags: 'slow' },
  async () => {
    const typed = fc.constantFrom(
      '',
      '\n',
      '\n\n',
      '<',
      '{',
      '}',
      '"',
      ': ',
      '- ',
      '`',
      '*a',
      '</Step>',
      '<Goal>',
      '한',
    );
    const edit = fc.tuple(fc.constantFrom(...Object.entries(sample)), fc.nat(500), fc.nat(30), typed);
    const property = fc.property(edit, async ([[name, content], position, length, insertion]) => {
      const at = position % content.length;
      for (const mistake of await mistakesOf({ [name]: content.slice(0, at) + insertion + content.slice(at + length) }))
        expect(mistake).toMatch(/^[\w/]+\.(mdx|yaml):[1-9]\d*: (?!.*undefined)\S/);
    });
    await fc.assert(property, { seed: 1, numRuns: 200 });
  },
);

test('each misspelling in a file gets a message of its own', async () => {
  const misspelled = `${lab.replace('minutes', 'minuts').replace('checks', 'chekcs').replace('running', 'runing')}hots: [a]\n`;
  expect(await mistakesOf({ 'scaling/lab.yaml': misspelled })).toEqual([
    'scaling/lab.yaml:1: There is no field "minuts" here. Did you mean "minutes"?',
    'scaling/lab.yaml:4: There is no field "chekcs" here. Did you mean "checks"?',
    'scaling/lab.yaml:5: "service" has no field "runing". Did you mean "running"?',
    'scaling/lab.yaml:10: There is no field "hots" here. Did you mean "hosts"?',
  ]);
});

test.each([
  ['{ service: web, for: 15 }', '"for" must be a duration with its unit, such as 15s or 1m30s, not 15.'],
  ['[conv, web, 2]', 'Checks are no longer written as lists. Write this one as { service: web, running: 2 }.'],
  [
    "seen: [running, web, '>=', 2]",
    'Checks are no longer written as lists. Write this one as { tasks: web, running: ">= 2" }.',
  ],
  ['[ask, { question: Why? }]', 'Checks are no longer written as lists. Write this one as { question: ID }.'],
  ['[convv, web]', 'Item 1 must be a check, such as { "service": "web", "running": 3 }, not a list.'],
])('the mistake in the check %s is a whole sentence', async (check, sentence) => {
  const yaml = `steps:\n  create:\n    checks:\n      - ${check}\n`;
  expect(await mistakesOf({ 'scaling/lab.yaml': yaml })).toContain(`scaling/lab.yaml:4: ${sentence}`);
});

test.each(['__proto__: 1', '~: 1', '[a]: 1', 'x: &x { y: *x }'])('the odd field "%s" is a mistake', async (field) => {
  expect(await mistakesOf({ 'scaling/lab.yaml': `${lab}${field}\n` })).toEqual([expect.stringContaining('no field')]);
});

test('binary data in place of a mapping is a mistake', async () => {
  expect(await mistakesOf({ 'scaling/lab.yaml': 'steps:\n  create: !!binary aGk=\n' })).toEqual([
    'scaling/lab.yaml:2: This must be a mapping, with a "name: value" on each line.',
  ]);
});

test.each([
  [`a: &a [x]\nb: [${'*a, '.repeat(101)}]`, /:2: Aliases repeat one value more than 100 times/],
  ['a: 1\nb: *a', /:2: Define the anchor &a before the alias \*a/],
])('a mistake with aliases names its line and what to do: %#', async (yaml, message) => {
  expect((await mistakesOf({ 'scaling/lab.yaml': yaml })).join('\n')).toMatch(message);
});
