import { isMap, isScalar, isSeq, type Document } from 'yaml';
import { entriesOf, syntaxOf, withoutAlias, type YamlEntry } from './parse.ts';
import { resolvedText, type Variables } from './resolved.ts';
import type { Place, Stack, StackFile } from './types.ts';

/* Maps a field of a stack file to its line number. */

/** Docker takes a lone CR for a line break, but the `yaml` package doesn't. */
export const withLineFeeds = (stack: Stack): Stack => ({
  ...stack,
  files: stack.files.map(({ name, text }) => ({ name, text: text.replace(/\r(?!\n)/g, '\n') })),
});

type Path = readonly (string | number)[];

/** Stack files with the positions of their keys. */
export interface ReadFiles {
  /**
   * The line of a key, such as `['services', 'web', 'deploy', 'replicas']`, in the last file that has it; otherwise that
   * of the nearest key above it. Undefined where not even the first key exists.
   */
  readonly lineOf: (path: Path) => Place | undefined;
  /** Whether a file has a key. */
  readonly has: (path: readonly string[]) => boolean;
  /** The text of a value as the file has it, with its variables; undefined where there is no such text. */
  readonly textOf: (path: readonly string[]) => string | undefined;
  /** The entries of a list that are text, in all files and with their variables. */
  readonly itemsOf: (path: readonly string[]) => string[];
  /** The lines at which further documents begin, which Docker ignores. */
  readonly ignoredDocuments: readonly Place[];
}

interface Found {
  readonly depth: number;
  readonly offset: number;
  readonly text?: string;
  readonly items?: readonly string[];
}

/** An entry of a list as text. Ports and volumes in the long syntax begin as in the short one. */
function entryText(entry: unknown): string {
  if (isScalar(entry)) return String(entry.value);
  const first = isMap(entry) ? (entry.get('published') ?? entry.get('source')) : undefined;
  return typeof first === 'string' || typeof first === 'number' ? `${first}:` : '';
}

/** Follows a path as far as the document has it. An entry of a list is found by its index or beginning: `8080:`. */
function follow(document: Document, path: Path, variables: Variables): Found {
  const textOf = (entry: unknown): string => entryText(withoutAlias(document, entry));
  const begins = (text: string, start: string): boolean =>
    start !== '' && (text.startsWith(start) || resolvedText(text, variables).startsWith(start));
  const entryIn = (parent: unknown, key: string | number): YamlEntry | undefined => {
    for (const entry of entriesOf(document, parent))
      if (isSeq(parent) && typeof key === 'string' ? begins(textOf(entry.value), key) : `${entry.step}` === `${key}`)
        return entry;
    return undefined;
  };
  let node: unknown = document.contents;
  let found: Found = { depth: 0, offset: 0 };
  for (const [i, key] of path.entries()) {
    const entry = entryIn(node, key);
    if (!entry) return found;
    found = { depth: i + 1, offset: entry.head.range?.[0] ?? found.offset };
    node = withoutAlias(document, entry.value);
  }
  if (isSeq(node)) return { ...found, items: node.items.filter((each) => !isMap(each)).map(textOf) };
  return isScalar(node) ? { ...found, text: String(node.value) } : found;
}

/**
 * Reads the positions in stack files. Files with errors have those that come before the error.
 *
 * @param variables with which an entry of a list is also found by what it resolves to
 */
export function readFiles(files: readonly StackFile[], variables: Variables = {}): ReadFiles {
  const read = files.map(({ name, text }) => ({ file: name, ...syntaxOf(text) }));
  const best = (path: Path) =>
    read
      .map((each) => ({ ...each, ...follow(each.document, path, variables) }))
      .sort((a, b) => a.depth - b.depth)
      .at(-1);
  return {
    lineOf: (path) => {
      const found = best(path);
      return found?.depth ? { file: found.file, line: found.lineAt(found.offset) } : undefined;
    },
    has: (path) => best(path)?.depth === path.length,
    textOf: (path) => best(path)?.text,
    itemsOf: (path) => read.flatMap(({ document }) => follow(document, path, variables).items ?? []),
    ignoredDocuments: read.flatMap(({ file, others, lineAt }) =>
      others.flatMap(({ contents }) => (contents ? { file, line: lineAt(contents.range?.[0]) } : [])),
    ),
  };
}
