import { parse, type HTMLElement } from 'node-html-parser';
import { fencedLines, indentOf } from '../../blocks/markdown/fences.ts';

/** A `<swarm-lab>` in a built page, or in a page's source. */
export interface PageLab {
  /** The page, as its author would type its path. */
  readonly file: string;
  readonly line: number;
  /** The element's name, which may be misspelled. */
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** The exercise inside it, and the line on which that begins. */
  readonly json: { readonly text: string; readonly line: number } | undefined;
  /** A line within that exercise at which Markdown ends the element's HTML. */
  readonly blankLine: number | undefined;
  readonly isUnclosed: boolean;
  /** Whether it's on a whole page of HTML that never mentions the element's script. */
  readonly lacksScript: boolean;
  readonly hasScriptInMdx: boolean;
  /** Whether a template fills in some of it, so that only the built page tells what it is. */
  readonly isComputed: boolean;
}

/** The files that may have the element. */
export const pageName = /\.(?:mdx?|markdown|mdoc|html?|rst|astro|[jt]sx|vue|svelte)$/i;

/** The element's name, and the ways in which people misspell it. */
const labTag = /^swarm[-_]?labs?$/;

export const mayHaveLabs = (page: string): boolean => /<swarm[-_]?lab/.test(page);

const hidden = (text: string): string => text.replaceAll('<', ' ');

/** In reStructuredText, only what is indented below this directive is HTML. */
function rawHtmlIn(lines: readonly string[]): string[] {
  let margin = Infinity;
  return lines.map((line) => {
    if (line.trim() === '' || indentOf(line) > margin) return line;
    margin = /^\s*\.\. raw:: +html/.test(line) ? indentOf(line) : Infinity;
    return hidden(line);
  });
}

/** Hides the tags in examples and comments, without moving anything. MyST's `{raw} html` blocks aren't examples. */
function htmlIn(file: string, text: string): string {
  const lines = text.split('\n');
  if (/\.rst$/i.test(file)) return rawHtmlIn(lines).join('\n');
  if (/\.html?$/i.test(file)) return text;
  const isCode = fencedLines(lines);
  let isRaw = false;
  const shown = lines.map((line, i) => {
    if (!isCode[i - 1]) isRaw = /\{raw\} +html/.test(line);
    if (isCode[i]) return isRaw ? line : hidden(line);
    return line.replace(/(`+).*?\1|\\</g, (code) => code.replace(/<(?=\/?(?:swarm|script|style|pre|!--|$))/g, ' '));
  });
  return shown.join('\n').replace(/\{\/\*[^]*?\*\/\}/g, hidden);
}

/** The labs on a page of HTML, Markdown, MDX or reStructuredText, or in a component. */
export function labsOn(file: string, source: string): PageLab[] {
  if (!mayHaveLabs(source)) return [];
  const text = source.replace(/\r\n?/g, '\n');
  const html = htmlIn(file, text);
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length;
  const isJsx = /\.(?:mdx|astro|[jt]sx|vue|svelte)$/i.test(file);
  const isBuilt = /\.html?$/i.test(file);
  // The parser would otherwise drop an element that has no end tag.
  const options = { parseNoneClosedTags: true, blockTextElements: { script: true, style: true } };
  const elements = parse(html, options)
    .querySelectorAll('*')
    .filter(({ rawTagName }) => labTag.test(rawTagName));

  const read = (element: HTMLElement, next: HTMLElement | undefined): PageLab => {
    const [start] = element.range;
    const [tag = ''] = /^<(?:"[^"]*"|'[^']*'|[^>])*>/.exec(html.slice(start)) ?? [];
    const rest = html.slice(start + tag.length, next?.range[0]);
    const content = tag.endsWith('/>') ? '' : rest.split(`</${element.rawTagName}`)[0]!;
    const [, before, json] = /^([^]*?<script\b[^>]*application\/json[^>]*>)([^]*?)(?:<\/script|$)/.exec(content) ?? [];
    const at = start + tag.length + (before?.length ?? 0);
    // A script that follows a blank line is a block of its own, which only its end tag ends.
    const isPlainBlock = /\.(?:md|markdown)$/i.test(file) && !/\n\s*\n {0,3}<script[^>]*>$/.test(before ?? '');
    const blank =
      isPlainBlock && !fencedLines(text.split('\n'))[lineAt(at) - 1] ? (json?.search(/\n[ \t]*\n/) ?? -1) : -1;
    const hasEnd = tag.endsWith('/>') ? isJsx : content !== rest;
    const isTemplate = /\{\{[^"}]*\}\}|\{%/.test(tag.replace(/\b(?:run|files|exercise)=(?:"[^"]*"|'[^']*')/g, ''));
    return {
      file,
      line: lineAt(start),
      tag: element.rawTagName,
      attributes: element.attrs,
      lacksScript: isBuilt && text.includes('</head>') && !text.includes('embed.js'),
      json: json === undefined ? undefined : { text: text.slice(at, at + json.length), line: lineAt(at) },
      blankLine: blank < 0 ? undefined : lineAt(at + blank + 1),
      hasScriptInMdx: json !== undefined && /\.mdx$/i.test(file),
      // A generator may have added the end tag, at the end of the page.
      isUnclosed:
        !element.hasAttribute('blocks') && (!hasEnd || (isBuilt && /<h[23]\b/.test(content.replace(json ?? '', '')))),
      isComputed:
        isTemplate ||
        (!isBuilt && /=\{|\s\{|\s(?::|v-bind)/.test(tag.replace(/"[^"]*"|'[^']*'/g, ''))) ||
        (isJsx && (/^\s*\{\s*[`\w]/.test(json ?? '') || /set:html|dangerouslySet/.test(before ?? ''))),
    };
  };
  return elements.map((element, i) => read(element, elements[i + 1]));
}

/**
 * Moves a lab of a built page to its place in the site's sources, if it can be found there.
 * @param address the page's path below the site's base
 */
export function atSource(built: PageLab, address: string, sources: readonly PageLab[]): PageLab {
  const stem = (path: string): string =>
    `/${path.toLowerCase().replaceAll('\\', '/')}`.replace(/\.\w+$|\/$/, '').replace(/\/index$/, '');
  const isPage = ({ file }: PageLab): boolean =>
    stem(address) === '' ? /\bindex\.\w+$/.test(file) : stem(file).endsWith(stem(address));
  const squashed = (text = ''): string => text.replace(/\s/g, '');
  const given = Object.keys(built.attributes).filter((name) => !name.startsWith('data-astro') && name !== 'class');
  const isAlike = ({ attributes, json }: PageLab): boolean =>
    given.every((name) => squashed(attributes[name]) === squashed(built.attributes[name])) &&
    Object.keys(attributes).every((name) => name in built.attributes) &&
    (json === undefined) === (built.json === undefined) &&
    squashed(built.json?.text).startsWith(squashed(json?.text.split(/\n[ \t]*\n/)[0]));
  const alike = sources.filter(isAlike);
  const same = alike.filter(({ json }) => squashed(json?.text) === squashed(built.json?.text));
  const computed = sources.filter(({ isComputed }) => isComputed);
  const source = [...same, ...alike, ...computed].find(isPage) ?? same[0] ?? alike[0];
  if (!source) return built;
  const { file, line, json, blankLine, isUnclosed } = source;
  return {
    ...built,
    file,
    line,
    isUnclosed: built.isUnclosed && isUnclosed,
    json: built.json && { ...built.json, line: json?.line ?? line },
    blankLine: same.includes(source) ? undefined : blankLine,
  };
}
