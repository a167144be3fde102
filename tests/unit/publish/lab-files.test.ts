import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { folderAt } from '../../../src/course/files/lab-file-folder.ts';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { CourseReader } from '../../../src/publish/course-reader.ts';
import { labFilesIn, misplaced } from '../../../src/publish/embeds/lab-files.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { labFile } from '../course/sample.ts';

function project(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'lab-files-'));
  writeFiles(root, Object.entries(files));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

it.each([
  [
    'astro.config.mjs',
    '',
    ['src/content/docs/a', 'src/content/docs/_x/a', 'src/pages/a', 'public/a'],
    ['labs/a', 'src/content/docs/_a', 'src/pages/_x/a'],
  ],
  ['docusaurus.config.ts', '', ['docs/a', 'blog/a', 'static/_a'], ['labs/a', 'docs/_a', 'docs/_x/a']],
  ['docs/.vitepress/config.mts', '', ['docs/a', 'docs/labs/_a'], ['labs/a']],
  ['.vitepress/config.js', "srcDir: './src',", ['src/a'], ['labs/a']],
  ['.vitepress/config.js', "srcExclude: ['**/*.lab.md']", [], ['labs/a']],
  ['mkdocs.yml', '# docs_dir: labs', ['docs/_a'], ['labs/a']],
  ['mkdocs.yml', 'docs_dir: pages', ['pages/a'], ['docs/a']],
  ['hugo.toml', '', ['content/a', 'static/a'], ['labs/a']],
  ['conf.py', "extensions = ['myst_parser']", ['labs/a'], []],
  ['conf.py', '', ['_static/a'], ['labs/a']],
])('with %s (%s), refuses labs in %j but not in %j', (config, text, published, kept) => {
  const root = project({ [config]: text });
  const refused = [...published, ...kept].filter((path) => misplaced(join(root, `${path}.lab.md`)).length > 0);
  expect(refused).toEqual(published);
});

it('finds lab files outside packages, and those that lack the name', () => {
  const example = `\`\`\`\`md\n${labFile}\`\`\`\`\n`;
  const names = [
    'labs/a.lab.md',
    'labs/b.md',
    'labs/c-lab.mdx',
    'course/d/en.md',
    'node_modules/e.lab.md',
    '.f/g.lab.md',
  ];
  const { files, warnings } = labFilesIn(
    project({ ...Object.fromEntries(names.map((name) => [name, labFile])), 'h.md': example }),
  );
  expect(files.map((file) => basename(file))).toEqual(['a.lab.md']);
  expect(warnings).toMatchObject([
    { line: 3, message: 'To make this a lab, name it b.lab.md.' },
    { line: 3, message: 'To make this a lab, name it c.lab.md.' },
  ]);
});

it('leaves a misnamed translation to the reader of its lab, so that it is reported once', () => {
  const root = project({ 'a.lab.md': labFile, 'a.ko.md': labFile, 'a.kr.lab.md': labFile });
  expect(labFilesIn(root).warnings).toEqual([]);
});

const readLab = (files: Record<string, string>) =>
  readLessonFolder(folderAt(join(project(files), 'a.lab.md')), { number: 1 });

it.each([
  [{ 'a.ko.md': '' }, 'rename it to a.ko.lab.md, beside a.lab.md'],
  [{ 'a.lab.ko.md': '' }, 'rename it to a.ko.lab.md, beside a.lab.md'],
  [{ 'a.ko.lab.md': labFile.replace('The shop is busy.', '<Hint>A</Hint>') }, 'a.ko.lab.md has a <Hint>'],
  [{ 'a.jp.lab.md': '' }, 'rename it to a.ja.lab.md, beside a.lab.md'],
  [{ 'a.kr.lab.md': labFile }, 'read as Kanuri. If it is in Korean, rename it to a.ko.lab.md'],
])('warns about %j', (files, message) =>
  expect(readLab({ 'a.lab.md': labFile, 'a.md': '', ...files }).warnings).toMatchObject([
    { message: expect.stringContaining(message) },
  ]),
);

it('keeps the usual hosts if a lab names one of them', () => {
  const { start } = readLab({
    'a.lab.md': labFile.replace('service scale shop=3', 'node update --label-add a=b swarm-worker2'),
  }).data;
  expect(start).toMatchObject({ swarm: ['swarm-manager', 'swarm-worker1', 'swarm-worker2'] });
});

it("names a translation's files as they are on disk", async () => {
  const root = project({ 'a.lab.md': labFile, 'a.ko.lab.md': `${labFile}\n## More\n\nText.\n` });
  await expect(new CourseReader(join(root, 'a.lab.md')).read()).rejects.toThrow('but a.lab.md has 1 step');
});

it('a lab file has its translations, and nothing else from its folder', async () => {
  const root = project({
    '_scale.lab.md': labFile,
    'scale.ko.lab.md': labFile.replace('Scale the shop', '가게 늘리기'),
    ...{ 'other.de.lab.md': '', 'de.md': '', 'lab.yaml': 'wrong: 1', 'files/private.txt': 'private' },
  });
  const { course } = await new CourseReader(join(root, '_scale.lab.md')).read();
  expect(course).toMatchObject({ languages: ['ko', 'en'], lessons: [{ id: 'scale', title: { ko: '가게 늘리기' } }] });
  expect(JSON.stringify([...course.published])).not.toContain('private');
});

it.each([
  ['My Lab.lab.md', labFile, ':1: Rename this file: use only lowercase'],
  ['a.jp.lab.md', labFile, ':1: To make this a translation, name it a.ja.lab.md.'],
  ['a.lab.md', labFile.replace('busy', '[busy](#ad-replicas)'), 'a.lab.md:11: "#ad-replicas" would show as text'],
  ['on-call.lab.md', labFile, ':1: Rename this file: Swarmbox uses'],
  ['a.lab.md', labFile.replace('yaml step', 'yaml'), 'a.lab.md:17: Begin this block with'],
  ['a.lab.md', labFile.replace('shop=3\n```', 'shop=3'), /^[^\n]*a.lab.md:13: This block isn't closed[^\n]*$/],
  ['a.lab.md', labFile.replace('nginx\n```', 'nginx'), /^[^\n]*a.lab.md:3: This block isn't closed[^\n]*$/],
  ['a.lab.md', labFile.replace('The shop is', '<Hint>A\n\n<Hint>B</Hint>'), "a.lab.md:11: This <Hint> isn't closed"],
  [
    'a.lab.md',
    labFile.replace('The shop is', '<hint>A</hint>'),
    'a.lab.md:11: There is no tag <hint>. Did you mean "Hint"?',
  ],
  ['a.lab.md', labFile.replace('The shop is', '<Tip>A</Tip>'), 'a.lab.md:11: There is no tag <Tip>.'],
  [
    'a.lab.md',
    `${labFile.replace('3 }', '3')}\n## More\n\n\`\`\`yaml step\n\`\`\`\n`,
    'a.lab.md:19: Add the missing }.',
  ],
  ['a.lab.md', labFile.replace('## Add', '##Add'), 'a.lab.md:9: Put a space after the #.'],
  ['a.lab.md', `---\nengine: 29\n---\n${labFile}`, 'a.lab.md:2: Move "engine" from the front matter'],
])('refuses %s', (name, text, message) =>
  expect(new CourseReader(join(project({ [name]: text }), name)).read()).rejects.toThrow(message),
);
