import { getIndentUnit, indentService } from '@codemirror/language';

/** Indents the line after a key without a value. CodeMirror's YAML only knows how deep existing lines are. */
export const indentBelowKeys = indentService.of((context, position) => {
  const { text } = context.lineAt(position, -1);
  if (!/^[\s-]*[^\s#:][^:]*:\s*(?:#.*)?$/.test(text)) return undefined;
  return context.lineIndent(position, -1) + getIndentUnit(context.state);
});
