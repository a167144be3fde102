import type { Course } from '../../course/index.ts';
import { reviewedStep } from '../../lessons/review-task.ts';

/** What decides which pages a course's site has. */
export type CoursePages = Pick<Course, 'isBuiltIn' | 'lessons' | 'guides' | 'challenges' | 'documents'>;

/** The pages without a lesson that the site of every course has. */
const commonPages = ['menu', 'lab', 'rehearse', 'glossary', 'emulated', 'teach', 'board', 'join'];

/** Whether a course's site has a page such as `commands` or `guide/diagnosis`. Ours has all that the interface links to. */
export function hasPage(course: CoursePages, page: string): boolean {
  if (course.isBuiltIn) return true;
  if (page === 'commands') return course.lessons.some(({ id }) => course.documents.get(id)!.en.usages.length > 0);
  if (page === 'challenges') return course.challenges.length > 0;
  if (page === 'review') return course.lessons.some(reviewedStep);
  return commonPages.includes(page) || course.guides.some(({ id }) => page === `guide/${id}`);
}
