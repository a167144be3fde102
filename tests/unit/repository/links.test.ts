import { existsSync, globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { expect, it } from 'vitest';

const { files } = JSON.parse(readFileSync('package.json', 'utf8')) as { files: string[] };
/** npm adds the first two by itself. */
const shipped = ['README.md', 'LICENSE', ...files];
const isShipped = (path: string): boolean => shipped.some((each) => `${path}/`.startsWith(`${each}/`));

const pages = globSync(['*.md', 'docs/**/*.md'])
  .map((page) => page.replaceAll('\\', '/'))
  .filter(isShipped);

const withoutBlocks = (page: string): string => readFileSync(page, 'utf8').replace(/^ *(`{3,})[^]*?^ *\1$/gm, '');

function anchorsOf(page: string): string[] {
  const slugger = new GithubSlugger();
  return [...withoutBlocks(page).matchAll(/^#+ (.+)/gm)].map(([, heading]) => slugger.slug(heading!));
}

/** The relative links and pictures of a page. */
const linksOf = (page: string): { link: string; path: string; anchor: string | undefined }[] =>
  [
    ...withoutBlocks(page)
      .replace(/(`+).*?\1/g, '')
      .matchAll(/\]\((?!\w+:)([^)#]*)(?:#([^)]*))?\)/g),
  ].map(([link, target, anchor]) => ({ link, path: target ? posix.join(posix.dirname(page), target) : page, anchor }));

it.each(pages)('every link in %s works in the installed package', (page) => {
  const dead = linksOf(page).filter(
    ({ path, anchor }) => !isShipped(path) || !existsSync(path) || (anchor && !anchorsOf(path).includes(anchor)),
  );
  expect(dead.map(({ link }) => link)).toEqual([]);
});

it('has no picture that no page shows', () => {
  const shown = new Set(pages.flatMap(linksOf).map(({ path }) => path));
  const pictures = globSync('*', { cwd: 'docs/images' }).map((name) => `docs/images/${name}`);
  expect(pictures.filter((picture) => !shown.has(picture))).toEqual([]);
});
