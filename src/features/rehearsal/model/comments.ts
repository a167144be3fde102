import { CST, Lexer } from 'yaml';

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
