import type { Code, Nodes, RootContent } from 'mdast';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { fencedLines, indentOf, outdented } from './fences.ts';

/* A `<pre>` is a code block too. The parser would read its content as Markdown, so a marker takes its place until then. */

/** What may stand before the tag leaves out inline code, headings, tables and escapes. */
const element = /^([^`#|\\\n]*?)(<pre(?:\s[^<>]*)?>(?:\s*<code(?:\s[^<>]*)?>)?)((?:(?!<pre\b)[^])*?)<\/pre>/gim;
export const preMarker = /^<swarmbox-pre n="(\d+)">/;

const breaksIn = (text: string): number => text.split('\n').length - 1;

function decoded(reference: string): string {
  const [paragraph] = unified().use(remarkParse).parse(reference).children;
  const text = paragraph?.type === 'paragraph' ? paragraph.children[0] : undefined;
  return text?.type === 'text' ? text.value : reference;
}

/** A tag that nothing closes is a placeholder such as `<none>`, and stays. */
function withoutTags(html: string): string {
  const closed = new Set(html.match(/(?<=<\/)[a-z]\w*(?=>)/gi));
  return html
    .replace(/<br *\/?>\n?/gi, '\n')
    .replace(/<\/?([a-z]\w*)(?:\s[^<>]*)?>/gi, (tag, name: string) => (closed.has(name) ? '' : tag));
}

/**
 * @param margin what lists and quotations put before each of its lines
 * @param line the index of the line on which its content begins
 */
function codeOf(tags: string, content: string, margin: string, line: number): Code {
  const quotes = new RegExp(`^(?: *>){0,${margin.split('>').length - 1}}`);
  const indent = indentOf(margin.replace(quotes, ''));
  const inner = content
    .replace(/(?<=\n).*/g, (each) => outdented(each.replace(quotes, ''), indent))
    .trimEnd()
    .replace(/<\/code>$/i, '');
  const html = inner.replace(/^\s*\n/, '').trimEnd();
  const plain = withoutTags(html);
  const value = plain.replace(/&#?\w+;/g, decoded);
  return {
    type: 'code',
    value: value.trimEnd(),
    lang: /\b(?:lang(?:uage)?-|lang(?:uage)?=["']?)([\w-]+)/.exec(tags)?.[1],
    meta: tags.match(/(?<=\s)(?:title|data-swarmbox)=(?:"[^"]*"|'[^']*')/g)?.join(' '),
    data: {
      start: line + breaksIn(inner.trimEnd()) - breaksIn(html),
      html: plain === html && breaksIn(value) === breaksIn(html) ? 'text' : 'markup',
    },
  };
}

/** The code blocks that only show a tag. One that begins with `<pre>` is the indented content of another element. */
const listingsIn = (node: Nodes): Nodes[] =>
  node.type === 'code' && !(node.data?.isIndented && /^\s*<pre\b/i.test(node.value))
    ? [node]
    : 'children' in node
      ? node.children.flatMap(listingsIn)
      : [];

/**
 * Replaces each `<pre>` with a marker that has its index in `blocks`. Each line keeps its number.
 * @param root the syntax tree of the lines as they are
 */
export function markPreBlocks(lines: readonly string[], root: Nodes): { lines: string[]; blocks: Code[] } {
  const [text, isFenced, listings] = [lines.join('\n'), fencedLines(lines), listingsIn(root)];
  const blocks: Code[] = [];
  const marked = text.replace(element, (all, before: string, tags: string, content: string, at: number) => {
    const line = breaksIn(text.slice(0, at));
    const isListed = listings.some(({ position }) => position!.start.line <= line + 1 && line < position!.end.line);
    if (isListed || isFenced[line + breaksIn(all)]) return all;
    const margin = /^(?:[\s>]|[-*+] |\d+[.)] )*/.exec(before)![0].replace(/[^\s>]/g, ' ');
    blocks.push(codeOf(tags, content, margin, line + breaksIn(tags)));
    return `${before}<swarmbox-pre n="${blocks.length - 1}">${`\n${margin}`.repeat(breaksIn(all))}`;
  });
  return { lines: marked.split('\n'), blocks };
}

/** Splits a paragraph at its markers, and puts their blocks between the parts. */
export function withPreBlocks(node: RootContent, blocks: readonly Code[]): RootContent[] {
  if (node.type !== 'paragraph') return [node];
  const parts: RootContent[] = [];
  for (const child of node.children) {
    const [, index] = (child.type === 'html' && preMarker.exec(child.value)) || [];
    const [block, last] = [blocks[Number(index)], parts.at(-1)];
    if (block) parts.push(...(block.value === '' ? [] : [{ ...block, position: child.position }]));
    else if (last?.type === 'paragraph') last.children.push(child);
    else {
      const start = last ? child.position!.start : node.position!.start;
      parts.push({ ...node, children: [child], position: { start, end: node.position!.end } });
    }
  }
  return parts;
}
