import { glob, mkdir, readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { loadCourse, type Course } from '../../course/index.ts';
import type { SearchEntry } from '../derived/search.ts';
import { locales } from '../words/index.ts';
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

/** Writes a search index for each language to `search/`, from the text of the built pages. */
export function searchIndex(): AstroIntegration {
  return {
    name: 'swarmbox:search-index',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const course = await loadCourse();
        await mkdir(new URL('search/', dir));
        for (const locale of locales) {
          const places: SearchEntry[] = [];
          for await (const page of glob(`${locale}/*/**/*.html`, { cwd: fileURLToPath(dir) }))
            places.push(...entriesOf(page, await readFile(new URL(page, dir), 'utf8')));
          places.sort((a, b) => orderOf(course, a) - orderOf(course, b));
          const entries = places.map((place) => withKeywords(course, place));
          await writeFile(new URL(`search/${locale}.json`, dir), JSON.stringify(entries));
          logger.info(`${places.length} places can be found: ${locale}`);
        }
      },
    },
  };
}
