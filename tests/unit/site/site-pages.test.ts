import { globSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import type { Course } from '../../../src/course/index.ts';
import { reservedNames, textPages } from '../../../src/course/site-pages.ts';
import { manualPages, planPages } from '../../../src/site/render/built-in-pages.ts';
import { brokenReferences } from '../../../src/ui/render/references.ts';
import { linkGroups } from '../../../src/ui/render/site-links.ts';
import { Site, type SiteSource } from '../../../src/ui/render/site.ts';

const namesOf = (paths: string[]): string[] => paths.map((path) => basename(path, '.astro'));

test('the table of pages lists those written in MDX, and every route is reserved', () => {
  const texts = namesOf(globSync('{content,src/features/*}/pages/*/en.mdx').map(dirname));
  expect(Object.keys(textPages).sort()).toEqual(texts.sort());
  const routes = namesOf(globSync(['src/site/pages/*language*/*', 'src/features/*/pages/*']));
  expect(reservedNames).toEqual(expect.arrayContaining(routes.filter((name) => !name.startsWith('['))));
});

function problemWith(target: string): string | undefined {
  const references = new Map([['nodes', [{ kind: 'link' as const, target, file: 'en.mdx', line: 1 }]]]);
  return brokenReferences({ ...course, references }, [...planPages, ...manualPages])[0]?.message;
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
  expect([...new Set(pages)].join(' ')).toBe('#course review commands lab rehearse teach glossary emulated');
});
