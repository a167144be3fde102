import Monaco from '@monaco-editor/react';
import { useCallback, useEffect, useMemo, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { useLab } from '../context.tsx';
import { markFaults, startComposeLanguage } from './compose-language.ts';
import { languageOf, monaco, pageTheme } from './monaco.ts';
import { replacedBlanks } from './pasted-indent.ts';
import type { TextEditorProps } from './text-editor.ts';
import * as lazyCss from '../../controls/lazy.module.css';

const options = (label: string): monaco.editor.IStandaloneEditorConstructionOptions => ({
  ariaLabel: label,
  // Use a plain text field in every browser, which input methods and the page's own keys support.
  editContext: false,
  fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--font-mono'),
  fontSize: 13,
  fontLigatures: false,
  tabSize: 2,
  detectIndentation: false,
  minimap: { enabled: false },
  lineNumbersMinChars: 3,
  overviewRulerLanes: 0,
  scrollBeyondLastLine: false,
  // The pane is low: let lists and help extend beyond it.
  fixedOverflowWidgets: true,
  // Proposals from the text's own words would hide the keys of the format, and need a worker.
  wordBasedSuggestions: 'off',
  quickSuggestions: { other: true, strings: true, comments: false },
  smoothScrolling: false,
});

/** The editor for desktops. */
export default function CodeEditor({ file, label, t, onCheck }: TextEditorProps): JSX.Element {
  const { editor: files, locale } = useLab();
  useEffect(() => startComposeLanguage(locale), [locale]);
  const editor = useRef<monaco.editor.IStandaloneCodeEditor>();
  const stop = useRef<() => void>();
  const hasEdits = files.edits !== undefined;

  /** The text of the open file; undefined while the editor still has another one. */
  const openText = useCallback((): monaco.editor.ITextModel | undefined => {
    const model = editor.current?.getModel();
    return model && files.opened.value && model.uri.toString() === uriOf(files.opened.value) ? model : undefined;
  }, [files]);
  /**
   * Shows the host's version of the file, unless it has unsaved edits. Reads the present state, since a render may be
   * older than the last key.
   */
  const showText = (): void => {
    const model = openText();
    const text = files.edits?.text ?? files.opened.value?.content ?? '';
    // Monaco gives all lines the same line ending, so compare without them.
    if (model && unified(model.getValue()) !== unified(text))
      model.pushEditOperations([], [{ range: model.getFullModelRange(), text }], () => null);
  };
  useEffect(showText, [files, openText, file, hasEdits]);
  useEffect(() => () => stop.current?.(), []);

  return (
    <Monaco
      path={uriOf(file)}
      defaultValue={files.edits?.text ?? file.content ?? ''}
      language={languageOf(file.path)}
      theme={pageTheme}
      options={useMemo(() => options(label), [label])}
      loading={<p class={lazyCss.none}>{t.loading}</p>}
      keepCurrentModel
      onChange={(text = '') => openText() && files.edit(text)}
      onMount={(made: monaco.editor.IStandaloneCodeEditor) => {
        editor.current = made;
        made.addCommand(monaco.KeyMod.CtrlCmd | monaco.KeyCode.KeyS, () => void files.save());
        letTabLeave(made);
        alignPasted(made);
        stop.current = markFaults(made, locale, onCheck);
        made.onDidChangeModel(showText);
        showText();
      }}
    />
  );
}

const unified = (text: string): string => text.replaceAll('\r\n', '\n');

const uriOf = (file: { host: string; path: string }): string =>
  monaco.Uri.from({ scheme: 'host', authority: file.host, path: file.path }).toString();

/** Lets a pasted block keep its own indentation. */
function alignPasted(editor: monaco.editor.IStandaloneCodeEditor): void {
  // Before Monaco's own listener: it puts the text in place of the selection.
  const select = (event: ClipboardEvent): void => {
    const at = editor.getSelection();
    if (!at?.isEmpty()) return;
    const before =
      editor
        .getModel()
        ?.getLineContent(at.endLineNumber)
        .slice(0, at.endColumn - 1) ?? '';
    const blanks = replacedBlanks(before, event.clipboardData?.getData('text/plain') ?? '');
    if (blanks > 0) editor.setSelection(at.setStartPosition(at.endLineNumber, at.endColumn - blanks));
  };
  editor.getContainerDomNode().addEventListener('paste', select, { capture: true });
}

/** Lets Esc and then Tab leave the editor, as in the terminals. Monaco's own Ctrl+M would change Tab permanently. */
function letTabLeave(editor: monaco.editor.IStandaloneCodeEditor): void {
  const busy = ['suggestWidgetVisible', 'findWidgetVisible', 'editorHoverVisible', 'editorHasMultipleSelections'];
  editor.addCommand(
    monaco.KeyCode.Escape,
    () => editor.updateOptions({ tabFocusMode: true }),
    busy.map((each) => `!${each}`).join(' && '),
  );
  const stay = (): void => editor.updateOptions({ tabFocusMode: false });
  editor.onKeyDown(({ keyCode }) => {
    if (![monaco.KeyCode.Tab, monaco.KeyCode.Shift, monaco.KeyCode.Escape].includes(keyCode)) stay();
  });
  editor.onDidBlurEditorText(stay);
}
