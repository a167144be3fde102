import { codeNumber } from '../model/hand-in-code.ts';
import { asLesson } from '../../../lessons/model/challenge.ts';
import { hostNames } from '../../../lessons/model/course-lab.ts';
import { gradedStep } from '../../../lessons/model/revisions.ts';
import { isOptional } from '../../../lessons/model/roles.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import { startOf } from '../../../lessons/model/starts.ts';
import { minutesFor, minutesForChallenge } from '../../plans/model/schedule.ts';
import type { LessonChoice } from './teach/LessonOptions.tsx';
import { revisionWords } from '../../../ui/words/sections/revision.ts';
import { fill } from '../../../ui/words/index.ts';
import type { Edition } from '../../../ui/render/edition.ts';

function classMinutes({ challenges }: Edition, lesson: Lesson): number {
  const challenge = lesson.kind === 'challenge' && challenges.find(({ id }) => id === lesson.id);
  return challenge ? minutesForChallenge(challenge, 'everybody') : minutesFor(lesson, lesson.steps.length, 'everybody');
}

/** What a teacher can choose from: the lessons in the order of the course, then the challenges. */
export const lessonChoices = (course: Edition): LessonChoice[] =>
  [...course.lessons, ...course.challenges.map(asLesson)].map((lesson) => ({
    id: lesson.id,
    folder: lesson.kind === 'challenge' ? `challenges/${lesson.id}` : lesson.id,
    number: codeNumber(lesson),
    title: course.titleOf(lesson),
    name: lesson.title,
    label: course.labelOf(lesson),
    place: course.shortLabelOf(lesson),
    ...(isOptional(lesson, course.parts) && { isOptional: true }),
    minutes: classMinutes(course, lesson),
    hosts: hostNames(startOf(lesson.start)),
    steps: lesson.steps.map((step) => ({ id: step.id, title: step.title[course.locale] })),
    ...(lesson.revisions && {
      earlier: lesson.revisions.map((ids, i) => ({
        title: fill(revisionWords[course.locale].earlier, { title: course.titleOf(lesson), n: i + 1 }),
        steps: ids.map((id) => ({ id, title: gradedStep(lesson, id)?.title[course.locale] ?? id })),
      })),
    }),
  }));
