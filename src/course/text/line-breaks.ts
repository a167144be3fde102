import type { Nodes } from 'mdast';
import { joinCjkLines } from '../../text/cjk-lines.ts';

const leavesOf = (node: Nodes): Nodes[] => ('children' in node ? node.children.flatMap(leavesOf) : [node]);
const textOf = (leaf: Nodes | undefined): string => (leaf && 'value' in leaf ? leaf.value : '');

/** Joins the Chinese and Japanese lines of a paragraph in place, also next to emphasis, links and tags. */
export function joinLines(paragraph: Nodes): void {
  const leaves = leavesOf(paragraph);
  for (const [i, leaf] of leaves.entries())
    if (leaf.type === 'text') leaf.value = joinCjkLines(leaf.value, textOf(leaves[i - 1]), textOf(leaves[i + 1]));
}
