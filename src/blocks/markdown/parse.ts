import type { Code, Parents, Root } from 'mdast';
import remarkFrontmatter from 'remark-frontmatter';
import remarkParse from 'remark-parse';
import { unified, type PluggableList } from 'unified';
import { optionsComment } from '../page.ts';
import { quoteCallouts } from './callouts.ts';
import { fencedLines, indentOf, outdented } from './fences.ts';
import { markPreBlocks, preMarker, withPreBlocks } from './pre-blocks.ts';

/* Parses a page that was written for any of the usual site generators. Every rewrite keeps the numbers of its lines. */

const withPlainFences = (line: string): string =>
  line
    .replace(/^(\s*)\{[%{]<? *highlight +(\w+).*\}\s*$/, '$1```$2')
    .replace(/^(\s*)\{[%{]<? *(?:end|\/ *)highlight\b.*\}\s*$/, '$1```');

const invisible =
  /(?=[<{])(?<=^[ \t>]*)(?:<!--([^]*?)(?:-->|$(?![^]))|<(script|style)\b[^]*?(?:<\/\2>|$(?![^]))|\{%-? *(?:end)?raw *-?%\})/gim;

/** Blanks out what a page never shows, except for comments with options. It may contain empty lines, and even code blocks. */
function withoutInvisible(lines: readonly string[]): string[] {
  const isCode = fencedLines(lines);
  // Nothing begins within a code block. The mark takes the place of one character, so the offsets stay the same.
  const masked = lines.map((line, i) => (isCode[i] ? line.replace(/[<{]/, '\0') : line)).join('\n');
  const characters = lines.join('\n').split('');
  for (const { 0: hidden, 1: comment = '', index } of masked.matchAll(invisible))
    if (!optionsComment.test(comment))
      for (let i = index; i < index + hidden.length; i++) if (characters[i] !== '\n') characters[i] = '';
  return characters.join('').split('\n');
}

/** A line that only instructs the generator: a shortcode, a Liquid tag, an import, a list of attributes, or a table of contents. */
const instruction =
  /^\s*(?:\{\{[<%].*[>%]\}\}|\{%.*%\}|\{:.*\}|\[+(?:toc|_TOC_)\]+|import [\w{}, ]+ from ['"][^'"]+['"];?)\s*$/i;

function withoutInstructions(lines: readonly string[]): string[] {
  const isCode = fencedLines(lines);
  return lines.map((line, i) => (!isCode[i] && instruction.test(line) ? '' : line));
}

/** In MDX, a fence may follow a tag at any depth of indentation, where Markdown would continue the paragraph. */
function withOutdentedFences(lines: readonly string[]): string[] {
  const isCode = fencedLines(lines);
  let [paragraphIndent, excess] = [0, 0];
  return lines.map((line, i) => {
    const above = lines[i - 1]?.trim() ?? '';
    if (!isCode[i] && (above === '' || isCode[i - 1])) paragraphIndent = indentOf(line);
    if (isCode[i] && !isCode[i - 1]) excess = /^<.*>$/.test(above) ? Math.max(0, indentOf(line) - paragraphIndent) : 0;
    return isCode[i] ? outdented(line, excess) : line;
  });
}

const maxLines = 5000;
const tooDeep = /^(?:[ \t]*(?:>|[-*+] |\d+[.)] )){30}/;

function requireLimits(lines: readonly string[]): void {
  if (lines.length > maxLines) throw new RangeError(`This page has more than ${maxLines} lines. Split it up.`);
  const isCode = fencedLines(lines);
  const at = lines.findIndex((line, i) => !isCode[i] && tooDeep.test(line));
  if (at >= 0) throw new RangeError(`Line ${at + 1} is inside 30 or more lists and quotations. Flatten it.`);
}

declare module 'mdast' {
  interface CodeData {
    isIndented?: true;
    /** For a `<pre>`, the index of the line that has its first line, and what it holds. */
    start?: number;
    html?: 'text' | 'markup';
  }
}

/**
 * The syntax tree of a page. Only `<pre>` forms a block of HTML in it, so the Markdown between other tags is always read.
 * @param plugins further syntax, such as tables
 * @throws RangeError if the page is too long, or nested too deeply
 */
export function parseMarkdown(lines: readonly string[], plugins: PluggableList = []): Root {
  requireLimits(lines);
  const parser = unified()
    .data('micromarkExtensions', [{ disable: { null: ['htmlFlow'] } }])
    .use(remarkParse)
    .use(remarkFrontmatter, ['yaml', 'toml'])
    .use(plugins);

  const parse = (text: string, preBlocks: readonly Code[]): Root => {
    const visit = (parent: Parents): void => {
      parent.children = parent.children.flatMap((node): Root['children'] => {
        if ('children' in node) visit(node);
        if (node.type !== 'code' || /[`~]/.test(text[node.position!.start.offset!]!))
          return withPreBlocks(node, preBlocks);
        // Generators without indented code allow fences to be indented, along with the text around them.
        if (/^\s*(?:```|~~~)/m.test(node.value) || preMarker.test(node.value.trimStart()))
          return parse('\n'.repeat(node.position!.start.line - 1) + node.value, preBlocks).children;
        return [{ ...node, data: { isIndented: true } }];
      });
    };
    const root = parser.parse(text);
    visit(root);
    return root;
  };
  const rewritten = (source: readonly string[]): string =>
    withoutInstructions(quoteCallouts(withOutdentedFences(source))).join('\n');
  const visible = withoutInvisible(lines.map(withPlainFences));
  const root = parse(rewritten(visible), []);
  const marked = markPreBlocks(visible, root);
  return marked.blocks.length === 0 ? root : parse(rewritten(marked.lines), marked.blocks);
}
