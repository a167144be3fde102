import { satisfies } from '../../lessons/checks/predicate.ts';
import { CombinationError } from '../../lessons/experiments/combination-error.ts';
import { runCombination } from '../../lessons/experiments/run.ts';
import type {
  Combination,
  CombinationRun,
  ExperimentSpec,
  Measurement,
  ResultClaim,
} from '../../lessons/experiments/types.ts';
import { fullBuilder } from '../../lessons/formats/full-builder.ts';
import type { Folder } from '../files/folder.ts';
import { openOptionalYaml } from '../lab/lab-file.ts';
import { Mistakes } from '../mistakes.ts';
import { finish } from './prove.ts';

const notFound = 127;

/**
 * Runs all of an experiment's combinations, and checks what its author expects of them.
 * @throws CourseError
 */
export async function proveExperiment(spec: ExperimentSpec, folder: Folder): Promise<CombinationRun[]> {
  const mistakes = new Mistakes();
  const report = (list: string, key: number | string, message: string): void =>
    openOptionalYaml(folder, 'lab.yaml', mistakes).report(['experiments', spec.id, list, key], message);
  const runs: CombinationRun[] = [];
  for (const combination of spec.combinations)
    try {
      runs.push(await finish(runCombination(spec, combination, fullBuilder())));
    } catch (error) {
      if (!(error instanceof CombinationError)) throw error;
      const { list, index, message } = error;
      report(list, list === 'results' ? spec.results[index]! : index, sentenceAbout(spec, combination, message));
      // The others would most likely fail in the same way.
      mistakes.throwIfAny();
    }

  for (const [index, exit] of alwaysFailing(spec, runs))
    report('events', index, exit === notFound ? "This command isn't found." : failsAlways(spec, exit));
  for (const claim of spec.claims) {
    const result = spec.results.indexOf(claim.result);
    const wrong = spec.combinations.findIndex(
      ({ options }, i) =>
        spec.choices.every(({ id }, n) => claim.when[id]?.includes(options[n]!) ?? true) &&
        !holds(claim.expected, runs[i]!.results[result]!),
    );
    if (wrong < 0) continue;
    const message = `"${claim.result}" is ${inWords(runs[wrong]!.results[result]!)}.`;
    report('expects', claim.index, sentenceAbout(spec, spec.combinations[wrong]!, message));
  }
  mistakes.throwIfAny();
  return runs;
}

function sentenceAbout({ choices }: ExperimentSpec, { options }: Combination, message: string): string {
  const chosen = choices.map(({ id }, i) => `${id}: ${options[i]}`).join(', ');
  return chosen ? `With { ${chosen} }, ${message.replace(/^[A-Z]/, (first) => first.toLowerCase())}` : message;
}

const failsAlways = ({ choices }: ExperimentSpec, exit: number): string =>
  `This command exits with ${exit}${choices.length > 0 ? ' in every combination' : ''}. If it's meant to, add "|| true".`;

/** A command that only fails with some options shows a difference. One that always fails is probably mistyped. */
function alwaysFailing({ combinations }: ExperimentSpec, runs: readonly CombinationRun[]): Map<number, number> {
  const exits = combinations.flatMap(({ events }, i) =>
    events.map(({ index }, n) => ({ index, exit: runs[i]!.events[n]!.exit ?? 0 })),
  );
  const fails = ({ index, exit }: (typeof exits)[number]): boolean =>
    exit === notFound || exits.every((other) => other.index !== index || other.exit !== 0);
  return new Map(exits.filter(fails).map(({ index, exit }) => [index, exit]));
}

/** `1` isn't a part of `12`, nor `completed` of `rollback_completed`. */
const isPartOf = (line: string, part: string): boolean => spaced(line).includes(spaced(part));

const spaced = (text: string): string => ` ${(text.match(/\w+|\S/g) ?? []).join(' ')} `;

function holds(expected: ResultClaim['expected'], { value }: Measurement): boolean {
  if (typeof expected === 'string') return isPartOf(String(value), expected);
  if (typeof expected !== 'object' || expected === null) return value === expected;
  return typeof value === 'number' && satisfies(value, expected);
}

const inWords = ({ kind, value }: Measurement): string =>
  value === null ? 'never' : kind === 'time' ? `${value}s` : JSON.stringify(value);
