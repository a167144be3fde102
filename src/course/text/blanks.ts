import type { Code } from 'mdast';
import { blanksOf, filledIn } from '../../lessons/model/blanks.ts';
import type { DocumentNode } from '../../lessons/model/document.ts';
import { onOneLine } from './code-block.ts';
import type { MdxFile } from './mdx-file.ts';

/* A block is read with its answers, like any other. This then gives its commands and listings their blanks. */

const has = ({ meta }: Code, option: string): boolean => (meta ?? '').split(/\s+/).includes(option);

/** The template of a command or a listing, out of the lines of its block. */
function templateOf(
  text: string,
  lines: readonly string[],
  from: number,
): { template: string; end: number } | undefined {
  for (let end = from + 1; end <= lines.length; end++)
    for (let start = end - 1; start >= from; start--) {
      const written = lines.slice(start, end).join('\n');
      for (const template of [written, onOneLine(written)]) {
        const answer = filledIn(template);
        // The lines may begin with a prompt.
        const prompt = answer.slice(0, answer.length - text.length);
        if (answer === prompt + text && template.startsWith(prompt) && /^(?:.*[$#] +)?$/.test(prompt))
          return { template: template.slice(prompt.length), end };
      }
    }
  // The command that saves a file has the whole block in it.
  const [whole, content] = [lines.join('\n'), filledIn(lines.join('\n'))];
  return text.includes(content) ? { template: text.replace(content, () => whole), end: lines.length } : undefined;
}

/** Reads a fenced block that may have the options `blanks` and `choose-host`. */
export function readWithBlanks(file: MdxFile, block: Code, read: (block: Code) => DocumentNode[]): DocumentNode[] {
  const [isTemplate, choosesHost] = [has(block, 'blanks'), has(block, 'choose-host')];
  if (!isTemplate && !choosesHost) return read(block);
  const blanks = isTemplate ? blanksOf(block.value) : [];
  if (isTemplate && blanks.length === 0)
    file.report(block, 'This block has no blank. Write one as [[answer|wrong|wrong]].');
  for (const { answer } of blanks.filter(({ choices }) => choices.length < 2))
    file.report(block, `On a phone, a blank offers choices. Add a wrong one, as in [[${answer}|wrong]].`);

  const lines = block.value.split('\n');
  let [from, placed] = [0, 0];
  const nodes = read(isTemplate ? { ...block, value: filledIn(block.value) } : block).map((node) => {
    if (typeof node === 'string' || (node.type !== 'command' && node.type !== 'listing')) return node;
    const found = isTemplate ? templateOf(node.type === 'command' ? node.line : node.text, lines, from) : undefined;
    const count = blanksOf(found?.template ?? '').length;
    [from, placed] = [found?.end ?? from, placed + count];
    // The file knows each node by its identity.
    return Object.assign(
      node,
      count > 0 && { template: found!.template },
      choosesHost && node.type === 'command' && { choosesHost },
    );
  });
  if (placed < blanks.length)
    file.report(block, 'A blank has to be within one line of a command or a listing, and outside comments and output.');
  if (choosesHost && !nodes.some((node) => typeof node !== 'string' && node.type === 'command'))
    file.report(block, 'Only commands have a host. Write "sh run choose-host".');
  return nodes;
}
