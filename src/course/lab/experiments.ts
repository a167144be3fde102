import { focusFrom } from '../../lab/details/names.ts';
import type { OwnRegistries, Topology } from '../../lab/index.ts';
import { isPlain } from '../../lab/script/guards.ts';
import { allOf } from '../../lessons/checks/index.ts';
import {
  experimentLimits as limits,
  type Combination,
  type ExperimentEvent,
  type ExperimentSpec,
  type Measure,
} from '../../lessons/experiments/types.ts';
import { hostNames } from '../../lessons/model/course-lab.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import { ActionReader } from './actions.ts';
import { CheckReader } from './checks.ts';
import { combinationsOf, fillIn, itemsOf, readChoices, valuesOf, type Choices } from './choices.ts';
import { microseconds } from '../../lessons/notation/duration.ts';
import { readClaims } from './experiment-claims.ts';
import { resultSchemas, waitSchema, type ExperimentEntry } from './experiment-schema.ts';
import type { HostFiles } from './host-files.ts';
import { readTopology } from '../../lessons/notation/hosts.ts';
import { cluster } from './schemas.ts';

/** What an experiment takes from its lesson. */
interface Context {
  readonly lesson: string;
  readonly yaml: YamlFile;
  readonly files: HostFiles;
  readonly start: Topology;
  readonly own: OwnRegistries | undefined;
}

const shortest = 5_000_000;

/** Its combinations have no `files` yet. Undefined after a mistake that would cause others. */
export function readExperiment(id: string, entry: ExperimentEntry, context: Context): ExperimentSpec | undefined {
  const { yaml, lesson } = context;
  const path = ['experiments', id];
  const length = microseconds(entry.length);
  if (length < shortest || length > limits.length)
    yaml.report([...path, 'length'], '"length" must be between 5s and 10m.');
  const results = Object.keys(entry.results);
  if (results.length > limits.results)
    yaml.report([...path, 'results'], `An experiment can show ${limits.results} results. Keep those that matter most.`);
  const choices = readChoices(yaml, path, entry);
  if (!choices) return undefined;
  const combinations = combinationsOf(choices).map((options) =>
    readCombination(path, entry, choices, options, context),
  );
  const [first] = combinations;
  if (!combinations.every((each) => each !== undefined)) return undefined;
  const kinds = new Map(results.map((name, i) => [name, first!.measures[i]!.kind]));
  return {
    ...{ id, lesson, length, results, combinations, diagram: entry.diagram },
    ...(entry.focus && { focus: focusFrom(entry.focus) }),
    choices: [...choices].map(([name, options]) => ({ id: name, options: [...options.keys()] })),
    claims: readClaims(yaml, [...path, 'expects'], entry.expects, choices, kinds),
  };
}

function readCombination(
  path: Path,
  entry: ExperimentEntry,
  choices: Choices,
  options: readonly string[],
  { yaml, files, own, start: inherited }: Context,
): Combination | undefined {
  const values = valuesOf(choices, options);
  const onMismatch = (choice: string, message: string): void => yaml.report([...path, 'choices', choice], message);
  const hosts = yaml.readAt(path, fillIn({ hosts: entry.hosts, swarm: entry.swarm }, values, onMismatch), cluster);
  if (!hosts) return undefined;
  const start = readTopology(yaml, hosts, { ...inherited, swarm: hostNames(inherited) }, path);
  const checks = new CheckReader(yaml, hostNames(start));
  const actions = new ActionReader(yaml, hostNames(start), files);
  const read = <T>(list: 'setup' | 'events', readOne: (at: Path, value: unknown) => T | undefined) =>
    entry[list].flatMap((item, index) =>
      itemsOf(item, values, onMismatch).flatMap((value) => {
        const action = readOne([...path, list, index], value);
        return action === undefined ? [] : [{ action, index }];
      }),
    );
  const setup = read('setup', (at, value) => actions.readOne(at, value));
  const events = read('events', (at, value): ExperimentEvent | undefined => {
    if (isPlain(value) && 'sleep' in value) return yaml.report(at, 'A pause is written as "wait: 10s".');
    if (!isPlain(value) || !('wait' in value)) return actions.readOne(at, value);
    const pause = yaml.readAt(at, value, waitSchema);
    return pause && { wait: Math.max(0, microseconds(pause.wait)) };
  });
  const hasVisitors = [...setup, ...events].some(
    ({ action }) => typeof action === 'object' && 'type' in action && action.type === 'visitors',
  );
  const measures = Object.entries(entry.results).map(([name, value]) => {
    const at = [...path, 'results', name];
    const measure = readMeasure(at, fillIn(value, values, onMismatch), { yaml, checks, actions });
    if (measure?.kind !== 'failures' || hasVisitors) return measure;
    return yaml.report(at, 'There are no requests to count. Add "- visitors: PORT" to the set-up.');
  });
  if (!measures.every((each) => each !== undefined)) return undefined;
  return { options, start, ...(own && { own }), files: [], setup, events, measures };
}

function readMeasure(
  path: Path,
  value: unknown,
  { yaml, checks, actions }: { yaml: YamlFile; checks: CheckReader; actions: ActionReader },
): Measure | undefined {
  const kinds = Object.keys(resultSchemas) as (keyof typeof resultSchemas)[];
  const keys = isPlain(value) ? Object.keys(value) : [];
  const kind = kinds.find((each) => keys.includes(each));
  if (!kind)
    return yaml.report(path, `A result needs a field that says how it's found. ${suggest(keys[0] ?? '', kinds)}`);
  if (kind === 'requests') return yaml.readAt(path, value, resultSchemas.requests) && { kind: 'failures' };
  if (kind === 'run') {
    const entry = yaml.readAt(path, value, resultSchemas.run);
    return entry && { kind: 'output', command: actions.command(path, entry) };
  }
  const entry = yaml.readAt<Record<string, unknown>>(path, value, resultSchemas[kind]);
  const check = entry && allOf(checks.read([...path, kind], entry[kind]));
  return check && { kind: kind === 'until' ? 'time' : 'holds', check };
}
