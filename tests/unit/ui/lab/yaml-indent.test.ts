import { insertNewlineAndIndent } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { indentUnit } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { indentBelowKeys } from '../../../../src/ui/lab/editor/yaml-indent.ts';

/** The text after Enter at its end. */
function afterEnter(text: string): string {
  let state = EditorState.create({
    doc: text,
    selection: { anchor: text.length },
    extensions: [indentBelowKeys, yaml(), indentUnit.of('  ')],
  });
  insertNewlineAndIndent({ state, dispatch: (transaction) => (state = transaction.state) });
  return state.doc.toString();
}

test.each([
  ['services:', '  '],
  ['services:\n  web:', '    '],
  ['services:\n  web:\n    deploy: # twice', '      '],
  ['services:\n  web:\n    image: nginx', '    '],
  ['services:\n  web:\n    environment:\n      URL: http://api:80', '      '],
])('a new line stands below the key that it belongs to: %j', (text, indent) => {
  expect(afterEnter(text)).toBe(`${text}\n${indent}`);
});
