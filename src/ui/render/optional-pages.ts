import { isBuilt } from '../../course/features.ts';
import type { Course } from '../../course/index.ts';
import { textPages } from '../../course/site-pages.ts';
import { reviewedStep } from '../../lessons/model/review-task.ts';

/** What decides which pages a course's site has. */
export type CoursePages = Pick<Course, 'isBuiltIn' | 'features' | 'lessons' | 'guides' | 'challenges' | 'documents'>;

/**
 * The pages that a course's site has in each language, such as `commands` or `guide/diagnosis`, except for the front
 * page and those in built-in-pages.ts.
 */
export function pagesOf(course: CoursePages): string[] {
  const { isBuiltIn, lessons, guides, challenges, documents } = course;
  const isInScope = {
    all: true,
    ours: isBuiltIn,
    'with commands': lessons.some(({ id }) => documents.get(id)!.en.usages.length > 0),
  };
  const withIndex = (folder: string, items: readonly { id: string }[]): string[] =>
    items.length > 0 ? [folder, ...items.map(({ id }) => `${folder}/${id}`)] : [];
  return [
    'menu',
    ...Object.entries(textPages).flatMap(([page, scope]) => (isInScope[scope] ? page : [])),
    ...lessons.map(({ id }) => id),
    // It leads to `lab`, unless a lesson has that name.
    ...(lessons.some(({ id }) => id === 'playground') ? [] : ['playground']),
    ...(isBuiltIn ? ['from-compose'] : []),
    ...guides.map(({ id }) => `guide/${id}`),
    ...withIndex('challenges', challenges),
    ...withIndex('review', lessons.filter(reviewedStep)),
    ...withIndex('teach/handouts', lessons),
    'teach/notes',
    'teach/slides',
  ].filter((page) => isBuilt(course, page));
}
