import { isMap, isNode, isScalar, isSeq } from 'yaml';
import { commentsIn, syntaxOf } from '../parse.ts';
import { fieldOf, type AllowList } from '../../../../twin/allow-list.ts';
import { isShown, stackFile } from './stack-file.ts';

/* Decides which parts of a stack file a patch may quote. */

/** Tells for a line of a stack file, counted from 1, whether it has neither a hidden value nor a comment. */
export function publicLines(text: string): (line: number) => boolean {
  const { document, lineAt } = syntaxOf(text);
  if (document.errors.length > 0) return () => false;
  const hidden = new Set<number>();
  const hide = (from: number, to: number): void => {
    if (to <= from) return;
    for (let line = lineAt(from); line <= lineAt(to - 1); line++) hidden.add(line);
  };
  const walk = (node: unknown, list: AllowList | undefined, field = ''): void => {
    if (!isNode(node) || list === true || (isScalar(node) && isShown(list, node.value, field))) return;
    if (isScalar(node)) hide(node.range?.[0] ?? 0, node.range?.[1] ?? 0);
    else if (isSeq(node)) for (const item of node.items) walk(item, list);
    else if (isMap(node))
      for (const { key, value } of node.items) {
        const name = isScalar(key) ? (key.source ?? '') : '';
        if (!isScalar(key) || (list === undefined && field !== 'environment')) walk(key, undefined);
        walk(value, fieldOf(list, name), list === undefined ? '' : name);
      }
  };
  walk(document.contents, stackFile);
  for (const { offset } of commentsIn(text)) hide(offset, offset + 1);
  // Further documents.
  hide(document.range?.[2] ?? 0, text.length);
  return (line) => !hidden.has(line);
}

/** Whether a report may show all of a value at a path in a stack file. */
export const isPublicValue = (path: readonly string[], value: unknown): boolean =>
  isShown(path.reduce<AllowList | undefined>(fieldOf, stackFile), value, path.at(-1));
