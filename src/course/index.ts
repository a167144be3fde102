/* Reads courses from their folders. This needs Node, so pages get the result as JSON: see `published.ts`. */
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Challenge } from '../lessons/model/challenge.ts';
import type { ExperimentSpec } from '../lessons/experiments/types.ts';
import type { PublishedLesson } from '../lessons/formats/data.ts';
import type { LessonDocument } from '../lessons/model/document.ts';
import type { Lesson } from '../lessons/model/schema.ts';
import { suggest } from '../text/nearest.ts';
import { CourseFolder } from './read/course-folder.ts';
import { intendedFailuresOf, type IntendedFailure } from './read/intended-failures.ts';
import { loadChallenge, loadLesson } from './read/load.ts';
import { CourseError, type Mistake } from './mistakes.ts';
import { brokenMoves } from './read/moved-steps.ts';
import { neededFor } from './read/needed-for.ts';
import type { Outline } from './read/outline.ts';
import { brokenProjectLinks } from './read/project-links.ts';
import { isRelevant } from './read/relevant-mistakes.ts';
import type { Reference } from './text/mdx-file.ts';
import type { Translations } from './text/translations.ts';

export { CourseFolder } from './read/course-folder.ts';
export { CourseError } from './mistakes.ts';

export interface Course extends Pick<
  Outline,
  'id' | 'title' | 'description' | 'logo' | 'features' | 'lab' | 'languages' | 'parts' | 'core'
> {
  /** Whether it is our own course. */
  readonly isBuiltIn: boolean;
  /** In the order of the course. */
  readonly lessons: readonly Lesson[];
  readonly guides: readonly Lesson[];
  /** In the order of their numbers. */
  readonly challenges: readonly Challenge[];
  /** The texts of the lessons and guides, by ID. */
  readonly documents: ReadonlyMap<string, Translations<LessonDocument>>;
  /** Those of its lessons and guides, in the order of the course. */
  readonly experiments: readonly ExperimentSpec[];
  /** The commands that its lessons and guides mean to fail, by ID. They are kept where the tests are left out. */
  readonly intendedFailures: ReadonlyMap<string, readonly IntendedFailure[]>;
  /** The links and terms in the texts of its own lessons and guides, by ID. */
  readonly references: ReadonlyMap<string, readonly Reference[]>;
  /** What the texts of its own lessons, guides and challenges have, and their pages can't show, by ID. */
  readonly warnings: ReadonlyMap<string, readonly Mistake[]>;
  /** What its site serves for each lesson, guide and challenge. */
  readonly published: ReadonlyMap<string, PublishedLesson>;
}

/** Our own course. */
export const contentFolder = new CourseFolder(fileURLToPath(new URL('../../content', import.meta.url)), {
  isBuiltIn: true,
});

/**
 * Reads a whole course, with its outputs and tests.
 *
 * @param builtIn our own course, if this one includes lessons of it
 * @throws CourseError with the mistakes of all its lessons
 */
export async function loadCourse(folder = contentFolder, builtIn?: Course): Promise<Course> {
  const outline = folder.outline();
  const mistakes: Mistake[] = [];
  const { only } = folder.options;
  const isNeeded = only === undefined ? () => true : neededFor(only, folder, outline);
  async function loadAll<T>(ids: readonly string[], load: (id: string) => Promise<T>): Promise<T[]> {
    const loaded: T[] = [];
    for (const id of ids.filter(isNeeded))
      try {
        loaded.push(await load(id));
      } catch (error) {
        if (!(error instanceof CourseError)) throw error;
        mistakes.push(...error.mistakes);
      }
    return loaded;
  }
  const lessons = await loadAll(outline.lessons, async (id) =>
    outline.included.has(id)
      ? includedLesson(id, outline, folder.root, builtIn)
      : loadLesson(folder.lesson(id, outline)),
  );
  const guides = await loadAll(outline.guides, (id) => loadLesson(folder.lesson(id, outline)));
  const challenges = await loadAll(outline.challenges, (id) => loadChallenge(folder.challenge(id, outline)));
  // A lesson that has mistakes isn't loaded, so a link to it would look broken.
  if (mistakes.length === 0)
    mistakes.push(
      ...brokenMoves(lessons, folder.root, outline.included),
      ...brokenProjectLinks(lessons, folder.root, outline),
    );
  mistakes.push(
    ...sharedNumbers(lessons, folder.root, outline.included),
    ...sharedNumbers(challenges, join(folder.root, 'challenges')),
  );
  const relevant = mistakes.filter(isRelevant(folder.root, only));
  if (relevant.length > 0) throw new CourseError(relevant);

  const { isBuiltIn = false } = folder.options;
  const ownIds = [...lessons, ...guides].map(({ id }) => id).filter((id) => !outline.included.has(id));
  const own = ownIds.map((id) => [id, folder.lesson(id, outline)] as const);
  const included = lessons.filter(({ id }) => outline.included.has(id));
  const origin = isBuiltIn ? { builtIn: true as const } : {};
  const published = new Map<string, PublishedLesson>();
  for (const { id, number } of [...lessons, ...guides]) {
    const source = outline.included.has(id)
      ? builtIn!.published.get(id)!
      : { lesson: folder.lesson(id, outline).data, ...origin };
    if ('lesson' in source) published.set(id, { ...source, lesson: { ...source.lesson, number } });
  }
  for (const { id } of challenges) published.set(id, { challenge: folder.challenge(id, outline).data, ...origin });
  const { id, title, description, logo, features, lab, languages, parts, core } = outline;
  return {
    id,
    title,
    description,
    languages,
    parts,
    isBuiltIn,
    lessons,
    guides,
    ...(logo && { logo }),
    ...(features && { features }),
    ...(lab && { lab }),
    ...(core && { core }),
    challenges: challenges.sort((a, b) => a.number - b.number),
    documents: new Map([
      ...own.map(([name, { documents }]) => [name, documents] as const),
      ...included.map((lesson) => [lesson.id, builtIn!.documents.get(lesson.id)!] as const),
    ]),
    experiments: [...lessons, ...guides].flatMap((lesson) =>
      outline.included.has(lesson.id)
        ? builtIn!.experiments.filter((each) => each.lesson === lesson.id)
        : folder.lesson(lesson.id, outline).experiments,
    ),
    intendedFailures: new Map(
      [...lessons, ...guides].map((lesson) => [
        lesson.id,
        outline.included.has(lesson.id) ? builtIn!.intendedFailures.get(lesson.id)! : intendedFailuresOf(lesson),
      ]),
    ),
    references: new Map(own.map(([name, { references }]) => [name, references])),
    warnings: new Map([
      ...own.map(([name, { warnings }]) => [name, warnings] as const),
      ...challenges.map((each) => [each.id, folder.challenge(each.id, outline).warnings] as const),
    ]),
    published,
  };
}

/** One of our lessons in another course, where its number is its position. */
function includedLesson(id: string, outline: Outline, root: string, builtIn: Course | undefined): Lesson {
  const { lessons = [] } = builtIn ?? {};
  const lesson = lessons.find((each) => each.id === id);
  if (lesson) return { ...lesson, number: outline.lessons.indexOf(id) + 1 };
  const help = suggest(
    id,
    lessons.map((each) => each.id),
  );
  const place = { file: relative('', join(root, 'course.yaml')), line: outline.included.get(id)! };
  throw new CourseError([{ ...place, message: `Swarmbox has no lesson "${id}". ${help}` }]);
}

/** Hand-in codes identify a lesson by its number, so no two may have the same. */
function sharedNumbers(
  items: readonly { id: string; number: number }[],
  parent: string,
  included: ReadonlyMap<string, unknown> = new Map(),
): Mistake[] {
  const free = Math.max(...items.map(({ number }) => number)) + 1;
  return items.flatMap(({ id, number }) => {
    const other = items.find((each) => each.number === number && each.id !== id);
    const message = `"${other?.id}" also has the number ${number}. Give the newer of the two "number: ${free}".`;
    return other && !included.has(id) ? { file: relative('', join(parent, id, 'lab.yaml')), line: 1, message } : [];
  });
}
