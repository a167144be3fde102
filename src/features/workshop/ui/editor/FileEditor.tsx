import { EditorView } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { createEditor, type Editor } from '../../../../ui/lab/editor/codemirror.ts';
import { withFile } from './draft.ts';
import { mdxLanguage } from './mdx-language.ts';
import type { Session } from './session.ts';
import * as browserCss from '../../../../ui/lab/browser/browser.module.css';
import * as css from '../workshop.module.css';

interface Props {
  readonly session: Session;
  readonly name: string;
  readonly text: string;
  readonly isShown: boolean;
  /** The line of the file's first mistake. */
  readonly faultyLine: number | undefined;
  /** Each new object moves the focus to its line. */
  readonly jump: { readonly line: number } | undefined;
}

/** The editor of one text file. It stays mounted while another file is shown, to keep its cursor and undo history. */
export function FileEditor({ session, name, text, isShown, faultyLine, jump }: Props): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor>();
  useLayoutEffect(() => {
    const made = createEditor(place.current!, {
      label: name,
      onChange: (next) => session.edit(withFile(session.draft.value, name, next)),
      onSave: () => session.read(),
      extensions: [
        EditorView.contentAttributes.of({ 'aria-describedby': 'lesson-keys' }),
        /\.mdx?$/.test(name) ? [mdxLanguage, EditorView.lineWrapping] : [],
      ],
    });
    editor.current = made;
    return () => made.dispose();
  }, [session, name]);
  // A later effect could run after the next keystroke, and undo it.
  useLayoutEffect(() => editor.current!.show(text, name), [session, text, name]);
  useEffect(() => editor.current!.markLine(faultyLine), [faultyLine]);
  useEffect(() => jump && editor.current!.goTo(jump.line), [jump]);
  return <div class={`${css.text} ${browserCss.text}`} ref={place} hidden={!isShown} />;
}
