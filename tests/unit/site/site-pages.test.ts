import { globSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import type { Course } from '../../../src/course/index.ts';
import { reservedNames, textPages } from '../../../src/course/site-pages.ts';
import { reviewedStep } from '../../../src/lessons/model/review-task.ts';
import { manualPages } from '../../../src/publish/manual/manual-files.ts';
import { composeLessons } from '../../../src/site/routes/compose.ts';
import { hoursOf } from '../../../src/site/home/hours.ts';
import { planPages } from '../../../src/site/render/built-in-pages.ts';
import { brokenReferences } from '../../../src/ui/render/references.ts';
import { pagesOf } from '../../../src/ui/render/optional-pages.ts';
import { barEntries, linkGroups } from '../../../src/ui/render/site-links.ts';
import { Site, type SiteSource } from '../../../src/ui/render/site.ts';

const namesOf = (paths: string[]): string[] => paths.map((path) => basename(path, '.astro'));

test('the table of pages lists those written in MDX, and every route is reserved', () => {
  const texts = globSync('{content,src/features/*}/pages/*/**/en.mdx').map((file) =>
    dirname(file).replace(/.*?pages\//, ''),
  );
  expect(Object.keys(textPages).sort()).toEqual(texts.sort());
  const routes = namesOf(globSync(['src/site/pages/*language*/*', 'src/features/*/pages/*']));
  expect(reservedNames).toEqual(expect.arrayContaining(routes.filter((name) => !name.startsWith('['))));
});

function problemWith(target: string): string | undefined {
  const references = new Map([['nodes', [{ kind: 'link' as const, target, file: 'en.mdx', line: 1 }]]]);
  return brokenReferences({ ...course, references }, [...planPages, ...manualPages()])[0]?.message;
}

test.each(['../lab/', '../real/', '../review/jobs/', '../teach/half-day/', '../docs/checks/', '../challenges/'])(
  'our lessons may link to %s',
  (target) => expect(problemWith(target)).toBeUndefined(),
);

test.each([
  ['../glosary/', 'glossary'],
  ['../quorom/', 'quorum'],
  ['../guide/diagnosys/', 'guide/diagnosis'],
  ['../docs/check/', 'docs/checks'],
])('a mistyped link in our lessons is reported: %s', (target, meant) => {
  expect(problemWith(target)).toContain(`Did you mean "${meant}"?`);
});

test("the menu of another author's site links only to pages that it has", () => {
  const other: Course = { ...course, isBuiltIn: false, guides: [], challenges: [] };
  const site = new Site({ course: other, translations: new Map() } as unknown as SiteSource);
  const pages = linkGroups(site, site.edition('en')).flatMap(({ links }) =>
    links.map(({ href }) => href.split('/')[2]),
  );
  expect([...new Set(pages)].join(' ')).toBe('review lab commands glossary teach');
});

test('the top bar has a link instead of a menu with one entry', () => {
  const entries = (changes: Partial<Course>): string[] => {
    const site = new Site({ course: { ...course, ...changes }, translations: new Map() } as unknown as SiteSource);
    return barEntries(linkGroups(site, site.edition('en'))).map(({ title, href }) => href ?? title);
  };
  expect(entries({})).toEqual(['Learn', 'Practice', '/en/lab/', '/en/rehearse/', 'Reference', '/en/docs/']);
  const withoutReview = course.lessons.filter((lesson) => !reviewedStep(lesson));
  const small = { isBuiltIn: false, guides: [], challenges: [], lessons: withoutReview };
  expect(entries(small)).toEqual(['Learn', '/en/lab/', 'Reference', '/en/teach/']);
  expect(entries({ ...small, features: ['rehearse'] })).toEqual(['Learn', '/en/rehearse/', 'Reference']);
});

test("the Compose route is in the course's order, and takes about two hours", () => {
  const lessons = course.lessons.filter(({ id }) => composeLessons.includes(id));
  expect(lessons.map(({ id }) => id)).toEqual(composeLessons);
  expect(hoursOf(lessons)).toBe(2);
  expect(reservedNames).not.toContain('from-compose');
});

test('a lesson may be named playground, although that address otherwise leads to the lab', () => {
  const [lesson] = course.lessons;
  const documents = new Map([['playground', course.documents.get(lesson!.id)!]]);
  const named = pagesOf({ ...course, documents, lessons: [{ ...lesson!, id: 'playground' }] });
  for (const pages of [pagesOf(course), named]) expect(pages.filter((page) => page === 'playground')).toHaveLength(1);
  expect(reservedNames).not.toContain('playground');
});

test('only a list of features removes pages, and never the one in which shared labs open', () => {
  const pagesWith = (changes: Partial<Course>): string[] =>
    pagesOf({ ...course, isBuiltIn: false, ...changes }).filter((page) =>
      /^(lab|rehearse|teach|board|join)$/.test(page),
    );
  expect(pagesWith({})).toEqual(['board', 'join', 'lab', 'rehearse', 'teach']);
  expect(pagesWith({ features: ['teach'] })).toEqual(['board', 'join', 'lab', 'teach']);
  expect(pagesWith({ features: [] })).toEqual(['lab']);
});
