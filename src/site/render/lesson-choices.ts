import { codeNumber } from '../../classroom/hand-in-code.ts';
import { asLesson } from '../../lessons/challenge.ts';
import type { LessonChoice } from '../components/class/Teach.tsx';
import type { Edition } from './edition.ts';

/** What a teacher can choose from: the lessons in the order of the course, then the challenges. */
export const lessonChoices = (course: Edition): LessonChoice[] =>
  [...course.lessons, ...course.challenges.map(asLesson)].map((lesson) => ({
    id: lesson.id,
    folder: lesson.kind === 'challenge' ? `challenges/${lesson.id}` : lesson.id,
    number: codeNumber(lesson),
    title: course.titleOf(lesson),
    steps: lesson.steps.map((step) => ({ id: step.id, title: step.title[course.locale] })),
  }));
