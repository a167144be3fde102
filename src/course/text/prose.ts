import type { List, Nodes, RootContent, Table } from 'mdast';
import remarkSmartypants from 'remark-smartypants';
import { unified } from 'unified';
import { noteKinds, type DocumentNode, type ElementNode } from '../../lessons/model/document.ts';
import { suggest } from '../suggest.ts';
import { readCodeBlock } from './code-block.ts';
import { components, htmlTags, type ComponentSpec } from './components.ts';
import { blocksOf, type Component, type MdxFile } from './mdx-file.ts';
import { pictureUrl } from './pictures.ts';

// Two hyphens begin a flag, so they must not become a dash.
const typography = unified().use(remarkSmartypants, { dashes: false, backticks: false });

const markdownTags = { paragraph: 'p', emphasis: 'em', strong: 'strong', delete: 'del', blockquote: 'blockquote' };

const specs = new Map<string, ComponentSpec>(Object.entries(components));

/** Lets the reader of a step handle its own tags, and look at each command. Undefined leaves a tag to `Prose`. */
export interface ProseHooks {
  tag?: (tag: Component, prose: Prose) => DocumentNode | undefined;
  host?: (host: string, node: Nodes) => void;
}

/** Converts Markdown, and the tags that can be mixed with it, to the nodes of a document. */
export class Prose {
  readonly #file: MdxFile;
  readonly #hooks: ProseHooks;

  constructor(file: MdxFile, hooks: ProseHooks = {}) {
    this.#file = file;
    this.#hooks = hooks;
  }

  read(blocks: readonly RootContent[]): DocumentNode[] {
    const root = { type: 'root' as const, children: blocks.map((block) => structuredClone(block)) };
    // Questions are plain text, which keeps its straight quotes.
    for (const block of root.children)
      if (!('name' in block && block.name === 'Predict') && hasPunctuation(block)) typography.runSync(block);
    return this.convert(root.children);
  }

  convert(nodes: readonly Nodes[]): DocumentNode[] {
    return nodes.flatMap((node) => this.#node(node) ?? []);
  }

  #node(node: Nodes): DocumentNode | undefined {
    switch (node.type) {
      case 'text':
        return node.value;
      case 'paragraph':
      case 'emphasis':
      case 'strong':
      case 'delete':
      case 'blockquote':
        return element(markdownTags[node.type], this.convert(node.children));
      case 'heading':
        // The titles of the lesson and the step are the first two levels.
        return element(`h${Math.max(3, node.depth)}`, this.convert(node.children));
      case 'inlineCode':
        return element('code', [node.value.replaceAll('\n', ' ')]);
      case 'break':
        return element('br', []);
      case 'thematicBreak':
        return element('hr', []);
      case 'code':
        return this.#checked(readCodeBlock(this.#file, node), node);
      case 'list':
        return this.#list(node);
      case 'table':
        return this.#table(node);
      case 'link':
      case 'linkReference':
        return this.#link(node);
      case 'image':
      case 'imageReference': {
        if (!node.alt) this.#file.report(node, "Describe the picture for people who can't see it: ![description](…).");
        const src = pictureUrl(this.#file, node, this.#addressOf(node));
        return element('img', [], { src: src ?? '', alt: node.alt ?? '' });
      }
      case 'mdxJsxFlowElement':
      case 'mdxJsxTextElement':
        return this.#hooks.tag?.(node, this) ?? this.#tag(node);
      default:
        return this.#file.report(node, "Lessons can't have footnotes. Use a <Note> instead.");
    }
  }

  #tag(tag: Component): DocumentNode | undefined {
    const file = this.#file;
    const name = tag.name ?? '';
    switch (name) {
      case 'Note': {
        const { kind: given = 'note' } = file.attributes(tag, components.Note);
        const kind = noteKinds.find((each) => each === given);
        if (!kind) return file.report(tag, `There is no kind of note "${given}". ${suggest(given, noteKinds)}`);
        return { type: 'note', kind, children: this.convert(blocksOf(tag)) };
      }
      case 'Term':
        return {
          type: 'term',
          id: file.refer(tag, 'term', file.attributes(tag, components.Term).id),
          children: this.convert(tag.children),
        };
      case 'Solution':
        file.attributes(tag);
        return { type: 'folded', kind: 'solution', children: this.convert(blocksOf(tag)) };
      case 'Run':
        return this.#checked({ type: 'command', ...file.attributes(tag, components.Run) }, tag);
      default: {
        if (htmlTags.includes(name)) return file.attributes(tag) && element(name, this.convert(tag.children));
        const place = specs.get(name)?.place;
        if (place) return file.report(tag, `<${name}> belongs ${place}.`);
        return file.report(tag, `There is no tag <${name}>. ${suggest(name, [...specs.keys()])}`);
      }
    }
  }

  #checked(converted: Exclude<DocumentNode, string>, node: Nodes): DocumentNode {
    if (converted.type === 'command' && converted.host) this.#hooks.host?.(converted.host, node);
    return converted;
  }

  #addressOf(node: { url: string } | { identifier: string }): string {
    return 'url' in node ? node.url : (this.#file.links.get(node.identifier) ?? '');
  }

  #link(link: Extract<Nodes, { type: 'link' | 'linkReference' }>): ElementNode {
    const href = this.#file.refer(link, 'link', this.#addressOf(link));
    const base = 'https://example.com/';
    if (!URL.canParse(href, base) || !['https:', 'http:', 'mailto:'].includes(new URL(href, base).protocol))
      this.#file.report(link, 'A link must be relative, or begin with https:, http: or mailto:.');
    return element('a', this.convert(link.children), { href });
  }

  #list({ ordered, start, spread, children }: List): ElementNode {
    const isLoose = spread === true || children.some((item) => item.spread);
    const contentOf = (block: Nodes): Nodes[] => (block.type === 'paragraph' && !isLoose ? block.children : [block]);
    const items = children.map((item) => element('li', this.convert(item.children.flatMap(contentOf))));
    return element(ordered ? 'ol' : 'ul', items, (start ?? 1) === 1 ? undefined : { start: String(start) });
  }

  #table({ align, children }: Table): ElementNode {
    const [head, ...body] = children.map((row, y) =>
      element(
        'tr',
        row.children.map((cell, x) =>
          element(y === 0 ? 'th' : 'td', this.convert(cell.children), align?.[x] ? { align: align[x] } : undefined),
        ),
      ),
    );
    return element('table', [element('thead', [head!]), element('tbody', body)]);
  }
}

function element(tag: string, children: DocumentNode[], attributes?: Record<string, string>): ElementNode {
  return { type: 'element', tag, ...(attributes && { attributes }), children };
}

/** Most blocks have nothing for the typography pass to change, and it is slow. */
const hasPunctuation = (node: Nodes): boolean =>
  node.type === 'text' ? /['"]|\.\.\./.test(node.value) : 'children' in node && node.children.some(hasPunctuation);
