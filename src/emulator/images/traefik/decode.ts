import { parseToml } from '../../text/toml.ts';
import { parseYaml } from '../../text/yaml/decode.ts';
import { isDict, textOf, type Value } from '../../text/yaml/value.ts';
import { isPlaceholder } from '../shared/placeholders.ts';
import { staticOptions } from './known-options.ts';
import { BadOption, Options, typed, type Node } from './options.ts';
import { childOf, type Schema } from './schema.ts';

/* Checks flags, variables, labels and files against a table of options (models traefik/paerser). */

/** An option as the user wrote it. The index of a list's element is a name of its own. */
export type Entry = readonly [path: readonly string[], value: Node['value']];

/** An entry from a dotted name: `tls.domains[0].main`. */
export const entry = (name: string, value: Node['value']): Entry => [
  name.replace(/\[(\d+)\]/g, '.$1').split('.'),
  value,
];

function entriesOf(value: Value, path: readonly string[]): Entry[] {
  const items = Array.isArray(value) ? (value as readonly Value[]) : undefined;
  if (items?.some(isDict) === false) return [[path, items.map(textOf)]];
  if (!items && !isDict(value)) return [[path, value === null ? '' : textOf(value)]];
  const children = Object.entries(value as object) as [string, Value][];
  return children.length === 0 ? [[path, '']] : children.flatMap(([name, child]) => entriesOf(child, [...path, name]));
}

/** The entries of a YAML or TOML file. Throws BadOption. */
export function fileEntries(path: string, text: string): Entry[] {
  if (isPlaceholder(text) || text.split('\n').every((line) => /^\s*(#|$)/.test(line))) return [];
  const extension = /\.[^./]*$/.exec(path)?.[0].toLowerCase() ?? '';
  if (!/^\.(toml|ya?ml|json)$/.test(extension)) throw new BadOption(`unsupported file extension: ${extension}`);
  try {
    return entriesOf(extension === '.toml' ? parseToml(text) : parseYaml(text), []).filter(([at]) => at.length > 0);
  } catch (error) {
    throw new BadOption((error as Error).message);
  }
}

/** The option below another one. Throws BadOption. */
function schemaBelow({ name: parent, schema }: Node, name: string, release: number): Schema {
  if (schema.type === 'any') return { ...schema, name };
  if (schema.type === 'sections' && /^\d+$/.test(name)) return { ...schema, name: '*', type: 'section' };
  if (schema.children.length === 0)
    throw new BadOption(`invalid node ${parent}: ${schema.type === 'list' ? 'slice' : schema.type}`);
  const child = childOf(schema, name, release);
  if (!child) throw new BadOption(`field not found, node: ${name}`);
  return child;
}

/** Checks values, and that sections have something in them. @param goPackage where Traefik declares their types */
function check(node: Node, goPackage: string): void {
  const { name, schema, value, children } = node;
  if (schema.type === 'section' && schema.name !== '*' && children.size === 0) {
    const type = `${goPackage}.${schema.name.replace(/^(ip|tls|http|.)/, (start) => start.toUpperCase())}`;
    const isMap = schema.children[0]?.name === '*';
    const plural = isMap && goPackage === 'dynamic' ? `map[string]*${type.replace(/s$/, '')}` : type;
    throw new BadOption(`${name} cannot be a standalone element (type ${isMap ? plural : `*${type}`})`);
  }
  typed(schema, value);
  for (const child of children.values()) check(child, goPackage);
}

/** Decodes entries as a release of Traefik does. Throws BadOption. */
export function decode(entries: readonly Entry[], schema: Schema, release: number): Options {
  const root: Node = { name: '', schema, value: '', children: new Map() };
  for (const [path, value] of entries) {
    let node = root;
    for (const name of path) {
      // Traefik accepts `middlewares[0]=a` for a list of strings, and drops the value.
      if (node.schema.type === 'list' && /^\d+$/.test(name)) break;
      const key = name.toLowerCase();
      const child = node.children.get(key) ?? {
        name,
        schema: schemaBelow(node, name, release),
        value: '',
        children: new Map(),
      };
      node.children.set(key, child);
      node = child;
    }
    if (node.name.toLowerCase() === path.at(-1)?.toLowerCase()) node.value = value;
  }
  for (const node of root.children.values()) check(node, schema === staticOptions ? 'static' : 'dynamic');
  return new Options(root);
}

/** The entries whose first name is in a table. Traefik ignores all others in files, variables and labels. */
export const withKnownRoot = (entries: readonly Entry[], schema: Schema, release: number): Entry[] =>
  entries.filter(([[root = '']]) => childOf(schema, root, release));

/** The type of the static option at a path; undefined if there is none. */
export const typeAt = (path: readonly string[], release: number): Schema['type'] | undefined =>
  path.reduce<Schema | undefined>(
    (schema, name) =>
      schema?.type === 'any' || (schema?.type === 'sections' && /^\d+$/.test(name))
        ? schema
        : schema && childOf(schema, name, release),
    staticOptions,
  )?.type;

/** The entries of a command line. As in Go, the flags end at the first argument that is none. Throws BadOption. */
export function flagEntries(words: readonly string[], release: number): Entry[] {
  const values = new Map<string, Entry>();
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined && /^-(?!-?$)/.test(word); word = rest.shift()) {
    const [, name, given] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) throw new BadOption(`bad flag syntax: ${word}`);
    const [path] = entry(name, '');
    const type = typeAt(path, release);
    const value = given ?? (type === 'bool' || type === 'optional section' || type === 'any' ? 'true' : rest.shift());
    if (value === undefined) throw new BadOption(`flag needs an argument: -${name}`);
    const earlier = type === 'list' ? values.get(name.toLowerCase()) : undefined;
    values.set(name.toLowerCase(), [path, earlier ? `${String(earlier[1])},${value}` : value]);
  }
  return [...values.values()];
}
