/* Reads courses from their folders. This needs Node, so pages get the result through `plugin.ts`. */
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Challenge } from '../lessons/challenge.ts';
import type { LessonDocument } from '../lessons/document.ts';
import type { Lesson } from '../lessons/schema.ts';
import { CourseFolder, type Outline } from './course-folder.ts';
import { loadChallenge, loadLesson } from './load.ts';
import { CourseError, type Mistake } from './mistakes.ts';
import type { Translations } from './text/translations.ts';

export { CourseFolder } from './course-folder.ts';
export { CourseError } from './mistakes.ts';

export interface Course extends Pick<Outline, 'title' | 'parts'> {
  /** In the order of the course. */
  readonly lessons: readonly Lesson[];
  readonly guides: readonly Lesson[];
  /** In the order of their numbers. */
  readonly challenges: readonly Challenge[];
  /** The texts of the lessons and guides, by ID. */
  readonly documents: ReadonlyMap<string, Translations<LessonDocument>>;
}

/** Our own course. */
export const contentFolder = new CourseFolder(fileURLToPath(new URL('../../content', import.meta.url)));

/**
 * Reads a whole course, with its outputs and tests.
 * @throws CourseError with the mistakes of all its lessons
 */
export async function loadCourse(folder = contentFolder): Promise<Course> {
  const outline = folder.outline();
  const mistakes: Mistake[] = [];
  async function loadAll<T>(ids: readonly string[], load: (id: string) => Promise<T>): Promise<T[]> {
    const loaded: T[] = [];
    for (const id of ids)
      try {
        loaded.push(await load(id));
      } catch (error) {
        if (!(error instanceof CourseError)) throw error;
        mistakes.push(...error.mistakes);
      }
    return loaded;
  }
  const lessons = await loadAll(outline.lessons, (id) => loadLesson(folder.lesson(id, outline)));
  const guides = await loadAll(outline.guides, (id) => loadLesson(folder.lesson(id, outline)));
  const challenges = await loadAll(outline.challenges, (id) => loadChallenge(folder.challenge(id, outline)));
  mistakes.push(...sharedNumbers(lessons, folder.root), ...sharedNumbers(challenges, join(folder.root, 'challenges')));
  if (mistakes.length > 0) throw new CourseError(mistakes);
  return {
    title: outline.title,
    parts: outline.parts,
    lessons,
    guides,
    challenges: challenges.sort((a, b) => a.number - b.number),
    documents: new Map([...outline.lessons, ...outline.guides].map((id) => [id, folder.lesson(id, outline).documents])),
  };
}

/** Hand-in codes identify a lesson by its number, so no two may have the same. */
function sharedNumbers(items: readonly { id: string; number: number }[], parent: string): Mistake[] {
  const free = Math.max(...items.map(({ number }) => number)) + 1;
  return items.flatMap(({ id, number }) => {
    const other = items.find((each) => each.number === number && each.id !== id);
    const message = `"${other?.id}" also has the number ${number}. Give the newer of the two "number: ${free}".`;
    return other ? { file: relative('', join(parent, id, 'lab.yaml')), line: 1, message } : [];
  });
}
