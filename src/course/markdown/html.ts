import type { Nodes, Parents, Root, RootContent } from 'mdast';
import { textOf } from '../../blocks/markdown/find-blocks.ts';
import { components, foldingTags, htmlTags } from '../text/components.ts';

/* Plain Markdown leaves each HTML tag as a node of its own. This nests them as MDX would, and forgives what MDX refuses. */

interface Tag {
  readonly name: string;
  readonly isClosing: boolean;
  readonly isEmpty: boolean;
  readonly attributes: ReadonlyMap<string, string>;
}

const emptyTags = ['br', 'hr', 'img', 'wbr'];
/** A heading begins a step instead. */
export const lessonTags = Object.keys(components).filter((name) => name !== 'Step');
const blockTags = [...lessonTags.filter((name) => name !== 'Term'), ...foldingTags];
/** These are left out, but their ends still separate paragraphs. */
const separating = /^(?:p|div|li|tr|h\d|hr|pre|blockquote|center|tabitem)$/;

export function readTag(html: string): Tag | undefined {
  const [, slash, written, rest = ''] = /^<(\/?)([a-z][\w-]*)([^]*)>$/i.exec(html) ?? [];
  if (written === undefined) return undefined;
  const name = lessonTags.includes(written) ? written : written.toLowerCase();
  const found = rest.matchAll(/([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+))/g);
  return {
    name,
    isClosing: slash === '/',
    isEmpty: rest.endsWith('/') || emptyTags.includes(name),
    attributes: new Map([...found].map(([, key = '', double, single, bare]) => [key, double ?? single ?? bare ?? ''])),
  };
}

export const allOf = (node: Nodes): Nodes[] => [node, ...('children' in node ? node.children.flatMap(allOf) : [])];

/** The node that a tag stands for; undefined if only its content is kept. */
function nodeFor({ name, attributes }: Tag, { position }: Nodes): RootContent | undefined {
  const [href, src, alt = ''] = ['href', 'src', 'alt'].map((key) => attributes.get(key));
  if (name === 'a' && href !== undefined) return { type: 'link', url: href, children: [], position };
  if (name === 'img' && src !== undefined) return { type: 'image', url: src, alt, position };
  const label = name === 'tabitem' ? attributes.get('label') : undefined;
  if (label)
    return { type: 'paragraph', children: [{ type: 'strong', children: [{ type: 'text', value: label }] }], position };
  if (![...htmlTags, ...foldingTags, ...lessonTags].includes(name)) return undefined;
  return {
    type: blockTags.includes(name) ? 'mdxJsxFlowElement' : 'mdxJsxTextElement',
    name,
    attributes: [...(lessonTags.includes(name) ? attributes : [])].map(([key, value]) => ({
      type: 'mdxJsxAttribute',
      name: key,
      value,
      position,
    })),
    children: [],
    position,
  };
}

/** Tags that are nested more deeply are left out. */
const maxDepth = 20;

/** Puts what stands between an opening and a closing tag into one node. */
function nest(siblings: readonly RootContent[]): RootContent[] {
  const open = [{ name: '', children: [] as RootContent[] }];
  for (const node of siblings) {
    const tag = node.type === 'html' ? readTag(node.value) : undefined;
    if (tag?.isClosing) {
      const at = open.findLastIndex(({ name }) => name === tag.name);
      if (at > 0) open.length = at;
      continue;
    }
    const made = node.type === 'html' ? tag && open.length < maxDepth && nodeFor(tag, node) : node;
    if (!made) continue;
    open.at(-1)!.children.push(made);
    if (tag && !tag.isEmpty && made.type !== 'paragraph' && 'children' in made)
      open.push({ name: tag.name, children: made.children });
  }
  return open[0]!.children;
}

/** Splits a paragraph at the tags that hold blocks. */
function splitParagraph(children: readonly RootContent[]): RootContent[] {
  const blocks: RootContent[] = [];
  for (const child of children) {
    const name = (child.type === 'html' && readTag(child.value)?.name) || '';
    const last = blocks.at(-1);
    if (blockTags.includes(name) || separating.test(name)) blocks.push(child);
    else if (last?.type === 'paragraph') last.children.push(child as never);
    else blocks.push({ type: 'paragraph', children: [child as never], position: child.position });
  }
  return blocks;
}

const isEmpty = (node: Nodes): boolean =>
  node.type === 'paragraph' && node.children.every((child) => child.type === 'text' && textOf(child).trim() === '');

/** Replaces the HTML in a tree. A tag that nothing closes is a placeholder such as `<SERVICE>`, and stays text. */
export function readHtml(root: Root): void {
  const tags = allOf(root).flatMap((node) => (node.type === 'html' && readTag(node.value)) || []);
  const closed = new Set(tags.filter(({ isClosing }) => isClosing).map(({ name }) => name));
  const asText = (node: RootContent): RootContent => {
    const tag = node.type === 'html' && readTag(node.value);
    const isPlaceholder = tag && !tag.isEmpty && !closed.has(tag.name) && !/^(?:p|li|swarm-lab)$/.test(tag.name);
    return isPlaceholder ? { ...node, type: 'text' } : node;
  };
  const visit = (parent: Parents): void => {
    const children = parent.children.flatMap((node) =>
      node.type === 'paragraph' ? splitParagraph(node.children.map(asText)) : asText(node),
    );
    for (const child of children) if ('children' in child) visit(child);
    parent.children = nest(children.filter((child) => !isEmpty(child)));
  };
  visit(root);
}
