import type { ExperimentSpec } from '../../lessons/experiments/types.ts';
import { withFault, withFaults } from '../../lessons/model/faults.ts';
import type { Lesson, Step } from '../../lessons/model/schema.ts';
import { startOf } from '../../lessons/model/starts.ts';
import { StepLabs } from '../../lessons/run/checkpoints.ts';
import { Pool } from '../../threads/pool.ts';
import type { Folder } from '../files/folder.ts';
import type { Path } from '../files/yaml-file.ts';
import { openOptionalYaml } from '../lab/lab-file.ts';
import { CourseError, Mistakes, type Mistake } from '../mistakes.ts';
import { reopenLab } from '../read/lab-yaml.ts';
import { tryBlocks } from './prove-blocks.ts';
import { proveExperiment, resultLines } from './prove-experiments.ts';
import { runTest, testsOf, type Failure, type Test } from './prove-tests.ts';
import { finish, proveSolutions, proveVariants } from './prove.ts';

export interface Proof {
  /** The lesson has passed if there are none. */
  readonly mistakes: readonly Mistake[];
  readonly warnings: readonly Mistake[];
  /** What its experiments have measured, as lines to print. */
  readonly results: readonly string[];
}

/** A piece of a lesson's proof. It's plain data, so that another thread can prove it. `step` is an index. */
export type Part =
  | { readonly is: 'solutions' }
  | { readonly is: 'test'; readonly step: number; readonly fault: string | undefined; readonly test: Test }
  | { readonly is: 'blocks'; readonly step: number }
  | { readonly is: 'variants' }
  | { readonly is: 'experiment'; readonly spec: ExperimentSpec };

export type ProvePart = (part: Part) => Promise<Proof>;

/** The parts of a proof, in stages. Those of one stage are independent, and rely on the earlier stages having passed. */
export const stagesOf = ({ steps }: Lesson, experiments: readonly ExperimentSpec[]): Part[][] => [
  [{ is: 'solutions' }],
  [
    ...steps.flatMap((each, step): Part[] => [
      ...(each.faults ?? [each]).flatMap(({ fault }) =>
        testsOf(withFault(each, fault))
          // The text shows the outputs of the first fault.
          .filter(({ list }) => list !== 'outputs' || fault === each.fault)
          .map((test): Part => ({ is: 'test', step, fault, test })),
      ),
      { is: 'blocks', step },
    ]),
    { is: 'variants' },
  ],
  experiments.map((spec) => ({ is: 'experiment', spec })),
];

/** @param provePart it's given all parts of a stage at once */
export async function proveStages(stages: readonly (readonly Part[])[], provePart: ProvePart): Promise<Proof> {
  const [mistakes, warnings] = [new Mistakes(), new Mistakes()];
  const results: string[] = [];
  for (const parts of stages) {
    for (const proof of await Promise.all(parts.map(provePart))) {
      for (const mistake of proof.mistakes) mistakes.add(mistake);
      for (const warning of proof.warnings) warnings.add(warning);
      results.push(...proof.results);
    }
    if (mistakes.all.length > 0) return { mistakes: mistakes.all, warnings: [], results: [] };
  }
  return { mistakes: [], warnings: warnings.all, results };
}

/**
 * Proves a lesson in this thread, apart from its experiments.
 * @returns warnings about commands that fail but may be meant to
 * @throws CourseError if a set-up, a button or a test fails, or a step is solved on arrival or not by its solution
 */
export async function proveLesson(lesson: Lesson, folder: Folder): Promise<readonly Mistake[]> {
  const pool = new Pool(partProver(lesson, folder));
  const { mistakes, warnings } = await proveStages(stagesOf(lesson, []), (part) => pool.run(part));
  if (mistakes.length > 0) throw new CourseError(mistakes);
  return warnings;
}

/** Returns a function that proves one part of a lesson at a time. The parts share the work of reaching a step. */
export function partProver(lesson: Lesson, folder: Folder): ProvePart {
  const labs = new StepLabs(lesson, 'proof');
  return async (part) => {
    const [mistakes, warnings] = [new Mistakes(), new Mistakes()];
    const results: string[] = [];
    const report = (file: string, path: Path, message: string): void => {
      const isLab = file === 'lab.yaml';
      const yaml = isLab
        ? reopenLab(folder, mistakes, startOf(lesson.start))
        : openOptionalYaml(folder, file, mistakes);
      yaml.report(path, message);
    };
    try {
      switch (part.is) {
        case 'solutions':
          await proveSolutions(lesson, folder);
          break;
        case 'test': {
          const varied = withFaults(
            lesson,
            part.fault === undefined ? {} : { [lesson.steps[part.step]!.id]: part.fault },
          );
          const step = varied.steps[part.step]!;
          for (const failure of await finish(runTest(varied, step, part.test, labs)))
            report(...placeOf(failure, lesson, step), failure.message);
          break;
        }
        case 'blocks':
          for (const { block, message, isMistake } of await finish(tryBlocks(lesson, lesson.steps[part.step]!, labs)))
            (isMistake ? mistakes : warnings).add({ file: folder.pathOf(block.file), line: block.line, message });
          break;
        case 'variants':
          for (const { path, message } of await proveVariants(lesson)) report('lab.yaml', path, message);
          break;
        case 'experiment':
          results.push(...resultLines(part.spec, await proveExperiment(part.spec, folder)));
      }
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      for (const mistake of error.mistakes) mistakes.add(mistake);
    }
    return { mistakes: mistakes.all, warnings: warnings.all, results };
  };
}

function placeOf({ list, key }: Failure, { kind }: Lesson, step: Step): [file: string, Path] {
  if (list === 'outputs') return ['lab.yaml', ['steps', step.id, list, key]];
  if (kind !== 'challenge') return ['tests.yaml', [[step.id, step.fault ?? []].flat().join('/'), list, key]];
  if (list === 'alternatives') return ['lab.yaml', ['solutions']];
  if (list === 'nearMisses') return ['tests.yaml', [list, key]];
  // A challenge's claims are its symptoms, followed by those about a healthy swarm.
  const symptoms = step.expects!.filter(({ at }) => at === 'start').length;
  return ['tests.yaml', Number(key) < symptoms ? ['symptoms', key] : ['healthy', Number(key) - symptoms]];
}
