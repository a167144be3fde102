import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import type { Path } from './mistake.ts';

/** The line of the value at a path or, if there is none, of the nearest value around it. */
export function lineOf(json: string, path: Path): number {
  const tree = parseTree(json);
  const nodes = path.map((_, i) => tree && findNodeAtLocation(tree, path.slice(0, i + 1)));
  return json.slice(0, (nodes.findLast(Boolean) ?? tree)?.offset ?? 0).split('\n').length;
}
