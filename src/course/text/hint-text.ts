import type { Code, Nodes } from 'mdast';
import { readCodeBlock } from './code-block.ts';
import type { MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import type { ProseHooks } from './prose.ts';

/**
 * The blocks of a hint, in the small Markdown that `lessons/exercise/markup.ts` parses in the browser: paragraphs, lists,
 * emphasis, code blocks and commands.
 */
export function hintText(file: MdxFile, blocks: readonly Nodes[], checkHost?: ProseHooks['host']): string {
  const fenced = (block: Code): string => {
    const node = readCodeBlock(file, block);
    if (node.type === 'listing') return `\`\`\`\n${node.text}\n\`\`\``;
    if (node.host) checkHost?.(node.host, block);
    return `\`\`\`sh run${node.host ? ` host=${node.host}` : ''}\n${node.line}\n\`\`\``;
  };
  return blocks
    .map((block) => (block.type === 'code' ? fenced(block) : plainText(file, [block], { keepsEmphasis: true })))
    .join('\n\n');
}
