import type { Nodes, Root } from 'mdast';
import { optionsComment, type BlockSource } from '../page.ts';
import { parseMarkdown } from './parse.ts';

export interface MarkdownBlock extends BlockSource {
  /** The index of the file's line that has the block's first line. */
  readonly start: number;
  /** The number of the line on which its node in the syntax tree begins. */
  readonly nodeLine: number;
  /** Whether a lesson has marked it with `blanks`. */
  readonly hasBlanks: boolean;
  /** Only for a `<pre>`. With markup inside, its lines may not be those of the file. */
  readonly html?: 'text' | 'markup' | undefined;
}

export interface MarkdownPage {
  readonly blocks: readonly MarkdownBlock[];
  /** The attributes of its `<swarm-lab blocks>`; undefined if it has none. */
  readonly attributes: ReadonlyMap<string, string> | undefined;
}

export const textOf = (node: Nodes): string =>
  'children' in node ? node.children.map(textOf).join('') : 'value' in node && node.type !== 'html' ? node.value : '';

/** What follows the opening fence: `yaml title="stack.yml"`, `yaml [stack.yml]`, `{.sh data-swarmbox=skip}`. */
function readInfo(info: string): Pick<BlockSource, 'language' | 'title' | 'options'> {
  const valueOf = (name: string): string | undefined =>
    new RegExp(`(?<![\\w-])(?:${name})=(?:"(.*?)"|'(.*?)'|([^\\s}]+))`).exec(info)?.filter(Boolean)[1];
  return {
    language: /^[{.\s]*([\w-]+)(?![\w=-])/.exec(info)?.[1] ?? '',
    title: valueOf('title|filename') ?? /^\S+ +\[(.+?)\]|^\w+:(\S+)/.exec(info)?.filter(Boolean)[1] ?? '',
    // Lessons give options after the language.
    options: [valueOf('data-swarmbox') ?? [], info.match(/(?<= )(?:(?:skip|fails)(?!\S)|(?:host|file)=\S+)/g) ?? []]
      .flat()
      .join(' '),
  };
}

function attributesIn(markup: string): Map<string, string> | undefined {
  const tags = [...markup.matchAll(/<swarm-lab\s((?:"[^"]*"|'[^']*'|[^"'>])*)>/g)].map(([, tag = '']) => {
    const found = [...tag.matchAll(/([\w-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s/]+)))?/g)];
    return new Map(found.map(([, name = '', double, single, bare]) => [name, double ?? single ?? bare ?? '']));
  });
  return tags.find((attributes) => attributes.has('blocks'));
}

/** Finds the code blocks of a page in Markdown or MDX, as a site generator would show them. */
export const readMarkdown = (lines: readonly string[]): MarkdownPage => findBlocks(parseMarkdown(lines), lines);

/** @param root what `parseMarkdown` has made of the lines */
export function findBlocks(root: Root, lines: readonly string[]): MarkdownPage {
  const blocks: MarkdownBlock[] = [];
  let markup = '';
  /** What stands before the next block, and the options of the `<div>` around it. */
  let [lead, options, inherited] = ['', '', ''];

  const readMarkup = (text: string): void => {
    markup += `${text}\n`;
    const marks = /<!--([^]*?)-->|\{\/\*([^]*?)\*\/\}|<div\s[^>]*data-swarmbox=["'](.*?)["']|<\/div>/g;
    for (const [, comment, mdxComment, attribute] of text.matchAll(marks)) {
      const inComment = comment ?? mdxComment;
      if (inComment === undefined) inherited = attribute ?? '';
      else options += ` ${optionsComment.exec(inComment)?.[1] ?? ''}`;
    }
  };

  const visit = (node: Nodes): void => {
    const { start, end } = node.position!;
    if (node.type === 'code') {
      const info = readInfo(`${node.lang ?? ''} ${node.meta ?? ''}`.trim());
      const { isIndented, html, start: first = start.line - (isIndented ? 1 : 0) } = node.data ?? {};
      blocks.push({
        ...info,
        nodeLine: start.line,
        start: first,
        html,
        hasBlanks: /(?<!\S)blanks(?!\S)/.test(node.meta ?? ''),
        text: node.value,
        lead,
        options: `${inherited} ${options} ${info.options}`.trim(),
      });
      [lead, options] = ['', ''];
    } else if (node.type === 'paragraph' || node.type === 'heading') {
      const text = textOf(node).replace(/\s+/g, ' ').trim();
      const tags = node.children.map((child) => (child.type === 'html' ? child.value : ''));
      // The stars of a comment in MDX would be read as emphasis.
      const raw = lines.slice(start.line - 1, end.line).join('\n');
      const isComment = /^[\s>]*\{\/\*/.test(raw);
      readMarkup(isComment ? raw : tags.join(''));
      if (!isComment) lead = text || lead;
    } else if ('children' in node) node.children.forEach(visit);
  };
  visit(root);
  return { blocks, attributes: attributesIn(markup) };
}
