import { composeSchema, type Schema } from '../../../lab/rules/compose-files.ts';
import { entry, type YamlPlace } from './yaml-place.ts';

/** A key or value that completion offers at the cursor. */
export interface Suggestion {
  readonly text: string;
  readonly is: 'key' | 'value' | 'name';
  /** The path of the key, for its help text. */
  readonly path: readonly string[];
  /** What follows a key: its value on the same line, or a map or list below it. */
  readonly then?: 'value' | 'map' | 'list';
}

/** The forms that a value may have. */
const forms = (rule: Schema): readonly Schema[] => rule.oneOf?.flatMap(forms) ?? [rule];

/** The keys of a map by their names. The format lists each with the version that introduced it. */
const keysOf = ({ properties = {} }: Schema): [string, Schema][] =>
  Object.entries(properties).map(([key, rule]) => [key.split('@')[0]!, rule]);

function below(rule: Schema, name: string): readonly Schema[] {
  if (name === entry) return rule.items ? forms(rule.items) : [];
  const own = keysOf(rule).find(([key]) => key === name)?.[1] ?? rule.patterns?.find(([key]) => key.test(name))?.[1];
  return own ? forms(own) : [];
}

/** The forms of the value at a path of a Compose file; none where the format has no such path. */
export const formsAt = (path: readonly string[]): readonly Schema[] =>
  path.reduce<readonly Schema[]>((rules, name) => rules.flatMap((rule) => below(rule, name)), [composeSchema]);

/** Whether the path ends with a key of the format, not with a name that the author chose. */
export const isKey = (path: readonly string[]): boolean =>
  formsAt(path.slice(0, -1)).some((rule) => keysOf(rule).some(([key]) => key === path.at(-1)));

function after(rule: Schema): NonNullable<Suggestion['then']> {
  const types = new Set(forms(rule).flatMap(({ type = [] }) => type));
  if (['string', 'number', 'integer', 'boolean'].some((type) => types.has(type as never))) return 'value';
  return types.has('object') ? 'map' : 'list';
}

/** The sections in which the names that services refer to are defined. */
const sections: Readonly<Record<string, string>> = {
  networks: 'networks',
  secrets: 'secrets',
  configs: 'configs',
  volumes: 'volumes',
  depends_on: 'services',
};

const usualDurations = ['5s', '10s', '30s', '1m', '1m30s', '500ms'];

/** How a health check's test begins, by its path in a service. */
const healthTests: Readonly<Record<string, readonly string[]>> = {
  'healthcheck.test': [
    '["CMD", "wget", "-q", "--spider", "http://127.0.0.1/"]',
    '["CMD-SHELL", "wget -qO- 127.0.0.1 || exit 1"]',
  ],
  [`healthcheck.test.${entry}`]: ['CMD', 'CMD-SHELL', 'NONE'],
};

/**
 * The keys and values that fit at a position of a Compose file.
 *
 * @param namesIn the names that a section of the file defines
 */
export function suggestionsAt(
  { path, siblings }: YamlPlace,
  namesIn: (section: string) => readonly string[],
): Suggestion[] {
  const found: Suggestion[] = [];
  const add = (suggestion: Suggestion): void => {
    if (!siblings.includes(suggestion.text) && !found.some(({ text }) => text === suggestion.text))
      found.push(suggestion);
  };
  for (const rule of formsAt(path)) {
    for (const [text, own] of keysOf(rule)) add({ text, is: 'key', path: [...path, text], then: after(own) });
    const values = rule.enum ?? rule.choices ?? (rule.format === 'duration' ? usualDurations : []);
    for (const text of values) add({ text, is: 'value', path });
    if (rule.type?.includes('boolean')) for (const text of ['true', 'false']) add({ text, is: 'value', path });
  }
  const examples = healthTests[path.slice(2).join('.')];
  for (const text of examples ?? []) add({ text, is: 'value', path });
  const [top, , key = '', ...deeper] = path;
  const section = top === 'services' && deeper.every((name) => name === entry) ? sections[key] : undefined;
  if (section !== undefined) for (const text of namesIn(section)) if (text !== path[1]) add({ text, is: 'name', path });
  return found;
}

/** All paths of the format's keys, with `x` for names that authors choose. */
export function allKeys(): string[][] {
  const paths: string[][] = [];
  const visit = (rule: Schema, path: string[]): void => {
    for (const form of forms(rule)) {
      for (const [key, own] of keysOf(form)) {
        paths.push([...path, key]);
        visit(own, [...path, key]);
      }
      for (const [, own] of form.patterns ?? []) visit(own, [...path, 'x']);
      if (form.items) visit(form.items, [...path, entry]);
    }
  };
  visit(composeSchema, []);
  return paths;
}

/** A path with `*` for names that the author chose, without the entries of lists. */
function general(path: readonly string[]): string[] {
  return path.flatMap((name, i) => (name === entry ? [] : isKey(path.slice(0, i + 1)) ? [name] : ['*']));
}

/** The most specific key of a table for a path, such as `ports.mode` before `mode`. */
export function keyIn(table: object, path: readonly string[]): string | undefined {
  const names = general(path);
  return names.map((_, from) => names.slice(from).join('.')).find((name) => Object.hasOwn(table, name));
}
