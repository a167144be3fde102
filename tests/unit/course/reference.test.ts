import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessonsDoc, lessonsDocPath } from '../../../scripts/lessons-doc.ts';
import { components } from '../../../src/course/text/components.ts';
import { noteKinds } from '../../../src/lessons/model/document.ts';

test('the tables in docs/lessons.md are current (npx node scripts/lessons-doc.ts)', async () => {
  expect(readFileSync(lessonsDocPath, 'utf8')).toBe(await lessonsDoc());
});

test('the description of <Note> names every kind', () => {
  for (const kind of noteKinds) expect(components.Note.description).toContain(`\`${kind}\``);
});
