import { lineOf } from '../../../validation/json-lines.ts';
import type { Mistake } from '../../../validation/mistake.ts';
import type { Problem } from './prove.ts';

/* Finds the line, from 1, that a finding is about in an exercise's JSON. */

/** An unknown field is reported at the object that has it. */
const fieldOf = ({ code, values }: Mistake): string[] =>
  code === 'others.unknownField' && typeof values?.['name'] === 'string' ? [JSON.parse(values['name']) as string] : [];

export const lineOfMistake = (json: string, mistake: Mistake): number =>
  mistake.position?.line ?? lineOf(json, [...mistake.path, ...fieldOf(mistake)]);

export function lineOfProblem(json: string, { place }: Problem): number {
  const path = (place.match(/[\w-]+/g) ?? []).map((key) => (/^\d+$/.test(key) ? Number(key) : key));
  return lineOf(json, path);
}
