import type { Nodes } from 'mdast';
import { blocksOf, isComponent, type MdxFile } from './mdx-file.ts';

interface Options {
  /** Whether emphasis is written with asterisks instead of being dropped. */
  readonly keepsEmphasis?: boolean;
}

/**
 * Blocks as the plain text of goals and questions: code is between backticks, paragraphs are separated by an
 * empty line, and other formatting is dropped.
 */
export function plainText(file: MdxFile, blocks: readonly Nodes[], options: Options = {}): string {
  return blocks.map((block) => textOf(file, block, options).trim()).join('\n\n');
}

function textOf(file: MdxFile, node: Nodes, options: Options): string {
  switch (node.type) {
    case 'text':
      return node.value.replaceAll('\n', ' ');
    case 'inlineCode':
    case 'code':
      return `\`${node.value}\``;
    case 'break':
      return ' ';
    case 'emphasis':
    case 'strong': {
      const mark = options.keepsEmphasis ? { emphasis: '*', strong: '**' }[node.type] : '';
      return mark + node.children.map((child) => textOf(file, child, {})).join('') + mark;
    }
    case 'list':
      return node.children
        .map((item, i) => `${node.ordered ? `${(node.start ?? 1) + i}.` : '-'} ${textOf(file, item, options)}`)
        .join('\n\n');
    case 'listItem':
    case 'blockquote':
      return plainText(file, node.children, options);
    case 'image':
    case 'imageReference':
    case 'table':
      return file.report(node, 'Only text and code can be shown here. Move this to the text of the step.') ?? '';
    default:
      if (isComponent(node) && /^[A-Z]/.test(node.name ?? '') && node.name !== 'Term')
        return file.report(node, `<${node.name}> can't be used here.`) ?? plainText(file, blocksOf(node));
      return 'children' in node ? node.children.map((child) => textOf(file, child, options)).join('') : '';
  }
}
