import { challenges, guides, lessons } from '../../course/loaders.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import type { PublishedLesson } from '../../lessons/formats/data.ts';
import type { Lesson } from '../../lessons/model/schema.ts';

/** A lesson or guide, or a challenge together with the lesson that it is run as. */
export interface LoadedLesson {
  readonly content: Lesson;
  readonly challenge?: Challenge;
}

/**
 * Loads a lesson of the page's course; undefined where it has none of that name. Ours are scripts, and those of other
 * courses are JSON files in the folder that the page names.
 */
export async function loadFromCourse(id: string): Promise<LoadedLesson | undefined> {
  const folder = globalThis.document?.querySelector<HTMLLinkElement>('link[rel="swarmbox-lessons"]')?.href;
  if (folder === undefined) return loadBuiltIn(id);
  const response = await fetch(`${folder}${encodeURIComponent(id)}.json`);
  if (response.status === 404) return undefined;
  if (!response.ok) throw new Error(`The lesson ${id} could not be loaded: ${response.status}`);
  const published = (await response.json()) as PublishedLesson;
  if ('builtIn' in published) {
    const loaded = await loadBuiltIn(id);
    return loaded && { content: { ...loaded.content, number: published.number } };
  }
  const builder = (await import('../../lessons/formats/full-builder.ts')).fullBuilder();
  return 'lesson' in published
    ? { content: builder.lesson(published.lesson) }
    : withLesson(builder.challenge(published.challenge));
}

/** Like `loadFromCourse`, for code that treats challenges as lessons. */
export const loadLesson = async (id: string): Promise<Lesson | undefined> => (await loadFromCourse(id))?.content;

async function loadBuiltIn(id: string): Promise<LoadedLesson | undefined> {
  const table = [lessons, guides].find((each) => Object.hasOwn(each, id));
  if (table) return { content: (await table[id]!()).default };
  return Object.hasOwn(challenges, id) ? withLesson(challenges[id]!().then((module) => module.default)) : undefined;
}

async function withLesson(loading: Challenge | Promise<Challenge>): Promise<LoadedLesson> {
  const [challenge, { asLesson }] = await Promise.all([loading, import('../../lessons/model/challenge.ts')]);
  return { content: asLesson(challenge), challenge };
}
