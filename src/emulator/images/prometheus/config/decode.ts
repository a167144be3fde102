import { parseYaml } from '../../../text/yaml/decode.ts';
import { readTree } from '../../../text/yaml/reader.ts';
import { Source } from '../../../text/yaml/source.ts';
import type { Leaf, Pairs, Tree } from '../../../text/yaml/tree.ts';
import { plain } from '../../../text/yaml/value.ts';
import { durationOf } from '../promql/tokens.ts';

/*
 * Decodes YAML strictly, with the messages of Prometheus. A `struct` knows every key of the real program: it decodes the
 * key, or reports that it is not emulated. Any other key is an error, so none can be ignored silently.
 */

/** A mistake in a file, in the words of Prometheus. */
export class SettingsError extends Error {}

type Node = Exclude<Tree, { kind: 'alias' }>;

/** The state of decoding one file. */
class Decoding {
  readonly errors: string[] = [];
  /** The settings of the file that have no effect in Swarmbox. */
  readonly notEmulated = new Set<string>();
  readonly #source: Source;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Notes an error that does not stop the decoding: all of these are reported together. */
  reject(node: Tree, message: string): void {
    this.errors.push(`line ${this.#source.lineOf(node.at) + 1}: ${message}`);
  }

  /** The value of a node; undefined if it is null or has the wrong type. */
  read<T>(type: Type<T>, tree: Tree): T | undefined {
    const node = resolved(tree);
    if (node.kind === 'text' && scalarOf(node) === null) return undefined;
    const value = type.decode(node, this);
    if (value === undefined) this.reject(node, `cannot unmarshal ${described(node)} into ${type.name}`);
    return value;
  }
}

/** How to decode a value. */
export interface Type<T> {
  /** The name of the Go type, which errors mention. */
  readonly name: string;
  /** Returns undefined for a node of another type. Throws SettingsError for an invalid value. */
  readonly decode: (node: Node, decoding: Decoding) => T | undefined;
}

const resolved = (tree: Tree): Node => (tree.kind === 'alias' ? resolved(tree.anchor.tree as Tree) : tree);
const scalarOf = ({ text, isPlain }: Leaf): unknown => (isPlain ? plain(text) : text);

function described(node: Node): string {
  if (node.kind !== 'text') return node.kind === 'list' ? '!!seq' : '!!map';
  const value = scalarOf(node);
  const number = Number.isInteger(value) ? 'int' : 'float';
  const tag = typeof value === 'number' ? number : typeof value === 'boolean' ? 'bool' : 'str';
  return `!!${tag} \`${node.text.length > 10 ? `${node.text.slice(0, 7)}...` : node.text}\``;
}

/** The keys and values of a map, after those that `<<` merges into it. */
function pairsOf(map: Pairs): (readonly [name: string, key: Tree, value: Tree])[] {
  const pairs = map.pairs.map(([key, value]) => [(resolved(key) as Partial<Leaf>).text ?? '', key, value] as const);
  const merged = pairs
    .filter(([name]) => name === '<<')
    .map(([, , value]) => resolved(value))
    .flatMap((node) => (node.kind === 'list' ? node.entries.map(resolved).reverse() : [node]))
    .flatMap((node) => (node.kind === 'map' ? pairsOf(node) : []));
  return [...merged, ...pairs.filter(([name]) => name !== '<<')];
}

const scalar = <T>(name: string, convert: (leaf: Leaf) => T | undefined): Type<T> => ({
  name,
  decode: (node) => (node.kind === 'text' ? convert(node) : undefined),
});

export const string: Type<string> = scalar('string', ({ text }) => text);

export const integer: Type<number> = scalar('int', (leaf) => {
  const value = scalarOf(leaf);
  return typeof value === 'number' && Number.isInteger(value) ? value : undefined;
});

export const boolean: Type<boolean> = scalar('bool', ({ text, isPlain }) =>
  isPlain && /^(y|yes|true|on|n|no|false|off)$/i.test(text) ? /^(y|t|on)/i.test(text) : undefined,
);

/** The seconds of a duration such as `1m30s`. Throws SettingsError. */
export function secondsOf(text: string): number {
  const seconds = text === '0' ? 0 : durationOf(text);
  if (seconds === undefined) throw new SettingsError(`not a valid duration string: ${JSON.stringify(text)}`);
  return seconds;
}

export const duration: Type<number> = scalar('string', ({ text }) => secondsOf(text));

export const listOf = <T>(entry: Type<T>, name = `[]${entry.name}`): Type<T[]> => ({
  name,
  decode: (node, decoding) =>
    node.kind === 'list'
      ? node.entries.map((each) => decoding.read(entry, each)).filter((value) => value !== undefined)
      : undefined,
});

export const mapOf = <T>(entry: Type<T>, name: string): Type<Record<string, T>> => ({
  name,
  decode(node, decoding) {
    if (node.kind !== 'map') return undefined;
    const entries = pairsOf(node).map(([key, , value]) => [key, decoding.read(entry, value)] as const);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as Record<string, T>;
  },
});

type Decoded<Fields> = { readonly [Key in keyof Fields]?: Fields[Key] extends Type<infer T> ? T : never };

/** The decoded value of a type. */
export type ValueOf<T> = T extends Type<infer Value> ? Value : never;

/**
 * A map with fixed keys.
 *
 * @param notEmulated the other keys that the real program knows, separated by white space
 */
export const struct = <Fields extends Readonly<Record<string, Type<unknown>>>>(
  name: string,
  fields: Fields,
  notEmulated = '',
): Type<Decoded<Fields>> => ({
  name,
  decode(node, decoding) {
    if (node.kind !== 'map') return undefined;
    const result: Record<string, unknown> = {};
    for (const [key, place, value] of pairsOf(node))
      if (Object.hasOwn(fields, key)) result[key] = decoding.read(fields[key] as Type<unknown>, value);
      else if (key !== '' && notEmulated.split(/\s+/).includes(key)) decoding.notEmulated.add(key);
      else decoding.reject(place, `field ${key} not found in type ${name}`);
    return result as Decoded<Fields>;
  },
});

/** Decodes a file. Its value is undefined if it is empty. Throws SettingsError. */
export function decodeFile<T>(type: Type<T>, content: string): { value: T | undefined; notEmulated: string[] } {
  try {
    // This also rejects duplicate keys and aliases that refer to themselves.
    parseYaml(content);
  } catch (error) {
    throw new SettingsError((error as Error).message);
  }
  const source = new Source(content);
  const tree = readTree(source);
  const decoding = new Decoding(source);
  const value = tree && decoding.read(type, tree);
  if (decoding.errors.length > 0) throw new SettingsError(`yaml: unmarshal errors:\n  ${decoding.errors.join('\n  ')}`);
  return { value, notEmulated: [...decoding.notEmulated] };
}
