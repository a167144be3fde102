import { satisfies } from '../../lessons/checks/predicate.ts';
import { goalOf } from '../../lessons/checks/definitions/combinations.ts';
import { CombinationError } from '../../lessons/experiments/combination-error.ts';
import { runCombination } from '../../lessons/experiments/run.ts';
import type {
  Combination,
  CombinationRun,
  EventOutcome,
  ExperimentSpec,
  Measurement,
  ResultClaim,
} from '../../lessons/experiments/types.ts';
import { fullBuilder } from '../../lessons/formats/full-builder.ts';
import { hostNames } from '../../lessons/model/course-lab.ts';
import { hasSameLetters, nearest } from '../../text/nearest.ts';
import { withPeriod } from '../../validation/mistake.ts';
import type { Folder } from '../files/folder.ts';
import type { Path } from '../files/yaml-file.ts';
import { openOptionalYaml } from '../lab/lab-file.ts';
import { Mistakes } from '../mistakes.ts';
import { finish } from './prove.ts';

const notFound = 127;

/** Collects the mistakes of one experiment, at their lines in `lab.yaml`. */
function mistakesIn({ id }: ExperimentSpec, folder: Folder) {
  const mistakes = new Mistakes();
  return {
    report: (path: Path, message: string): void =>
      openOptionalYaml(folder, 'lab.yaml', mistakes).report(['experiments', id, ...path], message),
    throwIfAny: (): void => mistakes.throwIfAny(),
  };
}

/**
 * Runs all of an experiment's combinations, whatever their results are.
 * @throws CourseError if one of them can't run to its end
 */
export async function runExperiment(spec: ExperimentSpec, folder: Folder): Promise<CombinationRun[]> {
  const { report, throwIfAny } = mistakesIn(spec, folder);
  const runs: CombinationRun[] = [];
  for (const combination of spec.combinations)
    try {
      runs.push(await finish(runCombination(spec, combination, fullBuilder())));
    } catch (error) {
      if (!(error instanceof CombinationError)) throw error;
      const { list, index, message } = error;
      report([list, list === 'results' ? spec.results[index]! : index], sentenceAbout(spec, combination, message));
      // The others would most likely fail in the same way.
      throwIfAny();
    }
  return runs;
}

/**
 * Runs an experiment, and checks what its author expects of it.
 * @throws CourseError
 */
export async function proveExperiment(spec: ExperimentSpec, folder: Folder): Promise<CombinationRun[]> {
  const { report, throwIfAny } = mistakesIn(spec, folder);
  const runs = await runExperiment(spec, folder);
  for (const [index, outcome] of alwaysFailing(spec, runs)) report(['events', index], failsAlways(spec, outcome));
  // After such a command, the results mean nothing.
  throwIfAny();

  // Some names appear in no command, such as those in a stack. So only one that is nearly there counts as mistyped.
  const words =
    JSON.stringify(spec.combinations.map(commandsOf))
      .replaceAll('\\n', ' ')
      .match(/[\w.-]+/g) ?? [];
  for (const name of spec.focus ?? []) {
    const meant = words.some((word) => hasSameLetters(word, name)) ? undefined : nearest(name, words);
    if (meant) report(['focus'], `Nothing in this experiment is called "${name}". Did you mean "${meant}"?`);
  }
  for (const [i, id] of spec.results.entries()) {
    const measure = spec.combinations[0]!.measures[i]!;
    const isUnexpected =
      runs.every(({ results }) => results[i]!.value === null) && !spec.claims.some(({ result }) => result === id);
    if (measure.kind === 'time' && isUnexpected)
      report(
        ['results', id],
        `This never holds, and "expects" doesn't say so: ${goalOf(fullBuilder().check(measure.check)).en}`,
      );
  }
  for (const claim of spec.claims) {
    const result = spec.results.indexOf(claim.result);
    const wrong = spec.combinations.findIndex(
      ({ options }, i) => isAbout(claim, spec, options) && !holds(claim.expected, runs[i]!.results[result]!),
    );
    if (wrong < 0) continue;
    const message = contradiction(claim, runs[wrong]!.results[result]!);
    report(['expects', claim.index], sentenceAbout(spec, spec.combinations[wrong]!, message));
  }
  throwIfAny();
  return runs;
}

/** A line for each combination, with its results. */
export const resultLines = (
  { id, choices, results, combinations }: ExperimentSpec,
  runs: readonly CombinationRun[],
): string[] =>
  combinations.map(({ options }, i) => {
    const found = results.map((name, n) => `${name}: ${inWords(runs[i]!.results[n]!)}`).join(', ');
    return [id, choices.length > 0 && chosenIn(choices, options), found && `→ ${found}`].filter(Boolean).join(' ');
  });

const commandsOf = ({ start, files, setup, events }: Combination): unknown[] => [
  hostNames(start),
  files,
  [...setup, ...events].map(({ action }) => action),
];

const chosenIn = (choices: ExperimentSpec['choices'], options: readonly string[]): string =>
  `{ ${choices.map(({ id }, i) => `${id}: ${options[i]}`).join(', ')} }`;

const sentenceAbout = ({ choices }: ExperimentSpec, { options }: Combination, message: string): string =>
  choices.length > 0
    ? `With ${chosenIn(choices, options)}, ${message.replace(/^[A-Z]/, (first) => first.toLowerCase())}`
    : message;

function failsAlways({ choices }: ExperimentSpec, { exit, error }: EventOutcome): string {
  const fails = `This command fails${choices.length > 0 && exit !== notFound ? ' in every combination,' : ''}`;
  return (
    withPeriod(`${fails} with exit ${exit}${error ? `: ${error}` : ''}`) +
    (exit === notFound ? '' : ` If it's meant to, add "|| true".`)
  );
}

/** A command that only fails with some options shows a difference. One that always fails is probably mistyped. */
function alwaysFailing({ combinations }: ExperimentSpec, runs: readonly CombinationRun[]): Map<number, EventOutcome> {
  const all = combinations.flatMap(({ events }, i) =>
    events.map(({ index }, n) => ({ index, ...runs[i]!.events[n]! })),
  );
  const fails = ({ index, exit }: (typeof all)[number]): boolean =>
    exit === notFound || all.every((other) => other.index !== index || other.exit);
  return new Map(all.filter(fails).map((each) => [each.index, each]));
}

/** `1` isn't a part of `12`, nor `completed` of `rollback_completed`. */
const isPartOf = (line: string, part: string): boolean => spaced(line).includes(spaced(part));

const spaced = (text: string): string => ` ${(text.match(/\w+|\S/g) ?? []).join(' ')} `;

export const isAbout = ({ when }: ResultClaim, { choices }: ExperimentSpec, options: readonly string[]): boolean =>
  choices.every(({ id }, n) => when[id]?.includes(options[n]!) ?? true);

export function holds(expected: ResultClaim['expected'], { value }: Measurement): boolean {
  if (typeof expected === 'string') return isPartOf(String(value), expected);
  if (typeof expected !== 'object' || expected === null) return value === expected;
  return typeof value === 'number' && satisfies(value, expected);
}

const inWords = ({ kind, value }: Measurement): string =>
  value === null ? 'never' : kind === 'time' ? `${value}s` : JSON.stringify(value);

function contradiction({ result, written }: ResultClaim, found: Measurement): string {
  const what = found.value === null ? `The check for "${result}" never holds` : `"${result}" is ${inWords(found)}`;
  return `${what}, but you expect ${written}.`;
}
