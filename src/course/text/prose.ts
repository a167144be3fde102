import type { Blockquote, Code, List, Nodes, RootContent, Table } from 'mdast';
import remarkSmartypants from 'remark-smartypants';
import { unified } from 'unified';
import type { HostSpec } from '../../lab/index.ts';
import { noteKinds, type DocumentNode, type ElementNode } from '../../lessons/model/document.ts';
import { suggest } from '../../text/nearest.ts';
import { readCallout } from './callout.ts';
import { components, htmlTags, type ComponentSpec } from './components.ts';
import { blocksOf, isComponent, type Component, type MdxFile } from './mdx-file.ts';
import { pictureProblem, pictureUrl } from './pictures.ts';
import { plainText } from './plain-text.ts';

// Two hyphens begin a flag, so they must not become a dash.
const typography = unified().use(remarkSmartypants, { dashes: false, backticks: false });

const markdownTags = { paragraph: 'p', emphasis: 'em', strong: 'strong', delete: 'del' };

const loopback = /^(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1\])$/;

const specs = new Map<string, ComponentSpec>(Object.entries(components));

export interface ProseHooks {
  /** Lets the reader of a step handle its own tags. Undefined leaves a tag to `Prose`. */
  readonly tag: (tag: Component, prose: Prose) => DocumentNode | undefined;
  readonly code: (block: Code) => DocumentNode[];
  /** For plain Markdown, which was written for another site: where a relative link leads on ours, if anywhere. */
  readonly relativeLink?: (href: string) => string | undefined;
  /** The lab's hosts, if they're known. */
  readonly hosts?: readonly HostSpec[] | undefined;
}

/** Converts Markdown, and the tags that can be mixed with it, to the nodes of a document. */
export class Prose {
  readonly #file: MdxFile;
  readonly #hooks: ProseHooks;

  constructor(file: MdxFile, hooks: ProseHooks) {
    this.#file = file;
    this.#hooks = hooks;
  }

  read(blocks: readonly RootContent[]): DocumentNode[] {
    const root = { type: 'root' as const, children: blocks.map((block) => structuredClone(block)) };
    // Questions are plain text, which keeps its straight quotes.
    for (const block of root.children)
      if (!('name' in block && /^(Predict|Experiment)$/.test(block.name ?? '')) && hasPunctuation(block))
        typography.runSync(block);
    return this.convert(root.children);
  }

  convert(nodes: readonly Nodes[]): DocumentNode[] {
    return nodes.flatMap((node) => this.#node(node) ?? []);
  }

  #node(node: Nodes): DocumentNode | DocumentNode[] | undefined {
    switch (node.type) {
      case 'text':
        return node.value;
      case 'paragraph':
      case 'emphasis':
      case 'strong':
      case 'delete':
        return element(markdownTags[node.type], this.convert(node.children));
      case 'blockquote':
        return this.#quotation(node);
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
        return this.#hooks.code(node);
      case 'list':
        return this.#list(node);
      case 'table':
        return this.#table(node);
      case 'link':
      case 'linkReference':
        return this.#link(node);
      case 'image':
      case 'imageReference':
        return this.#picture(node);
      case 'mdxJsxFlowElement':
      case 'mdxJsxTextElement':
        return this.#hooks.tag(node, this) ?? this.#tag(node);
      case 'footnoteReference':
        return element('sup', [node.label ?? '']);
      case 'footnoteDefinition':
        return element('blockquote', prefixed([element('sup', [node.label ?? '']), ' '], this.convert(node.children)));
      default:
        return undefined;
    }
  }

  #quotation(quotation: Blockquote): DocumentNode | DocumentNode[] {
    const callout = readCallout(quotation);
    if (!callout) return element('blockquote', this.convert(quotation.children));
    const { kind, title, content } = callout;
    if (kind === 'details') return this.#details([{ type: 'paragraph', children: [...title] }], content);
    const label = title.length > 0 ? [element('p', [element('strong', this.convert(title))])] : [];
    const children = [...label, ...this.convert(content)];
    return kind ? { type: 'note', kind, children } : children;
  }

  #details(label: readonly Nodes[], content: readonly Nodes[]): DocumentNode {
    const summary = plainText(this.#file, label);
    return { type: 'folded', kind: 'details', ...(summary && { summary }), children: this.convert(content) };
  }

  #picture(node: Extract<Nodes, { type: 'image' | 'imageReference' }>): DocumentNode {
    const [file, address, alt] = [this.#file, this.#addressOf(node), node.alt ?? ''];
    const problem = file.isMarkdown && pictureProblem(file.source.folder, address, "the lesson's folder");
    if (problem) {
      file.warn(node.position!.start.line, `This picture isn't shown. ${problem}`);
      return /^https?:/.test(address) ? element('a', [alt || address], { href: address }) : alt;
    }
    if (!alt && !file.isMarkdown)
      file.report(node, "Describe the picture for people who can't see it: ![description](…).");
    return element('img', [], { src: pictureUrl(file, node, address) ?? '', alt });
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
      case 'Outcome':
        file.attributes(tag);
        return { type: 'folded', kind: 'outcome', children: this.convert(blocksOf(tag)) };
      case 'Still':
        file.attributes(tag);
        return element('div', this.convert(blocksOf(tag)), { 'data-still': '' });
      case 'Run':
        return file.note(
          { type: 'command', ...file.attributes(tag, components.Run) },
          { line: tag.position!.start.line },
        );
      case 'details': {
        const blocks = blocksOf(tag);
        const summary = blocks.filter(isComponent).find((each) => each.name === 'summary');
        return this.#details(
          summary ? blocksOf(summary) : [],
          blocks.filter((each) => each !== summary),
        );
      }
      case 'summary':
        return file.report(tag, '<summary> belongs directly inside a <details>.');
      default: {
        if (htmlTags.includes(name)) return file.attributes(tag) && element(name, this.convert(tag.children));
        const place = specs.get(name)?.place;
        if (place) return file.report(tag, `<${name}> belongs ${place}.`);
        return file.report(tag, `There is no tag <${name}>. ${suggest(name, [...specs.keys()])}`);
      }
    }
  }

  #addressOf(node: { url: string } | { identifier: string }): string {
    return 'url' in node ? node.url : (this.#file.links.get(node.identifier) ?? '');
  }

  #link(link: Extract<Nodes, { type: 'link' | 'linkReference' }>): DocumentNode | DocumentNode[] {
    const [file, href, children] = [this.#file, this.#addressOf(link), this.convert(link.children)];
    const base = 'https://example.com/';
    const isValid = URL.canParse(href, base) && ['https:', 'http:', 'mailto:'].includes(new URL(href, base).protocol);
    if (isValid && this.#isInLab(href)) return element('button', children, { type: 'button', 'data-visit': href });
    if (file.isMarkdown) {
      const address = isValid && (URL.canParse(href) ? href : this.#hooks.relativeLink?.(href));
      if (!address && file.isLab)
        file.report(link, `"${href}" would show as text. Link to a step's heading, or write a full address.`);
      // A picture that is left out has become a link itself.
      const label = children.flatMap((node) =>
        typeof node !== 'string' && 'tag' in node && node.tag === 'a' ? node.children : node,
      );
      return address ? element('a', label, { href: address }) : label;
    }
    if (!isValid) file.report(link, 'A link must be relative, or begin with https:, http: or mailto:.');
    return element('a', children, { href: file.refer(link, 'link', href) });
  }

  /** MDX is written for this site, so its `localhost` means the reader's own computer. */
  #isInLab(href: string): boolean {
    if (!URL.canParse(href)) return false;
    const { hostname } = new URL(href);
    if (loopback.test(hostname)) return this.#file.isMarkdown;
    return (this.#hooks.hosts ?? []).some(({ name, address }) => [name.toLowerCase(), address].includes(hostname));
  }

  #list({ ordered, start, spread, children }: List): ElementNode {
    const isLoose = spread === true || children.some((item) => item.spread);
    const contentOf = (block: Nodes): Nodes[] => (block.type === 'paragraph' && !isLoose ? block.children : [block]);
    const items = children.map((item) => {
      const box = typeof item.checked === 'boolean' ? [item.checked ? '☑ ' : '☐ '] : [];
      return element('li', prefixed(box, this.convert(item.children.flatMap(contentOf))));
    });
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

/** Puts a marker on the first line of some content. */
function prefixed(marker: DocumentNode[], content: DocumentNode[]): DocumentNode[] {
  const [first, ...rest] = content;
  const isParagraph = typeof first === 'object' && first.type === 'element' && first.tag === 'p';
  return isParagraph ? [element('p', [...marker, ...first.children]), ...rest] : [...marker, ...content];
}

/** Most blocks have nothing for the typography pass to change, and it is slow. */
const hasPunctuation = (node: Nodes): boolean =>
  node.type === 'text' ? /['"]|\.\.\./.test(node.value) : 'children' in node && node.children.some(hasPunctuation);
