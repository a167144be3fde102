import { isolateHistory } from '@codemirror/commands';
import { EditorView, placeholder } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { marksOf } from './state/findings.ts';
import type { Messages } from '../../../ui/words/index.ts';
import { createEditor, type Editor } from '../../../ui/lab/editor/codemirror.ts';
import { useRehearsal } from './context.ts';
import { reportMarks, setMarks, setSelected } from './editor-marks.ts';
import * as css from './stack-editor.module.css';

/** Changes the text in one step that Ctrl+Z undoes, and touches only the part that differs. */
function replaceText(view: EditorView, text: string): void {
  const old = view.state.doc.toString();
  if (old === text) return;
  const shorter = Math.min(old.length, text.length);
  let [from, kept] = [0, 0];
  while (from < shorter && old[from] === text[from]) from++;
  while (from + kept < shorter && old.at(-1 - kept) === text.at(-1 - kept)) kept++;
  view.dispatch({
    changes: { from, to: old.length - kept, insert: text.slice(from, text.length - kept) },
    annotations: isolateHistory.of('full'),
    effects: EditorView.scrollIntoView(from, { y: 'nearest', yMargin: 80 }),
  });
}

/** The editor of the new file, with the report's marks, or that of the running version. */
export default function StackEditor({ file }: { file: 'stack' | 'before'; t: Messages }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const place = useRef<HTMLDivElement>(null);
  const made = useRef<{ editor: Editor; view: EditorView }>();
  const text = session.draft.value[file];
  const report = file === 'stack' ? session.report.value : undefined;
  const isReported = report?.task.files[0]?.text === text;
  const isReplaced = session.undoable.value !== undefined;
  const [selected, revealed] = [session.selected.value, session.revealed.value];

  useLayoutEffect(() => {
    const editor = createEditor(place.current!, {
      label: w.tabs[file],
      onChange: (next) => session.edit({ [file]: next }),
      onSave: () => session.rehearse(),
      extensions: [reportMarks((index) => session.showFinding(index)), placeholder(w.placeholders[file])],
    });
    editor.show(session.draft.peek()[file], 'stack.yml');
    made.current = { editor, view: EditorView.findFromDOM(place.current!)! };
    return () => editor.dispose();
  }, [session, file, w]);
  useLayoutEffect(() => replaceText(made.current!.view, session.draft.peek()[file]), [session, file, text]);
  useLayoutEffect(() => {
    // After typing, the marks stay where they've moved to, because the report's line numbers no longer apply.
    if (report && !isReported && !isReplaced) return;
    const marks = report && isReported ? marksOf(report.rehearsal) : [];
    made.current!.view.dispatch({ effects: setMarks.of({ marks, titleOf: ({ finding }) => finding.what[locale] }) });
  }, [report, isReported, isReplaced, locale]);
  useEffect(() => {
    const { view } = made.current!;
    const current = file === 'stack' && !session.outdated.peek() ? session.report.peek() : undefined;
    const line = selected === undefined ? undefined : current?.rehearsal.findings[selected]?.place?.line;
    const from = line !== undefined && line <= view.state.doc.lines ? [view.state.doc.line(line).from] : [];
    const scroll = from.map((at) => EditorView.scrollIntoView(at, { y: 'nearest', yMargin: 40 }));
    view.dispatch({ effects: [setSelected.of(selected), ...scroll] });
  }, [session, file, selected]);
  useEffect(() => {
    if (file === 'stack' && revealed.line !== undefined) made.current!.editor.goTo(revealed.line);
  }, [file, revealed]);
  return <div class={css.stackEditor} ref={place} />;
}
