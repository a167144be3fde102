import type { Nodes } from 'mdast';
import { blocksOf, isComponent, type MdxFile } from './mdx-file.ts';

/**
 * Blocks as the plain text of goals, hints and questions: code is between backticks, paragraphs are separated by an
 * empty line, and other formatting is dropped.
 */
export function plainText(file: MdxFile, blocks: readonly Nodes[]): string {
  return blocks.map((block) => textOf(file, block).trim()).join('\n\n');
}

function textOf(file: MdxFile, node: Nodes): string {
  switch (node.type) {
    case 'text':
      return node.value.replaceAll('\n', ' ');
    case 'inlineCode':
    case 'code':
      return `\`${node.value}\``;
    case 'break':
      return ' ';
    case 'list':
      return node.children
        .map((item, i) => `${node.ordered ? `${(node.start ?? 1) + i}.` : '-'} ${textOf(file, item)}`)
        .join('\n\n');
    case 'listItem':
    case 'blockquote':
      return plainText(file, node.children);
    case 'image':
    case 'imageReference':
    case 'table':
      return file.report(node, 'Only text and code can be shown here. Move this to the text of the step.') ?? '';
    default:
      if (isComponent(node) && /^[A-Z]/.test(node.name ?? '') && node.name !== 'Term')
        return file.report(node, `<${node.name}> can't be used here.`) ?? plainText(file, blocksOf(node));
      return 'children' in node ? node.children.map((child) => textOf(file, child)).join('') : '';
  }
}
