import type { LoadedLesson } from '../../../course/published.ts';
import type { PublishedLesson } from '../../../lessons/formats/data.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';

/** Loads a lesson from the folder of JSON files that the page names; undefined where there is none of that name. */
export async function loadFromCourse(id: string): Promise<LoadedLesson | undefined> {
  const folder = new URL(document.querySelector<HTMLLinkElement>('link[rel="swarmbox-lessons"]')!.href);
  const [response, { buildLesson }] = await Promise.all([
    fetch(new URL(`${encodeURIComponent(id)}.json${folder.search}`, folder)),
    import('../../../course/bundle/build-lesson.ts'),
  ]);
  if (response.status === 404) return undefined;
  if (!response.ok) throw new Error(`The lesson ${id} could not be loaded: ${response.status}`);
  return buildLesson(id, (await response.json()) as PublishedLesson);
}

/** Like `loadFromCourse`, for code that treats challenges as lessons. */
export const loadLesson = async (id: string): Promise<Lesson | undefined> => (await loadFromCourse(id))?.content;
