import { loadCourse as loadContent } from '../../../src/course/index.ts';
import { withHealthyClaims } from '../../../src/lessons/challenge.ts';
import type { Lesson } from '../../../src/lessons/index.ts';

/** Loads all lessons in the order of the course, followed by the challenges. */
export async function loadCourse(): Promise<Lesson[]> {
  const { lessons, challenges } = await loadContent();
  return [...lessons, ...challenges.map(withHealthyClaims)];
}

/** The lessons and challenges that a command line names. Ends the program if one of them does not exist. */
export function select(course: readonly Lesson[], names: readonly string[]): Lesson[] {
  return names.map((name) => {
    const lesson = course.find(({ id }) => id === name);
    if (lesson) return lesson;
    console.error(`There is no lesson or challenge "${name}". Choose from: ${course.map(({ id }) => id).join(', ')}`);
    return process.exit(2);
  });
}
