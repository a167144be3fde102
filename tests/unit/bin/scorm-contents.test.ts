import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { contentsOf, gradingNotice, projectNotices } from '../../../src/bin/shared/scorm-contents.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { readLesson } from '../../support/content.ts';
import { challenge, lab, text, writeCourse, type Files } from '../course/sample.ts';

async function contents(files: Files, withChallenges: boolean): Promise<[string[], readonly string[]]> {
  const { activities, notices } = contentsOf(await loadCourse(writeCourse(files, {})), withChallenges);
  return [activities.map(({ id }) => id), notices];
}

test('a package has only the lessons by default, as released ones do, and names the challenges that it lacks', async () => {
  expect(await contents(challenge(), false)).toEqual([
    ['scaling'],
    ['Challenges are left out unless you add --challenges: gone'],
  ]);
});

test('on request, the challenges follow the lessons', async () => {
  expect(await contents(challenge(), true)).toEqual([['scaling', 'gone'], []]);
});

test.each(['Learning objects', 'All SCOs must return completion status'])(
  'the notice and the manual name Moodle’s setting "%s"',
  (setting) => {
    expect(gradingNotice(true)).toContain(setting);
    expect(readFileSync('docs/guides/scorm.md', 'utf8')).toContain(setting);
  },
);

test('projects are named as staying in one browser', async () => {
  const [project, lesson] = [await readLesson('shop-servers'), await readLesson('jobs')];
  expect(projectNotices([lesson, project])).toEqual([expect.stringMatching(/one browser.*: shop-servers$/)]);
  expect(projectNotices([lesson])).toEqual([]);
});

test('guides are named as left out', async () => {
  expect(await contents({ 'guide/help/en.mdx': text, 'guide/help/lab.yaml': lab }, false)).toEqual([
    ['scaling'],
    ["Guides are left out, because they can't be packaged: help"],
  ]);
});

test('asking for the challenges of a course that has none gives a notice', async () => {
  expect(await contents({}, true)).toEqual([['scaling'], ['--challenges adds nothing, because the course has none']]);
});
