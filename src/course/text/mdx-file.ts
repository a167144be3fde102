import type { Nodes, Parents, Root, RootContent } from 'mdast';
import remarkCjkFriendly from 'remark-cjk-friendly/parseOnly';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import remarkMdx from 'remark-mdx';
import remarkParse from 'remark-parse';
import { unified, type PluggableList } from 'unified';
import { quoteCallouts } from '../../blocks/markdown/callouts.ts';
import { fencedLines } from '../../blocks/markdown/fences.ts';
import { findBlocks, type MarkdownBlock } from '../../blocks/markdown/find-blocks.ts';
import { parseMarkdown } from '../../blocks/markdown/parse.ts';
import { filledIn } from '../../lessons/model/blanks.ts';
import type { DocumentNode } from '../../lessons/model/document.ts';
import { suggest } from '../../text/nearest.ts';
import { hasFile } from '../files/folder.ts';
import { allOf, readHtml } from '../markdown/html.ts';
import { labBlocksIn, lacksMark, type LabBlock } from '../markdown/lab-blocks.ts';
import { slipsIn, type Slip } from '../markdown/slips.ts';
import type { Mistake } from '../mistakes.ts';
import type { SourceFile } from '../files/source-file.ts';
import { YamlFile } from '../files/yaml-file.ts';
import { components, foldingTags, type Attributes } from './components.ts';
import { joinLines } from './line-breaks.ts';

/** A tag such as `<Step>`. */
export type Component = Extract<Nodes, { type: 'mdxJsxFlowElement' | 'mdxJsxTextElement' }>;
type Expression = Extract<Nodes, { type: 'mdxTextExpression' }>['data'];

export const isComponent = (node: Nodes): node is Component =>
  node.type === 'mdxJsxFlowElement' || node.type === 'mdxJsxTextElement';

/** Tags that belong inside a sentence: `<Term>`, and most HTML. */
const isInline = ({ name }: Component): boolean =>
  name === 'Term' || !(/^[A-Z]/.test(name ?? '') || foldingTags.includes(name ?? ''));

const syntax: PluggableList = [
  // Korean writes ranges with a single tilde.
  [remarkGfm, { singleTilde: false }],
  // Standard Markdown doesn't end emphasis between punctuation and a letter: `**注意：**本番`, `**(x)**에서`.
  remarkCjkFriendly,
];
const parser = unified().use(remarkParse).use(remarkFrontmatter).use(syntax).use(remarkMdx);

const runOnLink =
  'This link includes the words after it, because an address only ends at a space. Write it as [text](address).';
const unmarked =
  'Begin this block with ```yaml step or ```yaml lab. If it is only for learners to read, write ```yaml skip.';
const noCode = "Lessons can't contain imports or expressions. To show a brace, write \\{ or put it in backticks.";

/** A link or a `<Term>`, which only the whole site can check. */
export interface Reference {
  readonly kind: 'link' | 'term';
  /** The link's address, or the term's ID. */
  readonly target: string;
  readonly file: string;
  readonly line: number;
}

/** What a command or a named file doesn't show about itself. */
export interface BlockFacts {
  readonly line: number;
  /** The line that names its host, if that's another. */
  readonly hostLine?: number;
  /** Whether its author knows that it may fail. */
  readonly fails?: boolean;
  /** Whether only some readers need it, so that what it creates may exist already. */
  readonly isOptional?: boolean;
  /** Whether it's for a shell that an earlier command has opened in a container. */
  readonly isInContainer?: boolean;
}

/** An author's MDX or plain Markdown as a syntax tree. It is only ever read as data: nothing in it is run. */
export class MdxFile {
  readonly frontMatter: YamlFile;
  readonly content: readonly RootContent[];
  readonly source: SourceFile;
  /** The addresses of reference-style links, by their label. */
  readonly links = new Map<string, string>();
  readonly references: Reference[] = [];
  readonly facts = new Map<DocumentNode, BlockFacts>();
  /** What the lesson has to leave out. Only plain Markdown has such things, since it wasn't written for us. */
  readonly warnings: Mistake[] = [];
  /** The code blocks of plain Markdown; undefined for MDX. */
  readonly markdownBlocks: readonly MarkdownBlock[] | undefined;
  /** The parts of its lab that plain Markdown has in place of a `lab.yaml`. Learners don't see them. */
  readonly labBlocks: readonly LabBlock[];

  constructor(source: SourceFile) {
    this.source = source;
    const lines = source.text.split('\n');
    const { root, blocks } = this.isMarkdown ? this.#parseMarkdown(lines) : { root: this.#parseMdx(lines) };
    this.labBlocks = this.isMarkdown ? labBlocksIn(root) : [];
    this.markdownBlocks = blocks
      ?.filter(({ nodeLine }) => !this.labBlocks.some(({ line }) => line === nodeLine))
      .map((block) => (block.hasBlanks ? { ...block, text: filledIn(block.text) } : block));
    for (const node of this.holdsLab ? allOf(root).filter(lacksMark) : [])
      this.#noteSlip({ line: node.position!.start.line, message: unmarked });
    const frontMatter = takeFrontMatter(root);
    this.frontMatter = new YamlFile(source, frontMatter, (line) => (frontMatter === '' ? line : line + 1));
    this.#simplify(root);
    this.content = root.children;
  }

  get isMarkdown(): boolean {
    return this.source.name.endsWith('.md');
  }

  /** Whether the lesson's checks belong in its Markdown, because it has no `lab.yaml`. */
  get holdsLab(): boolean {
    return this.isMarkdown && !hasFile(this.source.folder, 'lab.yaml');
  }

  /** Whether it was written as a lab, rather than as a page that may know nothing of us. */
  get isLab(): boolean {
    return this.#isLabFile || this.labBlocks.length > 0;
  }

  /** Where a step's fields are, for messages. */
  get stepFields(): string {
    return this.holdsLab ? 'its "yaml step" block' : 'lab.yaml';
  }

  /** Records the facts about a node, and returns it. */
  note<Node extends DocumentNode>(node: Node, facts: BlockFacts): Node {
    this.facts.set(node, facts);
    return node;
  }

  warn(line: number, message: string): void {
    const { folder, name } = this.source;
    this.warnings.push({ file: folder.pathOf(name), line, message });
  }

  report(node: Pick<Nodes, 'position'> | undefined, message: string): undefined {
    return this.source.report(node?.position?.start.line ?? 1, message);
  }

  /** Notes a reference, and returns its target. */
  refer(node: Pick<Nodes, 'position'>, kind: Reference['kind'], target: string): string {
    const { folder, name } = this.source;
    this.references.push({ kind, target, file: folder.pathOf(name), line: node.position?.start.line ?? 1 });
    return target;
  }

  /** The attributes of a tag. Reports those that are missing, unknown or not plain text. */
  attributes<Required extends string = never, Optional extends string = never>(
    tag: Component,
    { required = [], optional = [] }: Attributes<Required, Optional> = {},
  ): Record<Required, string> & Partial<Record<Optional, string>> {
    const known: string[] = [...required, ...optional];
    const values = new Map<string, string>();
    for (const attribute of tag.attributes) {
      if (attribute.type !== 'mdxJsxAttribute') this.report(attribute, noCode);
      else if (!known.includes(attribute.name)) {
        const help = known.length > 0 ? suggest(attribute.name, known) : 'Remove it.';
        this.report(attribute, `<${tag.name}> has no attribute "${attribute.name}". ${help}`);
      } else {
        const { name, value } = attribute;
        const text = typeof value === 'object' ? literalOf(value?.data) : value;
        values.set(name, text ?? this.report(attribute, `Write the value as plain text: ${name}="…".`) ?? '');
      }
    }
    for (const name of required.filter((each) => !values.has(each)))
      values.set(name, this.report(tag, `<${tag.name}> needs the attribute ${name}="…".`) ?? '');
    return Object.fromEntries(values) as Record<Required, string> & Partial<Record<Optional, string>>;
  }

  get #isLabFile(): boolean {
    return this.source.nameOnDisk.endsWith('.lab.md');
  }

  /** Unlike a lab file, another page may not have been written for us. */
  #noteSlip({ line, message }: Slip): void {
    if (this.#isLabFile) this.source.report(line, message);
    else this.warn(line, message);
  }

  #parseMarkdown(lines: readonly string[]): { root: Root; blocks?: readonly MarkdownBlock[] } {
    try {
      const root = parseMarkdown(lines, syntax);
      const slips = this.#isLabFile || labBlocksIn(root).length > 0 ? slipsIn(root, lines) : [];
      for (const slip of slips) this.#noteSlip(slip);
      // Other mistakes would only be their consequences.
      if (this.#isLabFile && slips.length > 0) return { root: { type: 'root', children: [] }, blocks: [] };
      const { blocks } = findBlocks(root, lines);
      readHtml(root);
      return { root, blocks };
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.source.report(1, error.message);
      return { root: { type: 'root', children: [] }, blocks: [] };
    }
  }

  #parseMdx(lines: readonly string[]): Root {
    const isCode = fencedLines(lines);
    const closeBreaks = (line: string): string =>
      line.replace(/(`+).*?\1|(?<!\\)(<br *>)/g, (all, _, tag?: string) => (tag ? '<br />' : all));
    try {
      return parser.parse(quoteCallouts(lines.map((line, i) => (isCode[i] ? line : closeBreaks(line)))).join('\n'));
    } catch (error) {
      const { line, message } = error as Error & { line?: number };
      // A tag that is never closed has its position only in the message.
      const at = line ?? Number(/\((\d+):\d+/.exec(message)?.[1] ?? 1);
      this.source.report(at, explain(message));
      return { type: 'root', children: [] };
    }
  }

  /** Removes comments and definitions, rejects code, joins lines, and lifts tags out of the paragraphs that hold them. */
  #simplify(parent: Parents): void {
    parent.children = parent.children.flatMap((node): RootContent[] => {
      if ('children' in node) this.#simplify(node);
      switch (node.type) {
        case 'definition':
          this.links.set(node.identifier, node.url);
          return [];
        case 'mdxjsEsm':
          return this.report(node, noCode) ?? [];
        case 'mdxFlowExpression':
        case 'mdxTextExpression': {
          if (node.data?.estree?.body.length === 0) return [];
          const value = literalOf(node.data) ?? this.report(node, noCode);
          return value === undefined ? [] : [{ type: 'text', value }];
        }
        case 'link':
          if (/[、。，！？）」]/.test(node.url)) this.warn((node.position ?? parent.position)!.start.line, runOnLink);
          return [node];
        case 'paragraph':
          joinLines(node);
          return splitAtTags(node.children);
        default:
          return [node];
      }
    });
  }
}

/** Removes the front matter, and returns it as YAML. Of Hugo's TOML, only the strings are kept. */
function takeFrontMatter({ children }: Root): string {
  if (!['yaml', 'toml'].includes(children[0]?.type ?? '')) return '';
  const { type, value } = children.shift() as { type: string; value: string };
  return type === 'yaml'
    ? value
    : value.replace(/^(?:(title|description) *= *(["'].*)|.*)$/gm, (_, key?: string, text?: string) =>
        key ? `${key}: ${text}` : '',
      );
}

/** MDX puts `<Hint>…</Hint>` into a paragraph if it has a line to itself. This undoes that, and drops empty paragraphs. */
export function splitAtTags(nodes: readonly RootContent[]): RootContent[] {
  const blocks: RootContent[] = [];
  for (const node of nodes) {
    const last = blocks.at(-1);
    if (isComponent(node) && !isInline(node)) blocks.push(node);
    else if (last?.type === 'paragraph') last.children.push(node as never);
    else if (node.type !== 'text' || node.value.trim() !== '')
      blocks.push({ type: 'paragraph', children: [node as never], position: node.position });
  }
  return blocks;
}

/** The content of a tag as blocks, whether it is written on one line or on several. */
export const blocksOf = (tag: Component): RootContent[] =>
  tag.type === 'mdxJsxTextElement' ? splitAtTags(tag.children) : tag.children;

/** The text of `{'…'}`, which formatters write; undefined for any other expression. */
function literalOf(expression: Expression): string | undefined {
  const [statement] = expression?.estree?.body ?? [];
  if (statement?.type !== 'ExpressionStatement') return undefined;
  const { expression: value } = statement;
  if (value.type === 'Literal') return String(value.value);
  const isPlainTemplate = value.type === 'TemplateLiteral' && value.expressions.length === 0;
  return isPlainTemplate ? (value.quasis[0]?.value.cooked ?? undefined) : undefined;
}

function explain(message: string): string {
  if (/acorn|closing brace/.test(message)) return noCode;
  if (message.includes('before attribute value')) return 'Put the value of an attribute in straight quotes: title="…".';
  if (message.includes('`!`')) return 'MDX has no HTML comments. Write {/* a comment */} instead.';
  const [, unclosed] = /closing tag for `<([^>]+)>`/.exec(message) ?? [];
  if (unclosed !== undefined && !Object.hasOwn(components, unclosed) && !foldingTags.includes(unclosed))
    return `${message}. If it is a placeholder, put it in backticks.`;
  if (message.includes('before the end of `paragraph`'))
    return `${message}. If a tag holds more than one paragraph, give its opening and closing tags lines of their own.`;
  return `${message}.${message.startsWith('Unexpected character') ? ' To show a "<", write \\< or put it in backticks.' : ''}`;
}
