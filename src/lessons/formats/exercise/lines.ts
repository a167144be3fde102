import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import type { Mistake, Path } from '../../../validation/mistake.ts';
import type { Problem } from './prove.ts';

/* Finds the line, from 1, that a finding is about in an exercise's JSON. */

/** The line of the value at a path or, if there is none, of the nearest value around it. */
function lineOf(json: string, path: Path): number {
  const tree = parseTree(json);
  const nodes = path.map((_, i) => tree && findNodeAtLocation(tree, path.slice(0, i + 1)));
  return json.slice(0, (nodes.findLast(Boolean) ?? tree)?.offset ?? 0).split('\n').length;
}

/** An unknown field is reported at the object that has it. */
const fieldOf = ({ code, values }: Mistake): string[] =>
  code === 'others.unknownField' && typeof values?.['name'] === 'string' ? [JSON.parse(values['name']) as string] : [];

export const lineOfMistake = (json: string, mistake: Mistake): number =>
  mistake.position?.line ?? lineOf(json, [...mistake.path, ...fieldOf(mistake)]);

export function lineOfProblem(json: string, { place }: Problem): number {
  const path = (place.match(/[\w-]+/g) ?? []).map((key) => (/^\d+$/.test(key) ? Number(key) : key));
  return lineOf(json, path);
}
