import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { proveLesson } from '../../../src/course/prove/prove-lesson.ts';
import { finish } from '../../../src/course/prove/prove.ts';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { readExercise, type Exercise } from '../../../src/lessons/formats/exercise/index.ts';
import { prove } from '../../../src/lessons/formats/exercise/prove.ts';
import { revisionOf } from '../../../src/publish/recordings/recorder.ts';
import { lab, labFile, mistakesOf, readSample, text, writeCourse, type Files } from './sample.ts';

const withCaption = (words: string, when = 'two'): string =>
  text.replace('</Step>', `<Caption when="${when}">${words}</Caption>\n\n</Step>`);

const captioned = (condition = '{ service: web, running: 2 }', when = 'two'): Files => ({
  'scaling/en.mdx': withCaption('`web` has two.', when),
  'scaling/lab.yaml': `${lab}    conditions:\n      two: ${condition}\n`,
});

test('a caption has the text of each language, and adds no goal', async () => {
  const { step } = await readSample({ ...captioned(), 'scaling/ko.mdx': withCaption('2개예요.') });
  expect(step.captions).toMatchObject([{ id: 'two', text: { en: '`web` has two.', ko: '2개예요.' } }]);
  expect(step.checks).toHaveLength(1);
});

test("a caption doesn't change what a lesson's recordings depend on", async () => {
  const revision = async (files: Files) => revisionOf(await loadCourse(writeCourse(files)), 'scaling');
  expect(await revision(captioned())).toBe(await revision({}));
});

test.each([
  [captioned('{ run: curl localhost }'), /en\.mdx:31: .*needs a copy of the lab/],
  [captioned('[{ service: web }, { service: web, reachable-on: 80 }]'), /en\.mdx:31: .*needs a copy of the lab/],
  [captioned('{ service: web, runing: 2 }'), /lab\.yaml:11: .*"runing"/],
  [captioned(undefined, 'tow'), /en\.mdx:31: No check .*"tow".*"two"/],
  [{ ...captioned(), 'scaling/en.mdx': text }, /lab\.yaml:11: No caption waits/],
  [{ ...captioned(), 'scaling/ko.mdx': text }, /en\.mdx:31: ko\.mdx has no <Caption when="two">/],
])('mistake %# is reported at its line', async (files, message) => {
  expect((await mistakesOf(files)).join('\n')).toMatch(message);
});

test('the proof reports a caption that never shows, at its line', async () => {
  const folder = writeCourse(captioned('{ service: web, running: 3 }'));
  const [lesson] = (await loadCourse(folder)).lessons;
  await expect(proveLesson(lesson!, new DiskFolder(join(folder.root, 'scaling')))).rejects.toThrow(
    /en\.mdx:31: This caption never shows/,
  );
});

test('a Markdown lesson has captions too', () => {
  const source = labFile
    .replace('checks:', 'conditions:\n  three: { service: shop, running: 3 }\nchecks:')
    .replace('The shop is busy.', 'The shop is busy.\n\n<Caption when="three">`shop` has three.</Caption>');
  const { data, documents } = readLessonFolder(new MemoryFolder('shop', [['en.md', source]]), { number: 1 });
  expect(data.steps[0]!.captions).toMatchObject([{ id: 'three', text: { en: '`shop` has three.' } }]);
  expect(JSON.stringify(documents.en)).not.toContain('has three');
});

const exerciseWith = (conditions: object) =>
  readExercise(
    JSON.stringify({
      steps: [
        {
          title: 'Create',
          checks: [{ id: 'up', service: 'web', running: 1 }],
          words: { up: 'It runs' },
          conditions,
          captions: { up: 'It runs now.', listed: 'That is the list.' },
          solution: ['docker service create --name web nginx', 'docker service ls'],
        },
      ],
    }),
  );

test("an exercise's captions wait for its checks and conditions, and are proved", async () => {
  const problemsWith = (printed: string) =>
    finish(prove(exerciseWith({ listed: { printed, by: 'docker service ls' } }) as Exercise));
  expect(await problemsWith('REPLICAS')).toEqual([]);
  expect(await problemsWith('never')).toMatchObject([{ place: 'steps[0].captions.listed' }]);
  expect(exerciseWith({ listed: { run: 'true' } })).toMatchObject({
    mistakes: [{ code: 'checks.notForCaptions', path: ['steps', 0, 'captions', 'listed'] }],
  });
});
