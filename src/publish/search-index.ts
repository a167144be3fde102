import type { Course } from '../course/index.ts';
import type { SearchEntry } from '../ui/search/search.ts';
import { entriesOf } from './searchable.ts';

/** A page's position in the course; pages that are no lessons follow it. */
function orderOf({ lessons }: Course, { url }: SearchEntry): number {
  const at = lessons.findIndex(({ id }) => id === url.split('/')[1]);
  return at < 0 ? lessons.length : at;
}

/**
 * Adds a step's keywords. Those of every language count, because Korean learners type English words too. A lesson's
 * own keywords lead to its first step.
 */
function withKeywords({ documents }: Course, entry: SearchEntry): SearchEntry {
  const [, lesson = '', step] = /([^/]+)\/#(.+)$/.exec(entry.url) ?? [];
  const words = Object.values(documents.get(lesson) ?? {}).flatMap(({ keywords, steps }) =>
    steps.flatMap(({ id, keywords: own }, i) => (id === step ? [...(i === 0 ? keywords : []), ...own] : [])),
  );
  return words.length > 0 ? { ...entry, words: [...new Set(words)].join(', ') } : entry;
}

/**
 * The search index of one language, from the text of its pages.
 *
 * @param pages each with its file, from the site's root, and its HTML
 */
export function searchIndex(course: Course, pages: readonly (readonly [file: string, html: string])[]): string {
  const places = pages.flatMap(([file, html]) => entriesOf(file, html));
  places.sort((a, b) => orderOf(course, a) - orderOf(course, b));
  return JSON.stringify(places.map((place) => withKeywords(course, place)));
}
