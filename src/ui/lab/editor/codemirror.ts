import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { HighlightStyle, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { yaml } from '@codemirror/lang-yaml';
import { EditorState, StateEffect, StateField, Transaction, type Extension } from '@codemirror/state';
import {
  Decoration,
  drawSelection,
  EditorView,
  type DecorationSet,
  highlightActiveLine,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { replacedBlanks } from './pasted-indent.ts';
import { indentBelowKeys } from './yaml-indent.ts';

/** A text editor in an element. */
export interface Editor {
  /** Shows a text; `path` determines its language. */
  show: (text: string, path: string) => void;
  /** Marks a line (counted from 1), or none. The mark moves with the text. */
  markLine: (line: number | undefined) => void;
  /** Moves the cursor and the focus to a line (counted from 1). */
  goTo: (line: number) => void;
  dispose: () => void;
}

interface EditorOptions {
  readonly label: string;
  readonly onChange: (text: string) => void;
  readonly onSave: () => void;
  readonly extensions?: Extension;
}

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--ansi-blue)' },
  { tag: [tags.string, tags.content], color: 'var(--ansi-green)' },
  { tag: [tags.comment], color: 'var(--ink-3)' },
  { tag: [tags.keyword, tags.atom, tags.labelName, tags.typeName], color: 'var(--ansi-magenta)' },
]);

const setFault = StateEffect.define<number | undefined>();
const fault = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { state, changes, effects }) => {
    const set = effects.find((effect) => effect.is(setFault));
    if (!set) return marks.map(changes);
    const line = set.value;
    if (line === undefined || line < 1 || line > state.doc.lines) return Decoration.none;
    return Decoration.set(Decoration.line({ class: 'cm-fault' }).range(state.doc.line(line).from));
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** CodeMirror in the colours of the page. Tab indents; Esc, then Tab leaves the editor. */
export function createEditor(parent: HTMLElement, { label, onChange, onSave, extensions = [] }: EditorOptions): Editor {
  const shared = [
    extensions,
    lineNumbers(),
    history(),
    drawSelection(),
    fault,
    highlightActiveLine(),
    indentUnit.of('  '),
    // After a long line, the next one scrolls back far enough to show its indentation.
    EditorView.cursorScrollMargin.of({ x: 120, y: 5 }),
    syntaxHighlighting(colours),
    EditorView.contentAttributes.of({ 'aria-label': label }),
    keymap.of([
      {
        key: 'Mod-s',
        preventDefault: true,
        run: () => {
          onSave();
          return true;
        },
      },
      ...defaultKeymap,
      ...historyKeymap,
      indentWithTab,
    ]),
    EditorView.domEventHandlers({
      paste: (event, view) => {
        const { main } = view.state.selection;
        const line = view.state.doc.lineAt(main.head);
        const before = line.text.slice(0, main.head - line.from);
        const blanks = main.empty ? replacedBlanks(before, event.clipboardData?.getData('text/plain') ?? '') : 0;
        if (blanks > 0) view.dispatch({ selection: { anchor: main.head - blanks, head: main.head } });
        return false;
      },
    }),
    EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && transactions.some((each) => each.annotation(Transaction.userEvent) !== undefined))
        onChange(state.doc.toString());
    }),
  ];
  const stateOf = (text: string, path: string): EditorState =>
    EditorState.create({ doc: text, extensions: [shared, /\.ya?ml$/.test(path) ? [indentBelowKeys, yaml()] : []] });
  const editor = new EditorView({ parent, state: stateOf('', '') });
  // Long lines scroll: let the keyboard reach the scrolled element.
  editor.scrollDOM.tabIndex = 0;
  let shown = '';
  return {
    show: (text, path) => {
      if (path === shown && text === editor.state.doc.toString()) return;
      shown = path;
      editor.setState(stateOf(text, path));
    },
    markLine: (line) => editor.dispatch({ effects: setFault.of(line) }),
    goTo: (line) => {
      const { doc } = editor.state;
      const anchor = doc.line(Math.min(line, doc.lines)).from;
      editor.dispatch({
        selection: { anchor },
        effects: EditorView.scrollIntoView(anchor, { y: 'nearest', yMargin: 80 }),
      });
      editor.focus();
    },
    dispose: () => editor.destroy(),
  };
}
