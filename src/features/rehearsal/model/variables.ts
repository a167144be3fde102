import { isPlain } from '../../../lab/script/guards.ts';
import { variablesIn } from './env-file.ts';
import { isPublicValue } from './hiding/source-lines.ts';
import { seemsVariable } from './hiding/variable-names.ts';
import { dataOf } from './parse.ts';
import { referencesIn } from './references.ts';
import { besideOf, givenBy, variablesOf } from './supply/index.ts';
import type { RehearsalInput, Stack } from './types.ts';

/** A variable without a value in the shell that deploys, and the value that it gets here. */
export interface AssumedVariable {
  readonly name: string;
  readonly value: string;
  /** Whether the value is made up, comes from a file such as `.env`, or is empty because the variable stays unset. */
  readonly source: 'guess' | 'file' | 'unset';
  /** Whether a report may name it. */
  readonly isNamed: boolean;
  /** Where the new files use it. */
  readonly uses: readonly VariableUse[];
}

/** A place where a stack file uses a variable. */
export interface VariableUse {
  /** Empty for a `$` that no valid name follows. */
  readonly name: string;
  /** The whole value that it is in. */
  readonly text: string;
  /** The mapping or list that has this value, such as a mount in the long syntax. */
  readonly parent: unknown;
  /** The keys that lead to it, as `ReadFiles.lineOf` takes them. */
  readonly path: readonly string[];
  /** What Docker does if it isn't set. It skips a variable that `environment` only passes on. */
  readonly ifUnset: 'refuses' | 'empty' | 'default' | 'skips';
  /** Whether it may be text with an unescaped `$`, so that its name is part of a password. */
  readonly mayBeText: boolean;
}

export interface UnsetVariable extends VariableUse {
  /** Whether `.env` has it, which `docker compose` reads but `docker stack deploy` doesn't. */
  readonly isInDotEnv: boolean;
}

export interface FilledVariables {
  /** The variables that the lab's shell exports. */
  readonly values: Readonly<Record<string, string>>;
  readonly assumed: readonly AssumedVariable[];
  /** Every use in the new files of a variable that the deploying shell doesn't have. */
  readonly unset: readonly UnsetVariable[];
  /** Every use in the new files for which Docker will put in nothing, because the variable is unset or blank. */
  readonly empty: readonly VariableUse[];
  /** Whether the user gave values for all variables of the running version, so that a missing one is no guess. */
  readonly areStated: boolean;
  /** The variables that a report may name. */
  readonly named: readonly string[];
}

/** Variables that every shell has, and so does the lab's. */
const ofShell = /^(HOME|HOSTNAME|PATH|PWD|USER)$/;

/** Variables that would point the lab's `docker` client at the user's own daemon. */
const ofClient = /^(HOSTNAME|PATH|DOCKER_(HOST|CONTEXT|CONFIG|CERT_PATH|TLS|TLS_VERIFY|API_VERSION))$/;

/** @param setting the key that has the value, or the option that precedes it in a list */
function* usesIn(value: unknown, path: readonly string[], setting = '', parent?: unknown): Generator<VariableUse> {
  const isEnvironment = path.length === 3 && path[2] === 'environment';
  if (typeof value === 'string') {
    for (const reference of referencesIn(value)) {
      const { name, ifUnset } = reference;
      const isVariable = name !== '' && (isPublicValue(path, value) || seemsVariable(reference, setting));
      yield { name, text: value, parent, path, ifUnset, mayBeText: !isVariable };
    }
    return;
  }
  const entries = Array.isArray(value)
    ? value.map((item: unknown) => [typeof item === 'string' ? item : '', item] as const)
    : Object.entries(isPlain(value) ? value : {});
  for (const [i, [key, item]] of entries.entries()) {
    const option = entries[i - 1]?.[0].match(/^-[\w.-]+$/)?.[0];
    const isPassedOn = isEnvironment && /^[a-z_]\w*$/i.test(key) && (item === null || Array.isArray(value));
    if (isPassedOn)
      yield { name: key, text: key, parent: value, path: [...path, key], ifUnset: 'skips', mayBeText: false };
    // An alias may refer to a node that contains it.
    else if (path.length < 12)
      yield* usesIn(item, [...path, key], Array.isArray(value) ? (option ?? setting) : key, value);
  }
}

const usesOf = (stack: Stack | undefined): VariableUse[] =>
  (stack?.files ?? []).flatMap(({ text }) => [...usesIn(dataOf(text), [])]);

/**
 * The variables for a rehearsal. In an update, a new variable without a value stays unset, as in Docker. But a shell that
 * lacks even the running version's variables isn't the one that deploys, and a first deployment is a way to try a file out.
 * There, missing values come from `.env`, from an example of it, or from a guess.
 */
export function fillVariables({
  stack,
  before,
  swarm,
  variables: given = {},
  showValues,
}: RehearsalInput): FilledVariables {
  const stacks = before ? [stack, before] : [stack];
  const [uses, earlier] = [usesOf(stack), usesOf(before)];
  const text = stacks.flatMap(({ files }) => files.map((file) => file.text)).join('\n');
  const used = new Set([...uses, ...earlier].map(({ name }) => name));
  const isMissing = (name: string): boolean => !Object.hasOwn(given, name) && !ofShell.test(name);
  const isNeeded = ({ name, ifUnset, mayBeText }: VariableUse): boolean =>
    !mayBeText && /refuses|empty/.test(ifUnset) && isMissing(name);
  // A converted stack holds its images by their real digests. Only a copy of the real swarm has any of those.
  const isUnknownDigest = (name: string): boolean => name.startsWith('STACK_DIGEST_') && swarm === undefined;
  const isDeployingShell = (before ?? swarm) !== undefined && !earlier.some(isNeeded);
  const isExact = (name: string): boolean =>
    isDeployingShell && !earlier.some((use) => use.name === name && !use.mayBeText);

  const fromFiles = givenBy(
    text,
    stacks.map(({ beside }) => beside ?? besideOf({})),
  );
  const dotEnv = variablesIn(stack.beside?.file('.env')?.content ?? '');
  const isDefined = (name: string): boolean => [given, dotEnv, fromFiles].some((each) => Object.hasOwn(each, name));
  const real = new Set(
    [...uses, ...earlier].flatMap(({ name, mayBeText }) => (!mayBeText || isDefined(name) ? name : [])),
  );
  const named = showValues ? used : real;
  // Databases don't start without the password that `environment` passes on from the shell.
  const passedOn = [...uses, ...earlier].flatMap(({ name, ifUnset }) =>
    ifUnset === 'skips' && name.includes('PASSWORD') ? `$${name}` : [],
  );
  const assumed = Object.entries(variablesOf([text, ...passedOn].join('\n'), {}))
    .filter(([name]) => used.has(name) && isMissing(name) && !ofClient.test(name))
    .map(([name, guess]): AssumedVariable => ({
      name,
      value: isExact(name) ? '' : (fromFiles[name] ?? guess),
      source: isExact(name) ? 'unset' : Object.hasOwn(fromFiles, name) ? 'file' : 'guess',
      isNamed: named.has(name),
      uses: uses.filter((use) => use.name === name),
    }));
  return {
    values: Object.fromEntries([
      ...assumed.filter(({ source }) => source !== 'unset').map(({ name, value }) => [name, value] as const),
      ...Object.entries(given).filter(([name]) => used.has(name) && !ofClient.test(name) && !isUnknownDigest(name)),
    ]),
    assumed,
    unset: uses
      .filter(({ name }) => isMissing(name))
      .map((use) => ({ ...use, mayBeText: !real.has(use.name), isInDotEnv: Object.hasOwn(dotEnv, use.name) })),
    empty: uses.filter(
      ({ name, ifUnset }) => ifUnset === 'empty' && (isMissing(name) ? isExact(name) : given[name]?.trim() === ''),
    ),
    areStated: isDeployingShell && earlier.some(({ name }) => Object.hasOwn(given, name) && !ofShell.test(name)),
    named: [...named],
  };
}

/** The variables that a service uses under these keys, such as `deploy.placement`. */
export const variablesAt = (
  variables: readonly AssumedVariable[],
  service: string,
  keys: readonly string[],
): AssumedVariable[] =>
  variables.filter(({ uses }) =>
    uses.some(({ path }) =>
      keys.some((key) => ['services', service, ...key.split('.')].every((part, i) => path[i]?.split('=')[0] === part)),
    ),
  );
