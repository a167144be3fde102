import { readExercise } from '../../lessons/formats/exercise/index.ts';
import { lineOfMistake, lineOfProblem } from '../../lessons/formats/exercise/lines.ts';
import { prove, type Problem } from '../../lessons/formats/exercise/prove.ts';
import { proveFaults } from '../../lessons/formats/exercise/prove-faults.ts';
import { markdownFindings } from '../../lessons/formats/exercise/markdown-findings.ts';
import { mistakeLine } from '../../validation/mistake.ts';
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

/** Reads a JSON exercise, and works through it as a reader would. */
export async function proveJson(json: string): Promise<JsonProof> {
  const exercise = readExercise(json);
  if ('mistakes' in exercise) {
    const mistakes = exercise.mistakes.map((each) => ({
      line: lineOfMistake(json, each),
      message: mistakeLine(each),
    }));
    return { mistakes, warnings: [], steps: undefined };
  }
  const findingOf = (problem: Problem): JsonFinding => ({
    line: lineOfProblem(json, problem),
    message: `${problem.place}: ${problem.what.en}`,
  });
  const { mistakes, warnings } = markdownFindings(exercise);
  const problems = await finish(prove(exercise));
  const ofFaults = (problems.length > 0 ? [] : await finish(proveFaults(exercise.lesson))).map(
    ({ lesson, step, what }) => ({
      place: `steps[${lesson.steps.indexOf(step)}].faults.${step.fault!}`,
      what,
    }),
  );
  return {
    mistakes: [...mistakes, ...problems, ...ofFaults].map(findingOf),
    warnings: warnings.map(findingOf),
    steps: exercise.lesson.steps.map(({ id }) => id),
  };
}
