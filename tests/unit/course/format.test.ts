import { readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { DiskCache } from '../../../src/course/files/disk-cache.ts';
import { CourseFolder, loadCourse } from '../../../src/course/index.ts';
import { jsonSchemas } from '../../../src/course/json-schemas.ts';
import { allNodes, commandsOfStep } from '../../../src/lessons/model/document.ts';
import { parseText } from '../../../src/lessons/formats/exercise/markup.ts';
import { hintAsMessage } from '../../../src/lessons/model/hints.ts';
import { lab, readSample, sample, text, writeCourse } from './sample.ts';

const inStep = (more: string): string => text.replace('</Step>', `${more}\n\n</Step>`);
const withSetup = (...actions: string[]): string => `${lab}setup:\n${actions.map((each) => `  - ${each}\n`).join('')}`;

test('a lesson takes its words from the MDX and its checks from lab.yaml', async () => {
  const { lesson, step, document } = await readSample();
  expect(lesson).toMatchObject({ id: 'scaling', number: 1, minutes: 5, title: { en: 'Scaling' } });
  expect(step).toMatchObject({
    title: { en: 'Create a service' },
    goal: { en: 'Create `web` with two replicas.' },
    hint: { en: 'Use `--replicas`.' },
    checks: [{ name: 'service.running(web,=,2)' }],
    outputs: { tasks: { run: 'docker service ps web', mark: /Running/ } },
    predictions: { where: { question: { en: 'Where will the "web" tasks run?' }, answer: 'spread' } },
  });
  expect(document.introduction).toEqual([{ type: 'element', tag: 'p', children: ['One copy isn’t enough.'] }]);
  expect(document.steps[0]!.keywords).toEqual(['deploy', 'start']);
  expect(allNodes(document.steps[0]!.body).map(({ type }) => type)).toEqual(['prediction', 'command', 'output']);
});

test("a step's solution is its commands, without those in the explanation afterwards", async () => {
  const afterwards = '<Afterwards>\n\n```sh run\ndocker service rm web\n```\n\n</Afterwards>';
  const { step, document } = await readSample({ 'scaling/en.mdx': inStep(afterwards) });
  expect(step.solution).toEqual(['docker service create --name web --replicas 2 nginx']);
  expect(document.steps[0]!.afterwards).toEqual([{ type: 'command', line: 'docker service rm web' }]);
});

test('a lesson in one language, whichever it is, serves every language of the site', async () => {
  const { lesson } = await readSample({ 'scaling/en.mdx': undefined, 'scaling/pt-BR.mdx': text });
  expect(lesson.title).toEqual({ en: 'Scaling', ko: 'Scaling' });
});

test.each([
  ['Windows line endings and a byte order mark', (clean: string) => `\ufeff${clean.replaceAll('\n', '\r\n')}`],
  ['UTF-16', (clean: string) => Buffer.from(`\ufeff${clean}`, 'utf16le')],
])('files saved with %s give the same lesson', async (_, save) => {
  const files = { ...sample, 'scaling/files/run.sh': 'echo 안녕\n' };
  const saved = Object.fromEntries(Object.entries(files).map(([name, content]) => [name, save(content)]));
  expect(JSON.stringify(await readSample(saved))).toBe(JSON.stringify(await readSample(files)));
});

test('files appear in /root at the start, unless an action writes them', async () => {
  const { lesson } = await readSample({
    'scaling/lab.yaml': withSetup('{ file: /etc/motd, from: later.txt }'),
    'scaling/files/app/shop.yml': 'a',
    'scaling/files/swarm-worker1/notes': 'b',
    'scaling/files/later.txt': 'c',
    'scaling/files/.DS_Store': new Uint8Array([0, 0, 1]),
  });
  expect(lesson.setup).toEqual([
    { type: 'file.write', host: 'swarm-manager', path: '/root/app/shop.yml', content: 'a' },
    { type: 'file.write', host: 'swarm-worker1', path: '/root/notes', content: 'b' },
    { type: 'file.write', host: 'swarm-manager', path: '/etc/motd', content: 'c' },
  ]);
});

test.each([
  ['{ power: off, host: swarm-worker1 }', { type: 'power', host: 'swarm-worker1', on: false }],
  ['{ disk: full, host: swarm-worker1 }', { type: 'disk', host: 'swarm-worker1', full: true }],
  ['{ clock: -2h, host: swarm-worker1 }', { type: 'clock', host: 'swarm-worker1', skew: -7_200_000_000 }],
  ['{ registry: down }', { type: 'registry', reachable: false, slowness: 1 }],
  [
    '{ degrade: [swarm-manager, swarm-worker1], latency: 50ms }',
    { type: 'link.quality', between: ['swarm-manager', 'swarm-worker1'], latency: 50_000, loss: 0 },
  ],
])('reads the action %s', async (action, input) => {
  expect((await readSample({ 'scaling/lab.yaml': withSetup(action) })).lesson.setup).toEqual([input]);
});

test('the usual hosts keep their addresses, and others get free ones', async () => {
  const { lesson } = await readSample({ 'scaling/lab.yaml': `hosts: [db, swarm-worker3]\nswarm: []\n${lab}` });
  expect(lesson.start).toEqual({
    hosts: [
      { name: 'db', address: '192.168.99.107' },
      { name: 'swarm-worker3', address: '192.168.99.106' },
    ],
  });
});

test('Markdown becomes lists, tables, listings and pictures', async () => {
  const markdown = '- 10~15 s, or 5~6\n\n| a |\n| - |\n| b |\n\n```yaml file=a.yml\nx: <y>\n```\n\n![A map](map.svg)';
  const { document } = await readSample({ 'scaling/en.mdx': inStep(markdown), 'scaling/map.svg': '<svg/>' });
  expect(document.steps[0]!.body.slice(-4)).toMatchObject([
    { tag: 'ul', children: [{ tag: 'li', children: ['10~15 s, or 5~6'] }] },
    { tag: 'table' },
    { type: 'listing', text: 'x: <y>', file: 'a.yml' },
    { children: [{ tag: 'img', attributes: { alt: 'A map', src: `data:image/svg+xml;base64,${btoa('<svg/>')}` } }] },
  ]);
});

test('lab.ts supplies computed answers', async () => {
  const { step } = await readSample({
    'scaling/en.mdx': inStep('').replace(' answer="spread"', ''),
    'scaling/lab.ts': "export const answers = { where: () => 'here' };",
  });
  expect((step.predictions!['where']!.answer as () => string)()).toBe('here');
});

test('test data reaches Node, but not the published data', async () => {
  const tests = 'create:\n  nearMisses:\n    - actions: [echo wrong]\n      unmet: { service: web, running: 2 }\n';
  const folder = writeCourse({ 'scaling/tests.yaml': tests });
  const { lessons, published } = await loadCourse(folder);
  expect(lessons[0]!.steps[0]!.nearMisses).toEqual([{ actions: ['echo wrong'], unmet: 'service.running(web,=,2)' }]);
  const json = JSON.stringify(published.get('scaling'));
  expect(json).toContain('service.running');
  expect(json).not.toContain('echo wrong');
});

test('a lesson that course.yaml does not list comes last', async () => {
  const { parts } = await loadCourse(writeCourse({ 'another/en.mdx': text, 'another/lab.yaml': lab }));
  expect(parts.map(({ title, lessons }) => [title.en, lessons])).toEqual([
    ['Basics', ['scaling']],
    ['New lessons', ['another']],
  ]);
});

test('a later build takes a parsed lesson from its cache, until the lesson changes', () => {
  const { root } = writeCourse();
  const cache = new DiskCache(join(root, '.cache'), 'code');
  const write = vi.spyOn(cache, 'write');
  const build = () => new CourseFolder(root, { cache }).lesson('scaling');
  const first = build();
  expect(build()).toEqual(first);
  expect(write).toHaveBeenCalledOnce();
  writeFileSync(join(root, 'scaling/lab.yaml'), lab.replace('minutes: 5', 'minutes: 15'));
  expect(build().data.minutes).toBe(15);
});

test('a lesson is parsed again only after one of its files has changed', () => {
  const folder = writeCourse();
  const first = folder.lesson('scaling');
  expect(folder.lesson('scaling')).toBe(first);
  const path = join(folder.root, 'scaling/en.mdx');
  writeFileSync(path, text.replace('title: Scaling', 'title: Changed'));
  utimesSync(path, 1, 1);
  expect(folder.lesson('scaling').data.title.en).toBe('Changed');
});

test.each(Object.entries(jsonSchemas()))(
  'public/schemas/%s is current (node scripts/generate/schemas.ts)',
  (name, schema) => {
    expect(JSON.parse(readFileSync(`public/schemas/${name}`, 'utf8'))).toEqual(schema);
  },
);

test('a hint keeps its paragraphs, emphasis, code blocks and commands', async () => {
  const hint = [
    'Press **Run**,\nor _type_ it:',
    '```sh run host=swarm-worker1\ndocker ps \\\n  -a\n```',
    '```yaml\nservices:\n\n  web: {}\n```',
  ].join('\n\n');
  const { step } = await readSample({ 'scaling/en.mdx': text.replace('Use `--replicas`.', `\n\n${hint}\n\n`) });
  expect(parseText(step.hint.en)).toMatchObject([
    { tag: 'p', children: ['Press ', { tag: 'strong' }, ', or ', { tag: 'em' }, ' it:'] },
    { type: 'command', host: 'swarm-worker1', line: 'docker ps -a' },
    { type: 'listing', text: 'services:\n\n  web: {}' },
  ]);
  expect(step.solution).toHaveLength(1);
  expect(hintAsMessage(step.hint.en)).toContain('it:\n\n`docker ps -a`\n\n`services:');
});

test.each(['scale, more copies', '[scale, more copies]'])('the front matter takes "keywords: %s"', async (list) => {
  const { document } = await readSample({ 'scaling/en.mdx': text.replace('---\n', `---\nkeywords: ${list}\n`) });
  expect(document.keywords).toEqual(['scale', 'more copies']);
});

test('a step needs no checks, and a lesson no lab.yaml', async () => {
  const looking = '---\ntitle: A\n---\n\n<Step id="look" title="Look">\n\n```sh run\ndocker node ls\n```\n\n</Step>';
  const { step } = await readSample({ 'scaling/en.mdx': looking, 'scaling/lab.yaml': undefined });
  expect(step).toMatchObject({ checks: [], solution: ['docker node ls'] });
});

test.each([
  ['a script', 'nproc\n\n# Then\ndocker node ls', ['nproc', 'docker node ls']],
  ['a transcript', '$ docker node ls\nID\nswarm-worker1$ docker ps', ['docker node ls', 'swarm-worker1 docker ps']],
  ['a here-document', 'cat > a <<EOF\nx \\\n  y\nEOF\nls', ['cat > a <<EOF\nx \\\n  y\nEOF', 'ls']],
])('each command of %s gets a button', async (_, block, lines) => {
  const { document } = await readSample({ 'scaling/en.mdx': inStep(`\`\`\`sh run\n${block}\n\`\`\``) });
  const commands = commandsOfStep(document.steps[0]!).map(({ host = '', line }) => `${host} ${line}`.trim());
  expect(commands.slice(1)).toEqual(lines);
});

test.each([
  ['> [!NOTE]\n> Mind *this*.', { type: 'note', kind: 'note', children: [{ children: ['Mind ', {}, '.'] }] }],
  [
    ':::warning[Data]\nGone.\n:::',
    { kind: 'careful', children: [{ children: [{ tag: 'strong' }] }, { children: ['Gone.'] }] },
  ],
  ['!!! tip\n    Indented.', { kind: 'note', children: [{ children: ['Indented.'] }] }],
  [
    '<details>\n<summary>Why `ps`?</summary>\n\nBecause.\n\n</details>',
    { type: 'folded', summary: 'Why `ps`?', children: [{ tag: 'p' }] },
  ],
  ['a<br>b `<br>`', { children: ['a', { tag: 'br' }, 'b ', { tag: 'code', children: ['<br>'] }] }],
])('MDX may contain %j', async (markdown, node) => {
  const { document } = await readSample({ 'scaling/en.mdx': inStep(markdown) });
  expect(document.steps[0]!.body.at(-1)).toMatchObject(node);
});

test("a question's hint is its own, and isn't one of the step's", async () => {
  const question = `<Question id="many" answer="two">

How many run?

<Option id="one">One</Option>
<Option id="two">Two</Option>

<Hint>Read REPLICAS.</Hint>
<Why>You asked for two.</Why>

</Question>`;
  const { step } = await readSample({
    'scaling/en.mdx': inStep(question),
    'scaling/lab.yaml': lab.replace('    outputs:', '      - question: many\n    outputs:'),
  });
  expect(step.checks.at(-1)!.question).toMatchObject({
    question: { en: 'How many run?' },
    hint: { en: 'Read REPLICAS.' },
  });
  expect(step.secondHint).toBeUndefined();
});
