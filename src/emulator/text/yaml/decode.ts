import { goNumber } from '../../api/number.ts';
import { decodeBase64, encodeBase64 } from '../base64.ts';
import { readable } from '../../sim/index.ts';
import { decodeUtf8 } from '../../sim/utf8.ts';
import { DEEPEST, readTree } from './reader.ts';
import { Source, YamlError } from './source.ts';
import type { Leaf, Pairs, Tree } from './tree.ts';
import { isDict, SpecialScalar, plain, textOf, type Dict, type Value } from './value.ts';

/** Maps with a key that is no text. The schema checks a file as JSON, to which Go cannot convert these. */
const withOtherKeys = new WeakSet<object>();
export const hasOddKeys = (value: object): boolean => withOtherKeys.has(value);

/** Throws Error for values that JSON does not support. */
export function checkJson(value: Value): void {
  if (value instanceof SpecialScalar) {
    if (typeof value.json === 'string' && /^(?:NaN|[+-]Inf)$/.test(value.json))
      throw new Error(`json: unsupported value: ${value.json}`);
  } else if (typeof value === 'object' && value !== null) {
    if (hasOddKeys(value)) throw new Error('json: unsupported type: map[interface {}]interface {}');
    Object.values(value).forEach(checkJson);
  }
}

/** The size of a text with its aliases expanded. */
interface Size {
  readonly values: number;
  readonly characters: number;
}

/** Reads the first document of a YAML text like the client does. Throws Error with the client's message. */
export function parseYaml(text: string, most?: Size): Value {
  const source = new Source(text);
  const tree = readTree(source);
  if (!tree) return null;
  const values = new Values(source, most);
  const value = values.of(tree);
  if (values.mistakes.length > 0) throw new YamlError(`unmarshal errors:\n  ${values.mistakes.join('\n  ')}`);
  // The client refuses a Compose file if the name of a section is no text.
  return isDict(value) && hasOddKeys(value) ? Object.entries(value) : value;
}

/** The most reported duplicates: a key that occurs n times causes n²/2 errors. */
const MOST_MISTAKES = 1000;

/** The number of values that may always come from aliases. */
const FEW_REPEATED = 1000;

/** The share of all values that may come from aliases: 99 %, but less from 400,000 values on, and 10 % of four million. */
const repeatedShare = (count: number): number => Math.min(0.99, Math.max(0.1, 0.99 - (0.89 * (count - 4e5)) / 3.6e6));

const standard = 'tag:yaml.org,2002:';
const isUntagged = ({ tag }: Tree): boolean => tag === undefined || tag === '!';

/** Converts the nodes of a text to values. */
class Values {
  readonly mistakes: string[] = [];
  readonly #source: Source;
  /** Nodes that are being read through an alias. */
  readonly #open = new Set<Tree>();
  #count = 0;
  #repeated = 0;
  #characters = 0;
  #depth = 0;
  /** The position of the last node that wasn't read through an alias. */
  #at = 0;
  readonly #most: Size;

  constructor(source: Source, most: Size = { values: Infinity, characters: Infinity }) {
    this.#source = source;
    this.#most = most;
  }

  of(tree: Tree): Value {
    this.#count++;
    if (this.#open.size > 0) this.#repeated++;
    else this.#at = tree.at;
    if (tree.kind === 'text') this.#characters += tree.text.length;
    if (
      (this.#repeated > FEW_REPEATED && this.#repeated > this.#count * repeatedShare(this.#count)) ||
      this.#count > this.#most.values ||
      this.#characters > this.#most.characters
    )
      throw this.#source.unplaced('document contains excessive aliasing', this.#at, 'size');
    // Aliases can nest values more deeply than the text does.
    if (this.#depth++ > DEEPEST) throw this.#source.unplaced(`exceeded max depth of ${DEEPEST}`, this.#at, 'depth');
    const value = this.#read(tree);
    this.#depth--;
    return value;
  }

  #read(tree: Tree): Value {
    switch (tree.kind) {
      case 'text':
        return valueOf(tree, this.#source);
      case 'list':
        return tree.entries.map((entry) => this.of(entry));
      case 'map':
        return this.#map(tree);
      case 'alias':
        return this.#through(tree, (target) => this.of(target));
    }
  }

  /** Reads the target of an alias, or any other node itself. */
  #through<T>(tree: Tree, read: (target: Tree) => T): T {
    if (tree.kind !== 'alias') return read(tree);
    const target = tree.anchor.tree;
    if (!target || this.#open.has(target))
      throw this.#source.unplaced(`anchor '${tree.name}' value contains itself`, tree.at);
    this.#open.add(target);
    const value = read(target);
    this.#open.delete(target);
    return value;
  }

  #map(map: Pairs): Dict {
    if (this.#hasTwice(map)) return {};
    const own = new Map<string, Value>();
    const merged: Dict[] = [];
    let hasOther = false;
    for (const [key, value] of map.pairs) {
      if (isMerge(key)) {
        merged.push(...this.#merged(value));
        continue;
      }
      const name = this.of(key);
      if (typeof name === 'object' && name !== null && !(name instanceof SpecialScalar))
        throw this.#source.unplaced(`invalid map key: ${inGo(name)}`, key.at);
      hasOther ||= !this.#through(key, (target) => isText(target, this.#source));
      own.set(textOf(name), this.of(value));
    }
    for (const other of merged)
      for (const [key, value] of Object.entries(other)) if (!own.has(key)) own.set(key, value);
    const dict = Object.fromEntries(own);
    if (hasOther) withOtherKeys.add(dict);
    return dict;
  }

  /** Records keys that occur more than once. */
  #hasTwice({ pairs }: Pairs): boolean {
    const places = new Map<string, number[]>();
    // A control character separates other keys from texts.
    const names = pairs.map(([key]) => (key.kind === 'text' ? key.text : `\x01${key.kind} ${writtenAs(key)}`));
    names.forEach((name, i) => {
      const known = places.get(name);
      if (known) known.push(i);
      else places.set(name, [i]);
    });
    if (places.size === pairs.length) return false;
    const lineOf = (i: number): number => this.#source.lineOf((pairs[i] as [Tree, Tree])[0].at) + 1;
    names.forEach((name, first) => {
      if (this.mistakes.length >= MOST_MISTAKES) return;
      for (const i of places.get(name) as number[])
        if (i > first && this.mistakes.length < MOST_MISTAKES)
          this.mistakes.push(
            `line ${lineOf(i)}: mapping key ${JSON.stringify(writtenAs((pairs[i] as [Tree, Tree])[0]))} already defined at line ${lineOf(first)}`,
          );
    });
    return true;
  }

  /** The maps under the key `<<`: one, or a list of them. */
  #merged(tree: Tree): Dict[] {
    const one = (from: Tree): Dict =>
      this.#through(from, (target) => {
        if (target.kind === 'map') return this.of(target) as Dict;
        throw this.#source.unplaced('map merge requires map or sequence of maps as the value', from.at);
      });
    return tree.kind === 'list' ? tree.entries.map(one) : [one(tree)];
  }
}

const writtenAs = (key: Tree): string => (key.kind === 'text' ? key.text : key.kind === 'alias' ? key.name : '');

const isMerge = (key: Tree): boolean =>
  key.kind === 'text' && key.text === '<<' && (isUntagged(key) ? key.isPlain : key.tag === `${standard}merge`);

/** Whether the client counts a key as text, which only depends on how it is written. */
const isText = (key: Tree, source: Source): boolean =>
  key.kind === 'text' && (isUntagged(key) ? typeof valueOf(key, source) === 'string' : key.tag === `${standard}str`);

/** The value of a text, which may have another type if it is without quotes or has a tag. */
function valueOf(leaf: Leaf, source: Source): Value {
  const { tag = '', text, isPlain } = leaf;
  if (isUntagged(leaf)) return isPlain ? plain(text) : text;
  const wanted = tag.startsWith(standard) ? tag.slice(standard.length) : '';
  if (wanted === 'binary') return binary(leaf, source);
  if (!['null', 'bool', 'int', 'float', 'timestamp'].includes(wanted)) return text;
  const value = plain(text);
  const kind = kindOf(value);
  if (kind === wanted || (kind === 'int' && wanted === 'float')) return value;
  const known = kind === 'timestamp' ? 'str' : kind;
  throw source.unplaced(`cannot decode !!${known} \`${text}\` as a !!${wanted}`, leaf.at);
}

function kindOf(value: Value): string {
  if (value === null) return 'null';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float';
  if (!(value instanceof SpecialScalar)) return 'str';
  if (typeof value.json === 'string') return /\d/.test(value.json) ? 'timestamp' : 'float';
  return /^-?\d+$/.test(value.text) && !Number.isSafeInteger(value.json) ? 'int' : 'float';
}

/** Bytes as a text or, if they are invalid, as an object that prints them unchanged. */
function binary({ text, at }: Leaf, source: Source): Value {
  const bytes = /[ \t]/.test(text) || text.replace(/\n/g, '').length % 4 > 0 ? undefined : decodeBase64(text);
  if (!bytes) throw source.unplaced('!!binary value contains invalid base64 data', at);
  const read = decodeUtf8(bytes);
  const shown = readable(read);
  return shown === read ? read : new SpecialScalar(shown, shown, `!!binary ${encodeBase64(bytes)}`);
}

/** A list or map in Go's notation. For example, `{{.Node.Hostname}}` without quotes is a map with a map as its key. */
function inGo(value: Value): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'number') return Number.isInteger(value) ? String(value) : goNumber(value);
  if (typeof value === 'boolean' || value instanceof SpecialScalar) return textOf(value);
  if (!isDict(value)) return `[]interface {}{${value.map(inGo).join(', ')}}`;
  const isOther = hasOddKeys(value);
  const entries = Object.entries(value)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, each]) => `${isOther && typeof plain(key) !== 'string' ? key : JSON.stringify(key)}:${inGo(each)}`);
  return `map[${isOther ? 'interface {}' : 'string'}]interface {}{${entries.join(', ')}}`;
}
