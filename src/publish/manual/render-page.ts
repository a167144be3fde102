import { posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { toHtml } from 'hast-util-to-html';
import { toHast } from 'mdast-util-to-hast';
import { parse, type HTMLElement } from 'node-html-parser';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import type { ManualPage } from '../../ui/render/manual.ts';

export interface Picture {
  readonly src: string;
  readonly width: number;
  readonly height: number;
}

/** Finds what a page refers to, by its path from the package's root. */
export interface Targets {
  /** The page's own folder. */
  readonly folder: string;
  /** Undefined if the file isn't on the site. */
  address(file: string): string | undefined;
  picture(file: string): Promise<Picture>;
}

const parser = unified().use(remarkParse).use(remarkGfm);

/** In characters: the longest code that stays on one line, and the longest cell of a table that fits a phone. */
const [shortCode, shortCell] = [28, 50];

/** Renders one of our own Markdown files as GitHub would, with the same anchors. Its HTML is trusted. */
export async function renderPage(
  markdown: string,
  targets: Targets,
): Promise<Pick<ManualPage, 'title' | 'description' | 'html'>> {
  const html = toHtml(toHast(parser.parse(markdown), { allowDangerousHtml: true }), { allowDangerousHtml: true });
  const page = parse(html, { blockTextElements: { pre: true } });

  const slugger = new GithubSlugger();
  for (const heading of page.querySelectorAll('h1, h2, h3, h4')) heading.setAttribute('id', slugger.slug(heading.text));
  const title = page.querySelector('h1');
  if (!title) throw new Error(`This page of the manual has no title: ${markdown.slice(0, 80)}`);
  title.remove();
  const description = /^.*?[.:](?=\s|$)/s.exec(page.querySelector('p')?.text ?? '')?.[0] ?? title.text;

  for (const link of page.querySelectorAll('a')) resolveLink(link, targets);
  for (const image of page.querySelectorAll('img')) {
    const { src, width, height } = await targets.picture(posix.join(targets.folder, image.getAttribute('src')!));
    image.setAttributes({ ...image.attributes, src, width: `${width}`, height: `${height}`, loading: 'lazy' });
    // On a phone, the picture is too small to read until it is opened.
    image.replaceWith(`<a href="${src}" data-astro-prefetch="false">${image.toString()}</a>`);
  }
  fitNarrowScreens(page);
  return { title: title.text, description: description.replace(/:$/, '.'), html: inTopics(page) };
}

/** Points a link at the site's page for a file. Where there is none, it says where to find the file instead. */
function resolveLink(link: HTMLElement, targets: Targets): void {
  const [, file, anchor = ''] = /^([^#:]+)(#.*)?$/.exec(link.getAttribute('href') ?? '') ?? [];
  if (file === undefined) return;
  const address = targets.address(posix.join(targets.folder, file));
  if (address) link.setAttribute('href', address + anchor);
  else
    link.replaceWith(
      `<span>${link.innerHTML} (<code>${posix.join(targets.folder, file)}</code> in the package)</span>`,
    );
}

/** Lets tables and code blocks scroll sideways, with the keyboard too, and keeps flags from breaking at their hyphens. */
function fitNarrowScreens(page: HTMLElement): void {
  for (const code of page.querySelectorAll('code')) if (code.text.length <= shortCode) code.classList.add('w');
  for (const table of page.querySelectorAll('table')) labelIfWide(table);
  for (const block of page.querySelectorAll('pre, table')) block.setAttribute('tabindex', '0');
}

/** A phone shows a wide table's rows as a list, in which each cell needs its column's name. */
function labelIfWide(table: HTMLElement): void {
  if (table.querySelectorAll('td').every(({ text }) => text.length <= shortCell)) return;
  table.classList.add('manual_wide');
  const names = table.querySelectorAll('th').map(({ text }) => text);
  for (const row of table.querySelectorAll('tr'))
    for (const [i, cell] of row.querySelectorAll('td').entries())
      if (i > 0 && names.length > 2 && names[i]) cell.setAttribute('data-label', names[i]);
}

/** Puts each heading into a section with its text, so that the search can lead there. */
function inTopics(page: HTMLElement): string {
  const topics: string[] = [];
  for (const block of page.childNodes) {
    const before = block.rawTagName === 'h2' || block.rawTagName === 'h3' ? '' : (topics.pop() ?? '');
    topics.push(before + block.toString());
  }
  return topics.map((topic) => topic.trim() && `<section class="manual_topic" data-topic>${topic}</section>`).join('');
}
