import { loadCourse as loadContent } from '../../../src/course/index.ts';
import { withHealthyClaims } from '../../../src/lessons/model/challenge.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import { withTextCommands } from './text-commands.ts';

/** Loads the lessons and guides, with all commands of their texts, followed by the challenges. */
export async function loadCourse(): Promise<Lesson[]> {
  const { lessons, guides, challenges, documents } = await loadContent();
  return [
    ...[...lessons, ...guides].map((lesson) => withTextCommands(lesson, documents.get(lesson.id)?.en)),
    ...challenges.map(withHealthyClaims),
  ];
}

/** The lessons, guides and challenges that a command line names. Ends the program if one of them does not exist. */
export function select(course: readonly Lesson[], names: readonly string[]): Lesson[] {
  return names.map((name) => {
    const lesson = course.find(({ id }) => id === name);
    if (lesson) return lesson;
    console.error(
      `There is no lesson, guide or challenge "${name}". Choose from: ${course.map(({ id }) => id).join(', ')}`,
    );
    return process.exit(2);
  });
}
