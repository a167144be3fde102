import { isDict, textOf, type Dict, type Value } from '../../text/yaml/value.ts';
import { messageOf } from '../failure.ts';
import { bytes } from '../flags/numbers.ts';
import { check } from './convert/checks.ts';
import { scoped } from './convert/names.ts';
import { reference } from './convert/payloads.ts';
import { record, serviceFields } from './fields.ts';
import { interpolate, substitute, type Lookup } from './interpolate.ts';
import { versionOf } from './load.ts';
import type { Compose, ComposeService } from './types.ts';
import { root, validate } from './validate.ts';

/* Finds the setting behind an error of `docker stack deploy`. Most of these name no key, and some not even a service. */

/** A key or list item in one of several Compose files. */
export interface Setting {
  /** The file's index. */
  readonly file: number;
  readonly path: readonly (string | number)[];
  /** As written, with its variables. */
  readonly value: Value;
}

/** Whether a value is at fault, given the text that an error quotes and the earlier values of the same kind. */
type Test = (value: Value, quoted: string, earlier: readonly Value[]) => boolean;

const equals: Test = (value, quoted) => textOf(value).toLowerCase() === quoted.toLowerCase();
const isPath: Test = (value, quoted) => quoted.endsWith(textOf(value).replace(/^(\.*\/)*/, '/'));
const read = (service: Value | undefined) => record(serviceFields)(service ?? {}, () => undefined) as ComposeService;

/** A test for a list item that claims the same port or path as an earlier one. */
const repeats =
  (claims: (item: Value) => readonly unknown[] | undefined): Test =>
  (value, _, earlier) =>
    earlier.some((other) => claims(other)?.some((claim) => claim && claims(value)?.includes(claim)));

/**
 * An error, the end of its setting's path, and a test to choose among several such settings. `$1` in the path is the first
 * group in the error, and the test gets the last one. `#` is any list item.
 */
const rules: readonly (readonly [error: RegExp, key: string, test?: Test])[] = [
  [/^unsupported Compose file version/, '^version'],
  [/^version mismatched .* and (.*)/, '^version', equals],
  [/^Compose file contains unsupported options:\s+(\w+)/, '^services\\.[^.]+\\.$1'],
  [/^json: unsupported type/, '(\\d+|true|false|null)'],
  [/^json: unsupported value: (.*)/, '.*', equals],
  [/^(?:invalid env file \(|open |read )(.*?)\)?: /m, 'file|env_file(.#)?', isPath],
  [/field Source must not be empty/, 'volumes.#', (item) => isDict(item) && item['type'] === 'bind' && !item['source']],
  [/^conflicting parameters "external" and "(\w+)"/m, '$1'],
  [/\.(name|file) conflict; only use/, '$1'],
  [/no image specified/, 'image|build'],
  [/^invalid image reference|not a valid repository/m, 'image'],
  [/replicas can only be used|tasks of a service/, 'deploy.replicas'],
  [/mode change is not allowed/, 'deploy.mode'],
  [/test and disable/, 'healthcheck.disable'],
  [/invalid credential spec/, 'credential_spec'],
  [/cannot be used with services|plugin ".*" not found|only one instance of/, 'driver'],
  [/invalid subnet ([^\s:]*)|Pool overlaps/, 'subnet', equals],
  [/data must be larger than 0/, 'file'],
  [/invalid RestartCondition/, 'restart_policy.condition'],
  [/invalid resolution mode|with dnsrr mode/, 'endpoint_mode'],
  [/unrecognized update failure action (.*)/, 'failure_action', equals],
  [/invalid Mount(Type|Propagation): "(.*)"/, '$1', equals],
  [/invalid cpu value (.*?):/, 'cpus', (value, quoted) => Number(value) === Number(quoted)],
  [/invalid memory value (\d+)/, 'memory', (value, quoted) => bytes(textOf(value)) === Number(quoted)],
  [/Jobs may not have an update config/, 'update_config'],
  [/TaskSpec: restart-(\w+)/, 'restart_policy.$1'],
  [/TaskSpec: update-(\w+)/, 'update_config.$1'],
  [/(\w+) in HealthConfig/, 'healthcheck.$1'],
  [/constraint expected/, 'constraints.#', (item) => !/[=!]=/.test(textOf(item))],
  [
    / '(.*)' is invalid$/,
    'constraints.#',
    (item, side) =>
      textOf(item)
        .trim()
        .split(/ *[=!]= */)
        .includes(side),
  ],
  [/expanding env "([^=]*)/, 'environment.($1|#)', (value, name) => textOf(value).startsWith(`${name}=`)],
  [/expanding hostname/, 'hostname'],
  [/expanding mount/, 'volumes.#', (item) => JSON.stringify(item).includes('{{')],
  [
    /duplicate mount point/,
    'volumes.#',
    repeats((item) => read({ volumes: [item] }).volumes?.map((each) => each.target)),
  ],
  [
    /duplicate published ports/,
    'ports.#',
    repeats((item) =>
      read({ ports: [item] }).ports?.map(({ published, protocol = 'tcp' }) => published && `${published}/${protocol}`),
    ),
  ],
  [
    /(secret|config) (?:target for|references)/,
    '$1s.#',
    repeats((item) => read({ secrets: [item] }).secrets?.map(({ source, target = source }) => target)),
  ],
];

function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

function errorOf(work: () => unknown): string | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

function* settingsIn(parent: Value, file: number, above: Setting['path']): Generator<Setting> {
  const entries = Array.isArray(parent) ? (parent as Value[]).entries() : isDict(parent) ? Object.entries(parent) : [];
  for (const [key, value] of entries) {
    yield { file, path: [...above, key], value };
    yield* settingsIn(value, file, [...above, key]);
  }
}

/** Runs the client's checks on a file that has nothing but one setting. Throws their first error. */
function checkAlone({ path, value }: Setting, lookup: Lookup): void {
  const nested = path.reduceRight(
    (inner, key) => (typeof key === 'number' ? [inner] : { [key]: inner }),
    value,
  ) as Dict;
  if (typeof value === 'string') interpolate(nested, lookup);
  // A list item or a service's network only makes sense as a whole.
  const item = path[2] === 'networks' ? 3 : path.findIndex((key) => typeof key === 'number');
  if (item < 0 ? typeof value === 'object' : item !== path.length - 1) return;
  const services = attempt(() => interpolate(nested, lookup))?.['services'];
  const service = read(isDict(services) ? Object.values(services)[0] : {});
  for (const each of service.secrets ?? []) reference('secret', '', each, {});
  for (const each of service.configs ?? []) reference('config', '', each, {});
  check(service, { networks: {}, volumes: {} } as Compose);
}

/** The setting that a violation of the schema names, in the file that has this violation. */
function violated(error: string, files: readonly Dict[], all: readonly Setting[], lookup: Lookup): Setting | undefined {
  const [, at, key, item] = /^(\S+) (?:Additional property (.*) is not|array items\[\d+,(\d+))?/.exec(error) ?? [];
  const path = [at, key ?? item].filter((part) => part !== undefined && part !== root).join('.');
  const file = files.findIndex((each) => errorOf(() => validate(interpolate(each, lookup), versionOf(each))) === error);
  const named = all.filter((each) => each.path.join('.') === path);
  return named.find((each) => each.file === file) ?? (at?.includes('.') ? named[0] : undefined);
}

/** The settings of the service, network, volume, secret or config that an error names last, with later files first. */
function ofNamed(error: string, all: readonly Setting[], stack: string, lookup: Lookup): Setting[] | undefined {
  const named = [...error.matchAll(/\b(service|network|volume|secret|config)s? (?=(?:not found: )?"?([\w.-]+))/g)];
  for (const [, kind = '', name] of named.reverse()) {
    const found = all.find(({ path: [section, key, field, inner], value }) => {
      if (section !== `${kind}s` || key === undefined) return false;
      if (field === undefined) return key === name || scoped(stack, String(key)) === name;
      return (inner ?? field) === 'name' && attempt(() => substitute(textOf(value), lookup)) === name;
    })?.path;
    if (found)
      return all.filter(({ path }) => path[0] === found[0] && path[1] === found[1]).sort((a, b) => b.file - a.file);
  }
  return undefined;
}

/**
 * The setting that Docker refuses, or else the service or other object that it's in. Undefined if the error is about neither.
 *
 * @param error without the warnings before it
 */
export function blame(error: string, files: readonly Dict[], stack: string, lookup: Lookup): Setting | undefined {
  const all = files.flatMap((content, file) => [...settingsIn(content, file, [])]);
  const violation = violated(error, files, all, lookup);
  if (violation) return violation;
  const named = error.includes(' interpolat') ? undefined : ofNamed(error, all, stack, lookup);
  const [pattern, key = '', test] = rules.find(([each]) => each.test(error)) ?? [];
  if (!pattern) {
    const plain = (text: string): string => `${text.replace(/\[\d+\]/g, '')}\n`;
    const reproduces = (setting: Setting): boolean => {
      const own = errorOf(() => checkAlone(setting, lookup));
      return own !== undefined && plain(error).includes(plain(own));
    };
    return (named ?? all).find(reproduces) ?? named?.[0];
  }
  const groups = pattern.exec(error) ?? [];
  // The daemon spells `start_period` as `StartPeriod`.
  const wanted = key.replace('$1', (groups[1] ?? '').replace(/\W/g, '.')).replaceAll('_', '');
  const ending = new RegExp(`(^|\\.)(${wanted})$`, 'i');
  const candidates = (named ?? all).filter(({ path }) =>
    ending.test(path.map((part) => (typeof part === 'number' ? '#' : part.replaceAll('_', ''))).join('.')),
  );
  const values = candidates.map(({ value }) => attempt(() => interpolate({ value }, lookup)['value']) ?? value);
  const index = values.findIndex((value, i) => attempt(() => test?.(value, groups.at(-1) ?? '', values.slice(0, i))));
  return candidates[index] ?? (test && candidates.length > 1 ? undefined : candidates[0]) ?? named?.[0];
}
