import { loadBuiltIn, loadPublished, type LoadedLesson } from '../../../course/published.ts';
import type { PublishedLesson } from '../../../lessons/formats/data.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';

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
  return loadPublished(id, (await response.json()) as PublishedLesson);
}

/** Like `loadFromCourse`, for code that treats challenges as lessons. */
export const loadLesson = async (id: string): Promise<Lesson | undefined> => (await loadFromCourse(id))?.content;
