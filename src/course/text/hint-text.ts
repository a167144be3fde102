import type { Code, Nodes } from 'mdast';
import type { DocumentNode } from '../../lessons/model/document.ts';
import { readCodeBlock } from './code-block.ts';
import type { MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';

function asMarkup(node: DocumentNode, language: string): string {
  if (typeof node === 'string') return node;
  if (node.type === 'listing')
    return `\`\`\`${node.tokens ? language : 'text'}${node.newLines ? ` new=${node.newLines.join()}` : ''}\n${node.text}\n\`\`\``;
  if (node.type === 'command') return `\`\`\`sh run${node.host ? ` host=${node.host}` : ''}\n${node.line}\n\`\`\``;
  return 'children' in node ? node.children.map((child) => asMarkup(child, language)).join('') : '';
}

/**
 * The blocks of a hint, in the small Markdown that `lessons/exercise/markup.ts` parses in the browser: paragraphs, lists,
 * emphasis, code blocks and commands.
 */
export function hintText(
  file: MdxFile,
  blocks: readonly Nodes[],
  readCode = (block: Code): DocumentNode[] => readCodeBlock(file, block),
): string {
  return blocks
    .flatMap((block) =>
      block.type === 'code'
        ? readCode(block).map((node) => asMarkup(node, block.lang ?? ''))
        : plainText(file, [block], { keepsEmphasis: true }),
    )
    .join('\n\n');
}
