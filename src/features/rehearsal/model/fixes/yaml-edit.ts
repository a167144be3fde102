import { isAlias, isMap, isNode, isScalar, isSeq, stringify, visit } from 'yaml';
import type { Document, Node, Pair, YAMLMap, YAMLSeq } from 'yaml';
import { isPlain, type Plain } from '../../../../lab/script/guards.ts';
import { syntaxOf } from '../parse.ts';

/*
 * Changes the data in a YAML file by replacing as little of its text as possible. Printing the parsed document again would
 * reformat parts that didn't change.
 */

/** Replaces the text between two offsets. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** The data that `text` spells out, and where in the file it goes. */
  readonly written?: { readonly path: readonly string[]; readonly value: unknown };
}

/** Thrown for a change that would affect other parts of the file, or that YAML can't express in place. */
export class NotEditable extends Error {}

const keyOf = ({ key }: Pair): string => (isScalar(key) ? String(key.source ?? key.value) : '');

const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);

const isEmpty = (node: unknown): boolean => !isNode(node) || node.range?.[0] === node.range?.[1];

/** The offset after a node's last character. The parser's own ranges of block collections include trailing comments. */
function endOf(node: unknown): number {
  if (isMap(node) && !node.flow) return endOfPair(node.items.at(-1) as Pair);
  if (isSeq(node) && !node.flow) return endOf(node.items.at(-1));
  return isNode(node) ? (node.range?.[1] ?? 0) : 0;
}

const endOfPair = ({ key, value }: Pair): number => endOf(isEmpty(value) ? key : value);

/** Quotes strings that YAML 1.1 would read as something else, such as `22:22` and `no`. */
const style = { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false } as const;

const inline = (value: unknown): string => stringify([value], { ...style, collectionStyle: 'flow' }).slice(2, -3);

export class YamlFile {
  readonly text: string;
  /** The content of the first document, with aliases and merge keys resolved. */
  readonly data: unknown;
  readonly #document: Document;
  readonly #newline: string;
  readonly #indent: number;
  readonly #aliased = new Set<string>();
  readonly #isGoodPlace: (offset: number) => boolean;

  /** @param isGoodPlace whether new lines should go before the line that starts at an offset, if there is a choice */
  constructor(text: string, isGoodPlace: (offset: number) => boolean = () => true) {
    this.text = text;
    this.#document = syntaxOf(text).document;
    if (this.#document.errors.length > 0) throw new NotEditable();
    this.data = this.#document.toJS({ maxAliasCount: -1 });
    this.#newline = text.includes('\r\n') ? '\r\n' : '\n';
    this.#indent = /^\ufeff?services:.*(?:\r?\n *(?:#.*)?)*?\r?\n( +)[^\s#]/m.exec(text)?.[1]?.length ?? 2;
    this.#isGoodPlace = isGoodPlace;
    visit(this.#document, { Alias: (_, { source }) => void this.#aliased.add(source) });
  }

  /** The splices that turn this file's data into `next`. Unchanged parts of `next` must be the same objects as in `data`. */
  splicesFor(next: unknown): Splice[] {
    const { contents } = this.#document;
    if (!isMap(contents) || !isPlain(this.data) || !isPlain(next)) throw new NotEditable();
    // Where two insertions meet, the inner one comes first in the list and stays first.
    return this.#map(contents, this.data, next, []).sort((a, b) => a.from - b.from || a.to - b.to);
  }

  #lineStart(offset: number): number {
    return this.text.lastIndexOf('\n', offset - 1) + 1;
  }

  /** The start of the line after the one that has the character before `end`. */
  #nextLine(end: number): number {
    return this.text.indexOf('\n', end - 1) + 1 || this.text.length;
  }

  #column(offset: number): number {
    return this.text.slice(this.#lineStart(offset), offset).replace('\ufeff', '').length;
  }

  /** A value as whole lines. */
  #block(value: unknown, column: number): string {
    return stringify(value, { ...style, indent: this.#indent })
      .replace(/^(?=.)/gm, ' '.repeat(column))
      .replaceAll('\n', this.#newline);
  }

  /** Inserts lines into a block collection: at its end if that is a good place, or else before one of its entries. */
  #insert(lines: string, end: number, entries: readonly number[]): Splice {
    const last = this.#nextLine(end);
    const hasCommentAbove = (at: number): boolean => /^\s*#/.test(this.text.slice(this.#lineStart(at - 1), at));
    const others = entries.map((offset) => this.#lineStart(offset)).filter((at) => at > 0 && !hasCommentAbove(at));
    const isOpen = (at: number): boolean => at === this.text.length && !this.text.endsWith('\n');
    const places = [last, ...others.reverse()].filter((each) => !isOpen(each));
    const at = places.find(this.#isGoodPlace) ?? places[0] ?? last;
    return { from: at, to: at, text: isOpen(at) ? this.#newline + lines.trimEnd() : lines };
  }

  /** Removes one of the entries of a collection, which are given by their offsets. */
  #remove(isFlow: boolean, entries: readonly (readonly [from: number, to: number])[], index: number): Splice {
    const [from = 0, to = 0] = entries[index] ?? [];
    if (!isFlow) return { from: this.#lineStart(from), to: this.#nextLine(to), text: '' };
    const next = entries[index + 1]?.[0];
    return next === undefined ? { from: entries[index - 1]?.[1] ?? from, to, text: '' } : { from, to: next, text: '' };
  }

  #map(node: YAMLMap, old: Plain, next: Plain, path: readonly string[]): Splice[] {
    const pairs = new Map(node.items.map((pair) => [keyOf(pair), pair]));
    const spans = node.items.map((pair) => [startOf(pair.key), endOfPair(pair)] as const);
    const splices: Splice[] = [];
    const added: Record<string, unknown> = {};
    for (const key of new Set([...Object.keys(old), ...Object.keys(next)])) {
      if (old[key] === next[key]) continue;
      const pair = pairs.get(key);
      if (next[key] === undefined) {
        // A key that comes from a merge key can't be removed here.
        if (!pair) throw new NotEditable();
        this.#checkUnshared(pair.value);
        splices.push(this.#remove(node.flow ?? false, spans, node.items.indexOf(pair)));
      } else if (pair) splices.push(...this.#value(pair, node.flow ?? false, old[key], next[key], [...path, key]));
      else added[key] = next[key];
    }
    if (Object.keys(added).length === 0) return splices;
    const written = { path, value: added };
    const [first = 0] = spans[0] ?? [];
    if (node.flow) return [...splices, { from: first, to: first, text: `${inline(added).slice(2, -2)}, `, written }];
    const lines = this.#block(added, this.#column(first));
    // The first key of a list item shares its line with the dash.
    const starts = spans
      .map(([from]) => from)
      .filter((from) => !this.text.slice(this.#lineStart(from), from).includes('-'));
    return [...splices, { ...this.#insert(lines, endOf(node), starts), written }];
  }

  #list(node: YAMLSeq, old: readonly unknown[], next: readonly unknown[], path: readonly string[]): Splice[] {
    const spans = node.items.map((item) => [startOf(item), endOf(item)] as const);
    const added = next.filter((item) => !old.includes(item));
    const splices = old.flatMap((item, i): Splice[] => {
      if (next.includes(item)) return [];
      const replacement = added.shift();
      const own = node.items[i];
      this.#checkUnshared(own);
      if (replacement === undefined) return [this.#remove(node.flow ?? false, spans, i)];
      if (isMap(own) && isPlain(item) && isPlain(replacement)) return this.#map(own, item, replacement, path);
      return [this.#replace(own as Node, replacement, path)];
    });
    if (added.length === 0) return splices;
    const written = { path, value: added };
    const [[first = 0] = [], [, end = 0] = []] = [spans[0], spans.at(-1)];
    if (node.flow) return [...splices, { from: end, to: end, text: `, ${inline(added).slice(2, -2)}`, written }];
    const lines = this.#block(added, this.#column(this.text.lastIndexOf('-', first - 1)));
    const starts = spans.map(([from]) => from);
    return [...splices, { ...this.#insert(lines, end, starts), written }];
  }

  /** Writes a value over a node on the same line. A string keeps its kind of quotes. */
  #replace(node: Node, value: unknown, path: readonly string[]): Splice {
    const from = startOf(node);
    const quote = this.text[from] ?? '';
    const keepsQuotes = typeof value === 'string' && /["']/.test(quote) && !/["'\\]/.test(value);
    return {
      from,
      to: endOf(node),
      text: keepsQuotes ? quote + value + quote : inline(value),
      written: { path, value },
    };
  }

  #value(pair: Pair, isInFlow: boolean, old: unknown, next: unknown, path: readonly string[]): Splice[] {
    const node = pair.value;
    this.#checkUnshared(node);
    if (isMap(node) && node.items.length > 0 && isPlain(old) && isPlain(next)) return this.#map(node, old, next, path);
    if (isSeq(node) && node.items.length > 0 && Array.isArray(old) && Array.isArray(next))
      return this.#list(node, old, next, path);
    if (!isNode(node) || ((isMap(node) || isSeq(node)) && !node.flow)) throw new NotEditable();
    if (typeof next !== 'object' && !isEmpty(node)) return [this.#replace(node, next, path)];
    // An alias stays, as a merge key beside the keys that differ from it.
    const merged = isAlias(node) && isPlain(old) && isPlain(next) ? changedKeys(old, next) : undefined;
    const alias = merged && isAlias(node) ? `<<: *${node.source}` : undefined;
    const value = merged ?? next;
    const written = { path, value };
    const afterColon = this.text.indexOf(':', endOf(pair.key)) + 1;
    const to = isEmpty(node) ? afterColon : endOf(node);
    if (isInFlow || typeof next !== 'object') {
      const text = alias === undefined ? inline(value) : `{ ${alias}, ${inline(value).slice(2)}`;
      return [{ from: afterColon, to, text: ` ${text}`, written }];
    }
    const column = this.#column(startOf(pair.key)) + this.#indent;
    const lines = (alias === undefined ? '' : ' '.repeat(column) + alias + this.#newline) + this.#block(value, column);
    const removed = to > afterColon ? [{ from: afterColon, to, text: '' }] : [];
    return [...removed, { ...this.#insert(lines, to, []), written }];
  }

  /** Editing a node that has aliases would change those too. */
  #checkUnshared(node: unknown): void {
    if (isNode(node) && !isAlias(node) && node.anchor !== undefined && this.#aliased.has(node.anchor))
      throw new NotEditable();
  }
}

/** The entries of `next` that differ from `old`; undefined if `next` lacks one of its keys. */
function changedKeys(old: Plain, next: Plain): Plain | undefined {
  if (Object.keys(old).some((key) => next[key] === undefined)) return undefined;
  return Object.fromEntries(Object.entries(next).filter(([key, value]) => value !== old[key]));
}

/** A text with splices applied. They must be sorted, and must not overlap. */
export function spliced(text: string, splices: readonly Splice[], from = 0, to = text.length): string {
  let [result, at] = ['', from];
  for (const splice of splices) {
    if (splice.from < at) throw new NotEditable();
    result += text.slice(at, splice.from) + splice.text;
    at = splice.to;
  }
  return result + text.slice(at, to);
}
