import { reviewedStep } from '../../../lessons/model/review-task.ts';
import { allRevisions } from '../../../lessons/model/revisions.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import type { Edition } from '../../../ui/render/edition.ts';
import { revisionsAsText } from '../../../ui/storage/course-progress.ts';
import type { Listed, ListedLesson, ListedQuestion } from '../model/listed.ts';

/** What a course has to practice, in its order. */
export const listingOf = (course: Edition): Listed => ({
  lessons: course.lessons.map(listedLesson),
  questions: course.lessons.flatMap((lesson) => listedQuestions(course, lesson)),
  challenges: course.challenges.map(({ id, after }) => ({ id, after })),
});

export const listedQuestions = (course: Edition, lesson: Lesson): ListedQuestion[] =>
  course
    .documentOf(lesson)
    .steps.flatMap(({ id: step, again = [] }) =>
      again.map(({ id, of, lessonAnswer }) => ({ lesson: lesson.id, step, id, of, lessonAnswer })),
    );

function listedLesson(lesson: Lesson): ListedLesson {
  const { id, steps, project } = lesson;
  const reviewed = reviewedStep(lesson);
  const step = reviewed ?? steps.findLast(({ own }) => own) ?? steps.at(-1)!;
  return {
    id,
    revisions: revisionsAsText(allRevisions(lesson)),
    step: step.id,
    // Finding a cause takes longer than building something.
    ...(reviewed && { minutes: reviewed.faults || reviewed.diagnosis ? 4 : 3 }),
    ...(!step.own && !project && { isGuided: true }),
  };
}
