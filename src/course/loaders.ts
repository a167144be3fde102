/* Loads single lessons of our own course from `content/`. The package has `bundle/packaged-course.ts` instead. */
import type { Challenge } from '../lessons/model/challenge.ts';
import type { Lesson } from '../lessons/model/schema.ts';
import { contentFolder } from './index.ts';
import { loadChallenge, loadLesson } from './read/load.ts';

export type Loaders<T> = Readonly<Record<string, () => Promise<{ default: T }>>>;

const loadersOf = <T>(ids: readonly string[], load: (id: string) => Promise<T>): Loaders<T> =>
  Object.fromEntries(ids.map((id) => [id, async () => ({ default: await load(id) })]));

const outline = contentFolder.outline();

/** By ID, in the order of the course. */
export const lessons: Loaders<Lesson> = loadersOf(outline.lessons, (id) => loadLesson(contentFolder.lesson(id)));
export const guides: Loaders<Lesson> = loadersOf(outline.guides, (id) => loadLesson(contentFolder.lesson(id)));
export const challenges: Loaders<Challenge> = loadersOf(outline.challenges, (id) =>
  loadChallenge(contentFolder.challenge(id)),
);
