import { expect, test } from 'vitest';
import { loadCourse } from '../../../../src/course/index.ts';
import { lessonFinder } from '../../../../src/features/classroom/cli/lesson-finder.ts';
import { actionsToReach } from '../../../../src/features/classroom/model/agenda-actions.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { lessonChoices } from '../../../../src/features/classroom/ui/lesson-choices.ts';
import { itemOf } from '../../../../src/features/classroom/ui/teach/LessonOptions.tsx';
import { Edition } from '../../../../src/ui/render/edition.ts';
import { challenge, writeCourse } from '../../course/sample.ts';
import { classIn } from './people-class.ts';

test('a course’s own lessons and challenges can be planned and assigned', async () => {
  const course = await loadCourse(writeCourse(challenge(), {}));
  const { ask } = await classIn(openSqlite(':memory:'), { findLesson: lessonFinder(course.published) });
  const choices = lessonChoices(new Edition(course, 'en'));
  for (const { id } of choices) await ask('assign', { item: id });
  for (const deed of actionsToReach(choices.map(itemOf), 1)) await ask('act', { deed });
  expect(await ask('gradebook')).toMatchObject({ assignments: [{ path: 'scaling/' }, { path: 'challenges/gone/' }] });
  expect(await ask('board')).toMatchObject({
    lasting: expect.arrayContaining([expect.objectContaining({ type: 'lesson', lesson: 'challenges/gone' })]),
  });
});
