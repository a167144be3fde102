// @module-tag slow
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { CourseError } from '../../../src/course/index.ts';
import { proveLesson } from '../../../src/course/prove/prove-lesson.ts';
import { allNodes } from '../../../src/lessons/model/document.ts';
import { CourseReader, type Editions } from '../../../src/publish/course-reader.ts';
import { Recorder, revisionOf } from '../../../src/publish/recordings/recorder.ts';
import { Site } from '../../../src/ui/render/site.ts';
import { writeCourse } from '../course/sample.ts';

type Files = NonNullable<Parameters<typeof writeCourse>[0]>;

const text = (title: string, prose = 'Some words.', command = 'docker service create --name web nginx'): string =>
  `---\ntitle: ${title}\n---\n\n${prose}\n\n<Step id="one" title="One">\n\n\`\`\`sh run\n${command}\n\`\`\`\n\n<Goal>Do it.</Goal>\n\n</Step>\n`;
const lab =
  'steps:\n  one:\n    checks: [{ service: web, running: 1 }]\n    outputs: { list: { run: docker service ls } }\n';
const outline = (lessons: string, more = ''): string =>
  `title: Mine\n${more}parts:\n  - title: Basics\n    lessons: [${lessons}]\n`;

const rootOf = (files: Files): string =>
  writeCourse({ 'scaling/en.mdx': text('Scaling'), 'scaling/lab.yaml': lab, ...files }).root;
const read = (files: Files): Promise<Editions> => new CourseReader(rootOf(files)).read();
const siteOf = (editions: Editions, address?: URL): Site =>
  new Site({ ...editions, recordings: new Recorder('.').of(editions.course), address });

async function mistakesOf(files: Files): Promise<string[]> {
  const root = rootOf(files);
  const error: unknown = await new CourseReader(root).read().then(
    () => new CourseError([]),
    (thrown: unknown) => thrown,
  );
  if (!(error instanceof CourseError)) throw error;
  return error.mistakes.map(({ file, line, message }) => `${relative(root, file)}:${line}: ${message}`);
}

describe('languages', () => {
  test("each one's text gets its warnings, once", async () => {
    const prose = '参照（https://example.org/a）してください';
    const root = rootOf({ 'scaling/en.mdx': text('Scaling', prose), 'scaling/ja.mdx': text('増やす', prose) });
    const { course, warnings } = await new CourseReader(root).read();
    const files = [...course.warnings.get('scaling')!, ...warnings].map(({ file }) => relative(root, file));
    expect(files).toEqual([join('scaling', 'en.mdx'), join('scaling', 'ja.mdx')]);
  });

  test('a course in one other language has only that, with the English interface', async () => {
    const site = siteOf(await read({ 'scaling/en.mdx': undefined, 'scaling/de.mdx': text('Skalieren') }));
    const course = site.edition('de');
    expect(site.languages).toEqual(['de']);
    expect([course.locale, course.interfaceLanguage, course.href('lab/')]).toEqual(['en', 'en', '/de/lab/']);
    expect(course.lessons[0]!.title.en).toBe('Skalieren');
    expect([site.languageFor('en'), site.languageFor('ko')]).toEqual(['de', 'de']);
  });

  test('each language gets its own text and titles', async () => {
    const site = siteOf(
      await read({
        'course.yaml': outline('scaling').replace('Mine', '{ en: Mine, pt-BR: Meu, ko: 내 것 }'),
        'scaling/ko.mdx': text('늘리기'),
        'scaling/pt-BR.mdx': text('Escalar'),
        'scaling/ar.mdx': text('توسيع'),
      }),
    );
    const editions = site.languages.map((language) => site.edition(language));
    expect(
      editions.map((each) => [each.language, each.title, each.lessons[0]!.title[each.locale], each.direction]),
    ).toEqual([
      ['ko', '내 것', '늘리기', undefined],
      ['en', 'Mine', 'Scaling', undefined],
      ['ar', 'Mine', 'توسيع', 'rtl'],
      ['pt-BR', 'Meu', 'Escalar', undefined],
    ]);
  });

  test('a translation with other commands is a mistake that names both files', async () => {
    expect(await mistakesOf({ 'scaling/de.mdx': text('Skalieren', '', 'docker ps') })).toEqual([
      'scaling/en.mdx:7: The commands of this step differ from those in de.mdx: de.mdx:10 has `docker ps`, but en.mdx:10 has `docker service create --name web nginx`. Make them the same.',
    ]);
  });
});

describe('our lessons in another course', () => {
  test('are numbered by their position, and lose their links to lessons that are left out', async () => {
    const { course } = await read({ 'course.yaml': outline('scaling, swarmbox/secrets') });
    expect(course.lessons.map(({ id, number }) => [id, number])).toEqual([
      ['scaling', 1],
      ['secrets', 2],
    ]);
    expect(course.published.get('secrets')).toMatchObject({ builtIn: true, lesson: { id: 'secrets', number: 2 } });
    const { recap } = course.documents.get('secrets')!.en;
    expect(recap).not.toEqual([]);
    expect(allNodes(recap).filter((node) => node.type === 'element' && node.tag === 'a')).toEqual([]);
  });

  test('must exist', async () => {
    expect(await mistakesOf({ 'course.yaml': outline('scaling, swarmbox/secret') })).toEqual([
      'course.yaml:4: Swarmbox has no lesson "secret". Did you mean "secrets"?',
    ]);
  });
});

test.each<[string, Files, string]>([
  ['code', { 'scaling/lab.ts': 'throw new Error("run")' }, "scaling/lab.ts:1: A course can't contain code."],
  ['a page’s name', { 'lab/en.mdx': text('Lab'), 'lab/lab.yaml': lab }, 'lab/en.mdx:1: The site has a page "lab"'],
  ['a name with spaces', { 'My Lesson/en.mdx': text('Mine') }, "My Lesson/en.mdx:1: Rename this lesson's folder"],
  [
    'the name of an included lesson',
    { 'course.yaml': outline('scaling, swarmbox/jobs'), 'jobs/en.mdx': text('Jobs') },
    'jobs/en.mdx:1: The course already has a lesson called "jobs"',
  ],
  [
    'a missing logo',
    { 'course.yaml': outline('scaling', 'logo: logo.svg\n') },
    'course.yaml:2: There is no picture "logo.svg"',
  ],
  [
    'a logo outside the folder',
    { 'course.yaml': outline('scaling', 'logo: ../logo.svg\n') },
    'course.yaml:2: Copy the picture',
  ],
  [
    'an unknown term',
    { 'scaling/en.mdx': text('S', '<Term id="servise">it</Term>') },
    'scaling/en.mdx:5: The glossary has no term "servise". Did you mean "service"?',
  ],
  [
    'a dead link',
    { 'scaling/en.mdx': text('S', '[a](../scalin/)') },
    'scaling/en.mdx:5: The link "../scalin/" leads to no page.',
  ],
  [
    'a link to a file',
    { 'scaling/en.mdx': text('S', '[a](notes.pdf)') },
    'scaling/en.mdx:5: The link "notes.pdf" leads to no page.',
  ],
  [
    'a link to a page that only our site has',
    { 'scaling/en.mdx': text('S', '[a](../real/)') },
    'scaling/en.mdx:5: The link',
  ],
  [
    'a link to a missing step',
    { 'scaling/en.mdx': text('S', '[a](#on)') },
    'scaling/en.mdx:5: The lesson "scaling" has no step "on".',
  ],
  ['a text saved as .txt', { 'scaling/de.md.txt': '' }, 'scaling/de.md.txt:1: Rename this file to de.md.'],
  [
    'a text in capitals',
    { 'scaling/en.mdx': undefined, 'scaling/EN.mdx': '' },
    'scaling/EN.mdx:1: Rename this file to en.mdx.',
  ],
  [
    'lab.yml',
    { 'scaling/lab.yaml': undefined, 'scaling/lab.yml': lab },
    'scaling/lab.yml:1: Rename this file to lab.yaml.',
  ],
  ['test.yaml', { 'scaling/test.yaml': '' }, 'scaling/test.yaml:1: Rename this file to tests.yaml.'],
  [
    'half of a host’s name',
    { 'scaling/files/worker1/a': '' },
    'scaling/files/worker1/a:1: To put this file on swarm-worker1',
  ],
  [
    'typographic quotes',
    { 'scaling/en.mdx': text('S').replace('"One"', '« One »') },
    'scaling/en.mdx:7: Put the value of an attribute in straight quotes',
  ],
  [
    'a non-breaking space',
    { 'scaling/en.mdx': text('S', '', 'docker\u00a0ps') },
    'scaling/en.mdx:9: This command has a non-breaking',
  ],
])('reports %s', async (_, files, start) => {
  expect((await mistakesOf(files)).map((mistake) => mistake.slice(0, start.length))).toEqual([start]);
});

test('leaves a lesson that course.yaml doesn’t list out of what is published', async () => {
  const root = rootOf({ 'draft/de.mdx': text('Entwurf'), 'draft/lab.yaml': lab, 'scaling/README.md': '' });
  const reader = new CourseReader(root, { withoutDrafts: true });
  const { course } = await reader.read();
  expect([course.lessons.map(({ id }) => id), course.languages, reader.drafts()]).toEqual([
    ['scaling'],
    ['en'],
    ['draft'],
  ]);
  expect((await new CourseReader(root).read()).course.lessons).toHaveLength(2);
});

test.each([
  [
    'in the text',
    { 'scaling/en.mdx': text('S', '', 'docker service create \\\n  --nme web nginx') },
    /en\.mdx:10: .*--nme/,
  ],
  ['in the set-up', { 'scaling/lab.yaml': `setup:\n  - docker ps\n  - run: docker pss\n${lab}` }, /lab\.yaml:3: .*pss/],
])('the proof names the line of a command that fails %s', async (_, files, message) => {
  const root = rootOf(files);
  const { course } = await new CourseReader(root).read();
  await expect(proveLesson(course.lessons[0]!, new DiskFolder(join(root, 'scaling')))).rejects.toThrow(message);
});

test('accepts links to its own pages and to other sites', async () => {
  const links = '[a](../) [b](#one) [c](../scaling/#one) [d](../lab/) [e](../../../blog/) [f](https://example.com/x)';
  expect(await mistakesOf({ 'scaling/en.mdx': text('S', links) })).toEqual([]);
});

test('a course has its own storage, and whole addresses only where its address is known', async () => {
  const editions = await read({ 'course.yaml': outline('scaling', 'id: mine-1\n') });
  expect(siteOf(editions).storagePrefix).toBe('course:mine-1:');
  expect(siteOf(editions).absolute('/en/')).toBeUndefined();
  expect(siteOf(editions, new URL('https://learn.example/a/')).absolute('/en/')).toBe('https://learn.example/a/en/');
});

test('a lab’s revision follows its commands, and not its words', async () => {
  const revision = async (mdx: string): Promise<string> =>
    revisionOf((await read({ 'scaling/en.mdx': mdx })).course, 'scaling');
  const first = await revision(text('Scaling'));
  expect(await revision(text('Growing', 'Other words.').replace('Do it', 'Try it'))).toBe(first);
  expect(await revision(text('Scaling', '', 'docker service create --name web redis'))).not.toBe(first);
});

test('an output of a lab whose set-up never ends is a mistake with a file and a line', async () => {
  const root = rootOf({ 'scaling/lab.yaml': `setup: [until: { service: db, running: 1 }]\n${lab}` });
  const { course } = await new CourseReader(root).read();
  await expect(new Recorder(root).of(course).outputsOf('scaling')).rejects.toThrow(/scaling.lab\.yaml:1: setup/);
});

describe('features', () => {
  const bare = { 'course.yaml': outline('scaling', 'features: []\n') };

  test('a link to a feature that the course lacks says how to get it', async () => {
    expect(await mistakesOf({ ...bare, 'scaling/en.mdx': text('Scaling', '[Try it](../rehearse/)') })).toEqual([
      'scaling/en.mdx:5: The link "../rehearse/" needs "rehearse" among the features in course.yaml.',
    ]);
  });

  test('a class server gets the pages of a class, whatever the course lists', async () => {
    const editions = await new CourseReader(rootOf(bare), { isForClass: true }).read();
    expect(siteOf(editions).edition('en').hasPage('board')).toBe(true);
  });
});
