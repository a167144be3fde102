import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { readPage } from '../../../src/publish/html.ts';
import { locales } from '../../../src/ui/words/index.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { test } from '../fixtures.ts';
import { buildStarterCourse } from '../starter-course.ts';

/* Builds the course that `swarmbox new` creates. This needs the built site, but no browser. */

/** The text of a page, without the elements that match a selector. */
function textOf(html: string, without = 'script, style'): string {
  const page = readPage(html);
  for (const element of page.querySelectorAll(without)) element.remove();
  return page.structuredText;
}

/** What a misused message leaves behind: a placeholder, raw markup, or a value that isn't text. */
const leftovers = /.*(?:\{\w+[|}]|`|_PLACEHOLDER|\bundefined\b|\bNaN\b|\[object |=>).*/g;

test('the pages of the starter course show whole sentences in both languages', { tag: '@full' }, () => {
  const site = buildStarterCourse(test.info().outputPath());
  const read = (file: string): string => readFileSync(join(site, file), 'utf8');

  for (const locale of locales) {
    const { honest, course, tools } = homeWords[locale];
    const lines = textOf(read(`${locale}/index.html`)).split('\n');
    expect(lines).toEqual(expect.arrayContaining([honest.replaceAll('`', ''), course, tools]));
  }
  // The laptop kit is only for our own course.
  expect(globSync(['swarmbox-kit*', '*/real/laptop'], { cwd: site })).toEqual([]);
  expect(
    globSync('**/*.html', { cwd: site }).filter((file) => read(file).includes('class="box_box kit_kit-ending')),
  ).toEqual([]);
  for (const file of globSync('**/*.html', { cwd: site }))
    expect.soft(textOf(read(file), 'script, style, pre, code').match(leftovers), file).toBeNull();
});
