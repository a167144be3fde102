import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import { readExercise } from '../../lessons/formats/exercise/index.ts';
import { prove, type Problem } from '../../lessons/formats/exercise/prove.ts';
import { markdownWarnings } from '../../lessons/formats/exercise/warnings.ts';
import { mistakeLine, type Mistake, type Path } from '../../validation/mistake.ts';
import { finish } from './prove.ts';

export interface JsonFinding {
  /** In the JSON, from 1. */
  readonly line: number;
  /** It begins with the place, such as `steps[0].checks[1]`. */
  readonly message: string;
}

export interface JsonProof {
  readonly mistakes: readonly JsonFinding[];
  readonly warnings: readonly JsonFinding[];
  /** The IDs of the exercise's steps; undefined if it can't be read. */
  readonly steps: readonly string[] | undefined;
}

/** The line of the value at a path or, if there is none, of the nearest value around it. */
function lineOf(json: string, path: Path): number {
  const tree = parseTree(json);
  const nodes = path.map((_, i) => tree && findNodeAtLocation(tree, path.slice(0, i + 1)));
  return json.slice(0, (nodes.findLast(Boolean) ?? tree)?.offset ?? 0).split('\n').length;
}

/** An unknown field is reported at the object that has it. */
const fieldOf = ({ code, values }: Mistake): string[] =>
  code === 'others.unknownField' && typeof values?.['name'] === 'string' ? [JSON.parse(values['name']) as string] : [];

/** Reads a JSON exercise, and works through it as a reader would. */
export async function proveJson(json: string): Promise<JsonProof> {
  const exercise = readExercise(json);
  if ('mistakes' in exercise) {
    const mistakes = exercise.mistakes.map((each) => ({
      line: each.position?.line ?? lineOf(json, [...each.path, ...fieldOf(each)]),
      message: mistakeLine(each),
    }));
    return { mistakes, warnings: [], steps: undefined };
  }
  const findingOf = ({ place, what }: Problem): JsonFinding => {
    const path = (place.match(/[\w-]+/g) ?? []).map((key) => (/^\d+$/.test(key) ? Number(key) : key));
    return { line: lineOf(json, path), message: `${place}: ${what.en}` };
  };
  return {
    mistakes: (await finish(prove(exercise))).map(findingOf),
    warnings: markdownWarnings(exercise).map(findingOf),
    steps: exercise.lesson.steps.map(({ id }) => id),
  };
}
