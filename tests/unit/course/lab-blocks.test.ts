import { expect, test } from 'vitest';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { proveLesson } from '../../../src/course/prove/prove-lesson.ts';
import { firstLabBlockLine } from '../../../src/course/markdown/lab-block-line.ts';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { fullBuilder } from '../../../src/lessons/formats/full-builder.ts';
import { labFile } from './sample.ts';

const folderOf = (files: Record<string, string>): MemoryFolder => new MemoryFolder('scale', Object.entries(files));
const read = (text: string, more: Record<string, string> = {}, edition?: string) =>
  readLessonFolder(folderOf({ 'en.md': text, ...more }), { number: 1, edition });
const proofOf = (text: string) => proveLesson(fullBuilder().lesson(read(text).data), folderOf({ 'en.md': text }));
const plain = labFile.replace(/```yaml [^]*?```\n/g, '');
const step = '```yaml step\nchecks: [{ service: shop, running: 6 }]\n```\n';

test('blocks in the text make the same lesson as a lab.yaml', () => {
  const lab = `engine: 29
setup: [docker service create --name shop nginx]
steps: { add-replicas: { checks: [{ service: shop, running: 3 }] } }`;
  const [inText, beside] = [read(labFile), read(plain, { 'lab.yaml': lab })];
  expect(inText.data.steps[0]!.checks).toHaveLength(1);
  expect([inText.data, inText.documents]).toEqual([beside.data, beside.documents]);
});

test.each([
  ['without a heading', `Do it.\n\n${step.replace('checks', 'solution: [docker ps]\nchecks')}`, [1]],
  [
    'in a list',
    '## A\n\n1. Do it.\n\n   ```yaml step\n   solution: [ls]\n   checks: [{ service: a, running: 1 }]\n   ```\n',
    [1],
  ],
  ['after a step without one', `## 하나\n\nA\n\n## 둘\n\n\`\`\`sh\nls\n\`\`\`\n\n${step}`, [0, 1]],
  ['that is empty', '## A\n\nA\n\n```yaml step\n# later\n```\n', [0]],
])('a block belongs to its step %s', (_, text, counts) =>
  expect(read(text).data.steps.map(({ checks }) => checks.length)).toEqual(counts),
);

test.each([
  ['running', 'runing', /^en.md:19: .*"running"/],
  ['engine: 29', 'engin: 29', /^en.md:4: There is no field "engin"/],
  ['checks:', 'check:', /^en.md:18: There is no field "check"/],
  ['running: 3 }', 'running: 3', /^en.md:19: /],
  ['engine: 29', 'engine: 29\nsteps: {}', /^en.md:5: Other steps have a "yaml step" block/],
  [/$/, `\n${step}`, /^en.md:22: The step "Add replicas" already has/],
  ['## Add', `${step}\n## Add`, /^en.md:9: Move this block below its step's heading/],
  [/$/, '\n## More\n\n<Goal>Do more.</Goal>\n', /^en.md:22: Add a "yaml step" block/],
])('reports %s as %j at its line', (from, to, message) =>
  expect(() => read(labFile.replace(from, to))).toThrow(message),
);

test('refuses blocks beside a lab.yaml', () =>
  expect(() => read(labFile, { 'lab.yaml': '' })).toThrow('en.md:3: This lesson also has a lab.yaml'));

test('warns about checks in a block that lacks its mark', () =>
  expect(read(labFile.replace('yaml step', 'yaml')).warnings).toMatchObject([{ line: 17, message: /yaml step/ }]));

test.each(['ko', 'de'])('a translation in %s has the checks and IDs of the English text', (language) => {
  const translated = labFile.replace('Add replicas', 'Mehr').replace('running: 3', 'running: 4');
  const { data, warnings } = read(labFile, { [`${language}.md`]: translated }, language === 'de' ? 'de' : undefined);
  expect(data.steps).toMatchObject([{ id: 'add-replicas', checks: read(labFile).data.steps[0]!.checks }]);
  expect(warnings).toMatchObject([{ file: `${language}.md`, line: 17 }]);
});

test.each([
  ['running: 3', 'running: 4', /^en.md:18: step "add-replicas", checks: not met/],
  ['--name shop', '--nam shop', /^en.md:6: setup `docker service create/],
  ['shop nginx', 'shop ngnix', /^en.md:6: setup .*\n.*pull access denied for ngnix/],
])('a proof that fails for %s as %s names the line', { tags: 'slow' }, async (from, to, message) => {
  const text = labFile.replace(from, to);
  await expect(proveLesson(fullBuilder().lesson(read(text).data), folderOf({ 'en.md': text }))).rejects.toThrow(
    message,
  );
});

const question =
  '<Question id="q" answer="a">\n\nWhy?\n\n<Option id="a">A</Option>\n<Option id="b">B</Option>\n<Why>So.</Why>\n\n</Question>\n\n';
test.each([
  [
    'a misspelled service',
    labFile.replace('3 }', '3 }\n  - never: { tasks: shopp, failed: 1 }'),
    'Did you mean "shop"',
  ],
  [
    'checks that a question hides',
    labFile
      .replace('3 }', '1 }\n  - question: q')
      .replace('running: 1', "running: '>= 1'")
      .replace('```yaml step', `${question}$&`),
    'all but the question',
  ],
])('a proof fails for %s', { tags: 'slow' }, async (_, text, message) => {
  await expect(proofOf(text)).rejects.toThrow(new RegExp(`^en.md:\\d+: .*${message}`));
});

const withoutShop2 = labFile.replace('3 }', '3 }\n  - never: { tasks: shop2, failed: 1 }');
test.each([
  [
    'only exists for a while',
    withoutShop2.replace('shop=3', 'shop=3\ndocker service create --name shop2 nginx\ndocker service rm shop2'),
  ],
  ['the goal names', withoutShop2.replace('```yaml step', "<Goal>Scale it, and don't create `shop2`.</Goal>\n\n$&")],
])('a proof accepts a similar name of a service that %s', { tags: 'slow' }, async (_, text) => {
  expect(await proofOf(text)).toEqual([]);
});

test('a block is marked in any case, also for those who look without a parser', () => {
  const text = labFile.replace('yaml lab', 'YAML lab');
  expect([read(text).data, firstLabBlockLine(text)]).toEqual([read(labFile).data, 3]);
});
