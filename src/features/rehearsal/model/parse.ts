import { CST, Document, isAlias, isMap, isNode, isScalar, isSeq, Lexer, LineCounter, parseAllDocuments } from 'yaml';
import type { Node } from 'yaml';
import { parseYaml, type Dict } from '../../../lab/rules/compose-files.ts';

/** A file's content as Docker reads it, before variables and validation. Empty if it isn't valid YAML. */
export function dataOf(text: string): { readonly services?: Readonly<Record<string, Dict | null>> } {
  try {
    return (parseYaml(text) ?? {}) as object;
  } catch {
    return {};
  }
}

/** A file's first document, which is all that Docker reads, with the line of each offset. */
export function syntaxOf(text: string) {
  const lineCounter = new LineCounter();
  // The parser's warnings would quote the file's values.
  const options = { lineCounter, uniqueKeys: false, merge: true, prettyErrors: false, logLevel: 'silent' } as const;
  const [document = new Document(), ...others]: Document[] = parseAllDocuments(text, options);
  return {
    document,
    others,
    lineCounter,
    lineAt: (offset = 0): number => Math.max(1, lineCounter.linePos(offset).line),
  };
}

/** A key of a map or an entry of a list. */
export interface YamlEntry {
  readonly step: string | number;
  /** The key, or the list's entry itself. */
  readonly head: Node;
  readonly value: unknown;
  /** The map or list in which it's written, and whether it's the first or last entry there. */
  readonly parent: Node;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

export const withoutAlias = (document: Document, node: unknown): unknown =>
  isAlias(node) ? node.resolve(document) : node;

/** The entries of a map or list. A map's own come before those that merge keys (`<<`) bring in, so the first one counts. */
export function* entriesOf(document: Document, given: unknown, seen = new Set<unknown>()): Generator<YamlEntry> {
  const parent = withoutAlias(document, given);
  if (seen.has(parent) || !(isMap(parent) || isSeq(parent))) return;
  seen.add(parent);
  const all = isMap(parent)
    ? parent.items.map(({ key, value }) => [isScalar(key) ? (key.source ?? '') : '', key, value] as const)
    : parent.items.map((item, i) => [i, item, item] as const);
  for (const [i, [step, head, value]] of all.entries())
    if (isNode(head)) yield { step, head, value, parent, isFirst: i === 0, isLast: i === all.length - 1 };
  for (const [step, , value] of all) {
    const merged = step === '<<' ? withoutAlias(document, value) : undefined;
    for (const each of isSeq(merged) ? merged.items : [merged]) yield* entriesOf(document, each, seen);
  }
}

/** The comments in a YAML file, each with its `#`. A `#` within a value doesn't count. */
export function commentsIn(text: string): { readonly offset: number; readonly text: string }[] {
  const comments = [];
  let [offset, isValue] = [0, false];
  for (const token of new Lexer().lex(text)) {
    // The lexer's markers aren't part of the text.
    const isMarker: boolean = !isValue && [CST.SCALAR, CST.DOCUMENT, CST.FLOW_END].some((each) => each === token);
    if (!isValue && token.startsWith('#')) comments.push({ offset, text: token.trimEnd() });
    isValue = isMarker && token === CST.SCALAR;
    if (!isMarker) offset += token.length;
  }
  return comments;
}
