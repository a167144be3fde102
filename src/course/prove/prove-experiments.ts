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
import { Mistakes } from '../mistakes.ts';
import { reopenLab } from '../read/lab-yaml.ts';
import { finish } from './prove.ts';

const notFound = 127;

/** Collects the mistakes of one experiment, at their lines in `lab.yaml`. */
function mistakesIn({ id }: ExperimentSpec, folder: Folder) {
  const mistakes = new Mistakes();
  return {
    report: (path: Path, message: string): void =>
      reopenLab(folder, mistakes).report(['experiments', id, ...path], message),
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

  for (const [path, message] of [...wrongFocus(spec, runs), ...emptyResults(spec, runs)]) report(path, message);
  throwIfAny();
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

const servicesOf = (runs: readonly CombinationRun[]): string[] => [
  ...new Set(
    runs.flatMap(({ recording }) => Object.values(recording.view.swarm?.services ?? {}).map(({ name }) => name)),
  ),
];

/** Some names appear in no command. So only one that is nearly there, or lacks its stack's prefix, counts as wrong. */
function wrongFocus(spec: ExperimentSpec, runs: readonly CombinationRun[]): [Path, string][] {
  const services = servicesOf(runs);
  const text = JSON.stringify(spec.combinations.map(commandsOf)).replaceAll('\\n', ' ');
  const words = text.match(/[\w.-]+/g) ?? [];
  return (spec.focus ?? []).flatMap((name): [Path, string][] => {
    if (services.includes(name)) return [];
    const mistyped = words.some((word) => hasSameLetters(word, name)) ? undefined : nearest(name, words);
    const meant = services.find((each) => each.endsWith(`_${name}`)) ?? mistyped;
    return meant ? [[['focus'], `Nothing in this experiment is called "${name}". Did you mean "${meant}"?`]] : [];
  });
}

/** The results that never come about, although the author doesn't expect that. */
function emptyResults(spec: ExperimentSpec, runs: readonly CombinationRun[]): [Path, string][] {
  return spec.results.flatMap((id, i): [Path, string][] => {
    const [measure, found] = [spec.combinations[0]!.measures[i]!, runs.map(({ results }) => results[i]!)];
    if (spec.claims.some(({ result, expected }) => result === id && holds(expected, found[0]!))) return [];
    if (found.every((each) => each.kind === 'output' && each.isError))
      return [[['results', id], withPeriod(`This command always fails: ${found[0]!.value}`)]];
    if (measure.kind !== 'time' || found.some(({ value }) => value !== null)) return [];
    const services = servicesOf(runs).join(', ');
    const goal = goalOf(fullBuilder().check(measure.check)).en;
    return [[['results', id], `This never holds: ${goal}.${services && ` The set-up's services are: ${services}.`}`]];
  });
}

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
