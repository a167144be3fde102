import { parseYaml } from '../../../text/yaml/decode.ts';
import { readTree } from '../../../text/yaml/reader.ts';
import { Source as YamlSource } from '../../../text/yaml/source.ts';
import type { Tree } from '../../../text/yaml/tree.ts';
import { isDict, type Value } from '../../../text/yaml/value.ts';
import { Failure } from '../../failure.ts';
import type { Part, Source } from './parts.ts';
import type { Path } from './types.ts';
import { Variables } from './variables.ts';

/* From the text of a Compose file to interpolated parts. */

export interface Document {
  readonly value: Value;
  /** Only if the text may have the tags `!reset` or `!override`. */
  readonly tree: Tree | undefined;
}

/** The text of each document, after as many line breaks as keep its line numbers. */
function split(text: string): string[] {
  const documents: string[] = [];
  let start = 0;
  const endAt = (end: number): void => {
    const piece = text.slice(start, end);
    // Comments and directives belong to the document after them.
    if (!/^[ \t\ufeff]*[^\s#%]/m.test(piece)) return;
    documents.push(text.slice(0, start).replace(/[^\n]+/g, '') + piece);
    start = end;
  };
  for (const { 0: marker, index } of text.matchAll(/^(?:---|\.\.\.)(?=\s|$)/gm)) {
    endAt(index);
    if (marker === '...') start = index + marker.length;
  }
  endAt(text.length);
  return documents;
}

/** Throws YamlError or Failure. */
export function parseDocuments(text: string): Document[] {
  const texts = split(text);
  if (texts.length === 0) throw new Failure('empty compose file');
  return texts.map((each) => ({
    value: parseYaml(each),
    tree: /!reset|!override/.test(each) ? readTree(new YamlSource(each)) : undefined,
  }));
}

const targetOf = (tree: Tree | undefined): Tree | undefined => (tree?.kind === 'alias' ? tree.anchor.tree : tree);

/** The nodes of a map by key, with those that it gets through `<<`. */
function nodesOf(node: Tree | undefined): [string, Tree][] {
  const tree = targetOf(node);
  if (tree?.kind === 'list') return tree.entries.toReversed().flatMap(nodesOf);
  const pairs = (tree?.kind === 'map' ? tree.pairs : []).map(([key, value]): [string, Tree] => [
    key.kind === 'text' ? key.text : '',
    value,
  ]);
  return [...pairs.flatMap(([key, value]) => (key === '<<' ? nodesOf(value) : [])), ...pairs];
}

/** Fills in the variables of a document. Throws Failure. */
export function interpolated({ value, tree: root }: Document, source: Source): Part {
  const variables = new Variables((name) => source.variables.get(name), source.warn);
  const visit = (written: Value, node: Tree | undefined, path: Path): Part => {
    const tree = targetOf(node);
    const tag = tree?.tag === '!reset' || tree?.tag === '!override' ? tree.tag : undefined;
    const part = (content: Part['content']): Part => ({ content, source, path, written, tag });
    if (tag === '!reset') return part(null);
    if (typeof written === 'string') return part(variables.interpolate(written, path));
    if (Array.isArray(written)) {
      const nodes = tree?.kind === 'list' ? tree.entries : [];
      const entries = written.map((each: Value, i) => visit(each, nodes[i], [...path, i]));
      return part(entries.filter((entry) => entry.tag !== '!reset'));
    }
    if (!isDict(written)) return part(written as Part['content']);
    const nodes = new Map(nodesOf(tree));
    return part(
      new Map(Object.entries(written).map(([key, each]) => [key, visit(each, nodes.get(key), [...path, key])])),
    );
  };
  return visit(value, root, []);
}
