import { readFileSync } from 'node:fs';
import { toHtml } from 'hast-util-to-html';
import { toHast } from 'mdast-util-to-hast';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { expect, it } from 'vitest';
import { manualFiles } from '../../../src/publish/manual/manual-files.ts';

const examples = manualFiles().flatMap(({ path }) =>
  [...readFileSync(path, 'utf8').matchAll(/^```html\n(.*?)\n```$/gms)].map(([, html = '']) => ({ path, html })),
);

const squeezed = (html: string): string => html.replaceAll(/<\/?p>|\s/g, '');

it.each(examples)('an example of $path survives being pasted into Markdown: %#', ({ html }) => {
  const raw = { allowDangerousHtml: true };
  expect(squeezed(toHtml(toHast(unified().use(remarkParse).parse(html), raw), raw))).toBe(squeezed(html));
});
