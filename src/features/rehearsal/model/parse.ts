import { CST, Document, Lexer, LineCounter, parseAllDocuments } from 'yaml';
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

/** The comments in a YAML file, each with its `#`. A `#` within a value doesn't count. */
export function commentsIn(text: string): { readonly offset: number; readonly text: string }[] {
  const comments = [];
  let [offset, isScalar] = [0, false];
  for (const token of new Lexer().lex(text)) {
    // The lexer's markers aren't part of the text.
    const isMarker: boolean = !isScalar && [CST.SCALAR, CST.DOCUMENT, CST.FLOW_END].some((each) => each === token);
    if (!isScalar && token.startsWith('#')) comments.push({ offset, text: token.trimEnd() });
    isScalar = isMarker && token === CST.SCALAR;
    if (!isMarker) offset += token.length;
  }
  return comments;
}
