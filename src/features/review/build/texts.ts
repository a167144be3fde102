import { reviewedStep } from '../../../lessons/model/review-task.ts';
import type { Edition } from '../../../ui/render/edition.ts';
import { questionId } from '../model/listed.ts';
import type { PracticeTexts } from '../model/texts.ts';

/** The words of everything that a course has to practice. */
export function textsOf(course: Edition): PracticeTexts {
  const { locale, lessons, challenges } = course;
  const lines = lessons.map((lesson) => {
    const step = reviewedStep(lesson);
    const can = course.documentOf(lesson).can ?? lesson.title[locale];
    const task = step && { title: step.title[locale], isRepair: Boolean(step.faults ?? step.diagnosis) };
    return [lesson.id, { label: course.labelOf(lesson), can, ...(task && { task }) }] as const;
  });
  const questions = lessons.flatMap((lesson) =>
    course
      .documentOf(lesson)
      .steps.flatMap(({ id: step, again = [] }) =>
        again.map(
          (each) => [questionId({ lesson: lesson.id, step, id: each.id }), { ...each, lesson: lesson.id }] as const,
        ),
      ),
  );
  return {
    lessons: Object.fromEntries(lines),
    questions: Object.fromEntries(questions),
    challenges: Object.fromEntries(challenges.map(({ id, title }) => [id, title[locale]])),
  };
}
