import { isCollection, isNode, type Node } from 'yaml';
import type { Origin, Path } from '../../../../lab/rules/compose-project.ts';
import { entriesOf, syntaxOf } from '../parse.ts';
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
    const { document: first, others, lineAt } = syntaxOf((textIn(folder.read(file)) ?? '').replaceAll('\r\n', '\n'));
    for (const [document, parsed] of [first, ...others].entries()) {
      const seen = new Map<unknown, Written>();
      const add = (node: Node | null, path: Path, above: string, beside = ''): void => {
        const written = seen.get(node) ?? { file, document, path, line: lineAt(node?.range?.[0]), above, beside };
        seen.set(node, written);
        if (!index.has(keyOf({ file, document, path }))) index.set(keyOf({ file, document, path }), written);
      };
      const visit = (node: unknown, path: Path): void => {
        if (index.size > MOST_ENTRIES || path.length > 12) return;
        for (const { step, head, value, parent, isFirst, isLast } of entriesOf(parsed, node)) {
          const leaf = isNode(value) && !isCollection(value) ? value : undefined;
          const above = joined(
            isFirst ? parent.commentBefore : '',
            head.commentBefore,
            leaf === head ? '' : leaf?.commentBefore,
            isLast ? parent.comment : '',
          );
          add(head, [...path, step], above, joined(leaf?.comment, value === head ? '' : head.comment));
          if (step !== '<<') visit(value, [...path, step]);
        }
      };
      add(parsed.contents, [], joined(parsed.commentBefore, parsed.comment));
      visit(parsed.contents, []);
    }
  }
  return index;
}
