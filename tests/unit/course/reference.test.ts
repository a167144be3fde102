import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  experimentsDoc,
  experimentsDocPath,
  lessonsDoc,
  lessonsDocPath,
} from '../../../scripts/generate/lessons-doc.ts';
import { embeddableDoc, embeddableDocPath } from '../../../scripts/generate/embeddable-doc.ts';
import { components } from '../../../src/course/text/components.ts';
import { noteKinds } from '../../../src/lessons/model/document.ts';
import { readSample, text } from './sample.ts';

test('the tables in docs/reference/lessons.md and experiments.md are current (node scripts/generate/lessons-doc.ts)', async () => {
  expect(readFileSync(lessonsDocPath, 'utf8')).toBe(await lessonsDoc());
  expect(readFileSync(experimentsDocPath, 'utf8')).toBe(await experimentsDoc());
});

test('docs/reference/embeddable.md is current (npm run generate)', () => {
  expect(readFileSync(embeddableDocPath, 'utf8')).toBe(embeddableDoc());
});

test('the description of <Note> names every kind', () => {
  for (const kind of noteKinds) expect(components.Note.description).toContain(`\`${kind}\``);
});

test('the example of a question and of own wording in docs/reference/checks.md is a valid step', async () => {
  const blocks = readFileSync('docs/reference/checks.md', 'utf8').matchAll(
    /^```\w+ (?:lab\.yaml|en\.mdx)\n([^]*?)^```/gm,
  );
  const [checks = '', tags = ''] = [...blocks].map(([, content]) => content);
  const { step } = await readSample({
    'scaling/en.mdx': text.replace('<Output of="tasks" />', tags),
    'scaling/lab.yaml': `steps:\n  create:\n${checks.replaceAll(/^/gm, '    ')}`,
  });
  expect(step.checks).toMatchObject([{ words: { en: 'The site is up' } }, { question: { answer: 'manager' } }]);
});
