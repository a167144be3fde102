import { filledIn } from '../../model/blanks.ts';
import type { DocumentNode, ElementNode } from '../../model/document.ts';
import { lineNumbers } from '../../model/line-numbers.ts';
import { joinCjkLines } from '../../../text/cjk-lines.ts';

/*
 * The subset of Markdown for the texts of JSON exercises. It is parsed in the reader's browser, where a complete parser
 * would add to every embed's download. Anything else stays text, including HTML, and markdown-findings.ts reports it.
 */

const element = (
  tag: string,
  children: readonly DocumentNode[],
  attributes?: ElementNode['attributes'],
): ElementNode => ({
  type: 'element',
  tag,
  ...(attributes && { attributes }),
  children,
});

/** The stars must touch the words that they mark, and no letter outside: `2*3*4` stays as it is. */
const marks =
  /`([^`]*)(?:`|$)|(?<!!)\[([^[\]]+)\]\((https?:\/\/[^\s()]+)\)|(?<![\w*])\*\*(?=\S)([^*]*[^\s*])\*\*(?![\w*])|(?<![\w*])\*(?=\S)([^*]*[^\s*])\*(?![\w*])/g;

/** Parses `code`, *emphasis*, **strong emphasis** and [links](https://…). */
export function parseInline(text: string): DocumentNode[] {
  const nodes: DocumentNode[] = [];
  let from = 0;
  for (const found of text.matchAll(marks)) {
    if (found.index > from) nodes.push(text.slice(from, found.index));
    from = found.index + found[0].length;
    const [, code, label, href, strong, em] = found;
    if (code !== undefined) nodes.push(element('code', [code]));
    else if (label !== undefined) nodes.push(element('a', parseInline(label), { href: href! }));
    else if (strong !== undefined) nodes.push(element('strong', parseInline(strong)));
    else nodes.push(element('em', parseInline(em!)));
  }
  if (from < text.length) nodes.push(text.slice(from));
  return nodes;
}

const fence = /^( *)(`{3,}(?!.*`)|~{3,})(.*)$/;
const heading = /^ {0,3}#{1,6} +(\S.*)$/;
const listItem = /^( {0,3})(?:[-*+]|(\d{1,3})\.)\s+(?=\S)/;
/** Lists that are nested deeper stay text. */
const deepest = 6;

const isBlank = (line: string): boolean => line.trim() === '';
const indentOf = (line: string): number => line.search(/[^ ]|$/);
const outdented = (line: string, by: number): string => line.slice(Math.min(by, indentOf(line)));

/** Whether a line starts a code block, a heading or a list. */
export const startsBlock = (line: string): boolean => [fence, heading, listItem].some((start) => start.test(line));

/** Parses paragraphs, headings, lists and fenced code blocks. */
export const parseText = (text: string): DocumentNode[] => blocks(text.split(/\r\n?|\n/), 0);

/** The readers below remove the lines of their block from the front of `lines`. */
function blocks(lines: string[], depth: number): DocumentNode[] {
  const nodes: DocumentNode[] = [];
  for (let [line] = lines; line !== undefined; [line] = lines) {
    if (isBlank(line)) lines.shift();
    else if (fence.test(line)) nodes.push(codeBlock(lines));
    else if (heading.test(line)) nodes.push(element('h3', parseInline(heading.exec(lines.shift()!)![1]!.trim())));
    else if (listItem.test(line) && depth < deepest) nodes.push(list(lines, depth));
    else nodes.push(paragraph(lines, depth));
  }
  return nodes;
}

/** Removes lines up to the first one after the first that `ends` accepts. */
function takeUntil(lines: string[], ends: (line: string) => boolean): string[] {
  const end = lines.findIndex((line, i) => i > 0 && ends(line));
  return lines.splice(0, end < 0 ? lines.length : end);
}

/** As in lessons, the word `run` after the language makes a block a command, and `host=NAME` says where it runs. `blanks` and `choose-host` work too. */
function codeBlock(lines: string[]): DocumentNode {
  const [, indent = '', opening = '', info = ''] = fence.exec(lines[0]!)!;
  const closes = (line: string): boolean => /^(?:`+|~+)$/.test(line.trim()) && line.trim().startsWith(opening);
  const content = takeUntil(lines, closes).slice(1);
  lines.shift();
  const written = content.map((line) => outdented(line, indent.length)).join('\n');
  const has = (option: string): boolean => info.split(/\s+/).slice(1).includes(option);
  const text = has('blanks') ? filledIn(written) : written;
  if (!has('run')) {
    const newLines = lineNumbers(/\snew=(\S+)/.exec(info)?.[1] ?? '', text);
    const [language] = /^(?!text\b)\w+/.exec(info.trim()) ?? [];
    return {
      type: 'listing',
      text,
      ...(language && { language }),
      ...(newLines && { newLines }),
      ...(text !== written && { template: written }),
    };
  }
  const [, host] = /\shost=["']?([^\s"']+)/.exec(info) ?? [];
  return {
    type: 'command',
    line: text.trim(),
    ...(host !== undefined && { host }),
    ...(text !== written && { template: written.trim() }),
    ...(has('choose-host') && { choosesHost: true }),
  };
}

function list(lines: string[], depth: number): DocumentNode {
  const [, , start] = listItem.exec(lines[0]!)!;
  const items: DocumentNode[] = [];
  for (;;) {
    const [marker, indent = '', number] = listItem.exec(lines[0] ?? '') ?? [];
    if (marker === undefined || (number === undefined) !== (start === undefined)) break;
    const ends = (line: string): boolean =>
      !isBlank(line) && (listItem.test(line) ? indentOf(line) < indent.length + 2 : /^\S/.test(line));
    const [first = '', ...rest] = takeUntil(lines, ends);
    const content = [first.slice(marker.length), ...rest.map((line) => outdented(line, marker.length))];
    items.push(element('li', blocks(content, depth + 1)));
  }
  return start === undefined ? element('ul', items) : element('ol', items, { start });
}

/** Outside lists, a paragraph that is only code is a command. */
function paragraph(lines: string[], depth: number): DocumentNode {
  const text = takeUntil(lines, (line) => isBlank(line) || startsBlock(line)).join('\n');
  const [, line] = (depth === 0 && /^\s*`([^`]+)`\s*$/.exec(text)) || [];
  return line === undefined ? element('p', parseInline(joinCjkLines(text))) : { type: 'command', line };
}
