import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CourseFolder, loadCourse } from '../../../src/course/index.ts';
import { challenge, lab, text, writeCourse, type Files } from './sample.ts';

/** The lessons and challenges that are read for the sake of `scaling`. */
async function readFor(changes: Files): Promise<string[]> {
  const { root } = writeCourse({
    'course.yaml': 'title: Mine\nparts: [{ title: Basics, lessons: [scaling, second, third] }]',
    ...Object.fromEntries(
      ['second', 'third'].flatMap((id) => [
        [`${id}/en.mdx`, text],
        [`${id}/lab.yaml`, lab],
      ]),
    ),
    ...challenge(),
    ...changes,
  });
  const { lessons, challenges } = await loadCourse(new CourseFolder(root, { only: join(root, 'scaling') }));
  return [...lessons, ...challenges].map(({ id }) => id);
}

test.each([
  ['../second/', ['scaling']],
  ['../third/#create', ['scaling', 'third']],
  ['../challenges/', ['scaling', 'second', 'third', 'gone']],
])('a lesson with a link to %s needs %j', async (link, needed) => {
  expect(await readFor({ 'scaling/en.mdx': text.replace('One copy', `[One](${link}) copy`) })).toEqual(needed);
});

test.each<Files>([{ 'third/lab.yaml': `number: 1\n${lab}` }, { 'scaling/lab.yaml': `number: 3\n${lab}` }])(
  'a number that another lesson has is still found: %#',
  async (changes) => {
    await expect(readFor(changes)).rejects.toThrow('"third" also has the number');
  },
);
