// @module-tag slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { contentFolder, loadCourse } from '../../../src/course/index.ts';
import { loadChallenge } from '../../../src/course/read/load.ts';
import { proveLesson } from '../../../src/course/prove/prove-lesson.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import { challenge, challengeLab, writeCourse, type Files } from './sample.ts';

async function prove(files: Files, name = 'gone'): Promise<void> {
  const folder = writeCourse(files, {});
  const { challenges } = await loadCourse(folder);
  await proveLesson(asLesson(challenges[0]!), new DiskFolder(join(folder.root, 'challenges', name)));
}

test.each([
  ['', 'List the services.'],
  ['diagnosisStep: 2\n', 'Troubleshooting step 2: List the services.'],
])('the first hint names a step of the guide only if the challenge has one: %j', async (more, hint) => {
  const { challenges } = await loadCourse(writeCourse(challenge(more), {}));
  expect(asLesson(challenges[0]!).steps[0]!.hint?.en).toBe(hint);
});

test('a solution that fails is explained in words, once', async () => {
  const files = { ...challenge(), 'challenges/gone/lab.yaml': challengeLab.replace('shop=2', 'shop=1') };
  await expect(prove(files)).rejects.toThrow(/^[^\n]*lab\.yaml:4: checks: not met by the solution: `shop` [^\n]*\.$/);
});

test("the manual's challenge can be solved", async () => {
  const blocks = readFileSync('docs/reference/lessons.md', 'utf8').matchAll(
    /^```\w+ file=(challenges\/\S+)\n([^]*?)^```/gm,
  );
  const files = Object.fromEntries([...blocks].map(([, name, content]) => [name!, content]));
  await expect(prove(files, 'stuck-shop')).resolves.toBeUndefined();
});

test("a near miss may meet its check between two crashes of a service's tasks", async () => {
  const source = contentFolder.challenge('no-way-back');
  expect(await proveLesson(asLesson(await loadChallenge(source)), new DiskFolder(source.folder))).toEqual([]);
});
