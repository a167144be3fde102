import type { Root } from 'mdast';
import { suggest } from '../../text/nearest.ts';
import { allOf, lessonTags, readTag } from './html.ts';

/* Markdown accepts anything, so it would show these slips to learners, and drop the checks that they swallow. */

export interface Slip {
  readonly line: number;
  readonly message: string;
}

/** A block that contains an opening fence like its own has run on into the next one. */
function unclosedBlocks(root: Root, lines: readonly string[]): Slip[] {
  return allOf(root).flatMap((node) => {
    if (node.type !== 'code') return [];
    const { line } = node.position!.start;
    const [fence] = /`{3,}|~{3,}/.exec(lines[line - 1]!) ?? [];
    const runsOn = fence !== undefined && new RegExp(`^ *${fence} *\\w`, 'm').test(node.value);
    return runsOn ? { line, message: `This block isn't closed. End it with a line that only has ${fence}.` } : [];
  });
}

function wrongTags(root: Root): Slip[] {
  const tags = allOf(root).flatMap((node) => {
    const tag = node.type === 'html' && readTag(node.value);
    return tag ? { ...tag, written: /\w[\w-]*/.exec(node.value)![0], line: node.position!.start.line } : [];
  });
  const slips: Slip[] = [];
  const unclosed = ({ name, line }: (typeof tags)[number]): Slip => ({
    line,
    message: `This <${name}> isn't closed. Add </${name}>, or put it in backticks if it's a placeholder.`,
  });
  const open: typeof tags = [];
  for (const tag of tags.filter(({ isEmpty }) => !isEmpty)) {
    const at = open.findLastIndex(({ name }) => name === tag.name);
    if (!tag.isClosing) open.push(tag);
    else if (at >= 0) {
      const [{ written, line }, ...inner] = open.splice(at) as [typeof tag, ...typeof tags];
      slips.push(...inner.filter(({ name }) => lessonTags.includes(name)).map(unclosed));
      const meant = lessonTags.find((name) => name.toLowerCase() === written.toLowerCase());
      if (meant !== written && (meant !== undefined || /^[A-Z][a-z]/.test(written)))
        slips.push({ line, message: `There is no tag <${written}>. ${suggest(meant ?? written, lessonTags)}` });
    } else if (lessonTags.includes(tag.name))
      slips.push({ line: tag.line, message: `This </${tag.name}> has no opening tag.` });
  }
  return [...slips, ...open.filter(({ name }) => lessonTags.includes(name)).map(unclosed)];
}

/** Lines that look like a step's heading, or like a lab's settings, but aren't read as such. */
function ignoredLines(root: Root, lines: readonly string[]): Slip[] {
  return root.children.flatMap(({ type, position }) => {
    const { start, end } = position ?? { start: { line: 1 }, end: { line: 0 } };
    return lines.slice(start.line - 1, end.line).flatMap((text, i) => {
      const line = start.line + i;
      if (type === 'paragraph' && /^#{2,6}[^#\s]/.test(text)) return { line, message: 'Put a space after the #.' };
      const [field] = (type === 'yaml' && /^(?:engine|setup|hosts|swarm|checks)(?=:)/.exec(text)) || [];
      return field
        ? {
            line,
            message: `Move "${field}" from the front matter into a block marked yaml ${field === 'checks' ? 'step' : 'lab'}.`,
          }
        : [];
    });
  });
}

/** The slips in a tree that still has its HTML. After an unclosed block, the rest can't be judged. */
export function slipsIn(root: Root, lines: readonly string[]): Slip[] {
  const [block] = unclosedBlocks(root, lines);
  return block ? [block] : [...ignoredLines(root, lines), ...wrongTags(root)];
}
