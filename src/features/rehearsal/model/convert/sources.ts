import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml';
import type { Origin, Path } from '../../../../lab/rules/compose-project.ts';
import { textIn } from './folder.ts';
import type { Folder } from './types.ts';

/** A key or a list entry of a Compose file. */
export interface Written {
  readonly file: string;
  readonly document: number;
  readonly path: Path;
  readonly line: number;
  readonly above: string;
  readonly beside: string;
}

export const keyOf = ({ file, document, path }: Pick<Origin, 'file' | 'document' | 'path'>): string =>
  JSON.stringify([file, document, path]);

const joined = (...comments: (string | null | undefined)[]): string => comments.filter(Boolean).join('\n');

/** Aliases of aliases multiply. */
const MOST_ENTRIES = 100_000;

/** The lines and comments of Compose files. What an alias or `<<` brings in is listed there too, as the same object. */
export function indexSources(folder: Folder, files: readonly string[]): Map<string, Written> {
  const index = new Map<string, Written>();
  for (const file of files) {
    const lineCounter = new LineCounter();
    const text = (textIn(folder.read(file)) ?? '').replaceAll('\r\n', '\n');
    for (const [document, parsed] of parseAllDocuments(text, { lineCounter, uniqueKeys: false }).entries()) {
      const seen = new Map<unknown, Written>();
      const add = (node: unknown, path: Path, above: string, beside = ''): void => {
        const line = lineCounter.linePos((isNode(node) ? node.range?.[0] : 0) ?? 0).line;
        const written = seen.get(node) ?? { file, document, path, line, above, beside };
        seen.set(node, written);
        if (!index.has(keyOf({ file, document, path }))) index.set(keyOf({ file, document, path }), written);
      };
      const visit = (given: unknown, path: Path): void => {
        if (index.size > MOST_ENTRIES || path.length > 12) return;
        const node = isAlias(given) ? given.resolve(parsed) : given;
        if (!isMap(node) && !isSeq(node)) return;
        const entries = isMap(node)
          ? node.items.map(({ key, value }) => [isScalar(key) ? String(key.value) : '', key, value] as const)
          : node.items.map((item, i) => [i, item, item] as const);
        for (const [i, [step, head, value]] of entries.entries()) {
          const [first, own] = [head, value].map((each) => (isNode(each) ? each : undefined));
          const isLeaf = !isMap(own) && !isSeq(own);
          const above = joined(
            i === 0 ? node.commentBefore : '',
            first?.commentBefore,
            isLeaf && own !== first ? own?.commentBefore : '',
            i === entries.length - 1 ? node.comment : '',
          );
          add(head, [...path, step], above, joined(isLeaf ? own?.comment : '', own === first ? '' : first?.comment));
          if (step !== '<<') visit(value, [...path, step]);
        }
        for (const [step, , value] of entries)
          if (step === '<<') for (const each of isSeq(value) ? value.items : [value]) visit(each, path);
      };
      add(parsed.contents, [], joined(parsed.commentBefore, parsed.comment));
      visit(parsed.contents, []);
    }
  }
  return index;
}
