import { placeholder } from '@codemirror/view';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { OpenError, textAt } from './state/open-files.ts';
import { fill, type Messages } from '../../../ui/words/index.ts';
import { createEditor, type Editor } from '../../../ui/lab/editor/codemirror.ts';
import { useRehearsal } from './context.ts';
import * as css from './stack-editor.module.css';

/** The editor of a file other than the stack file. An edit of a folder's file changes only the page's copy. */
export default function FileEditor({ path }: { path: string; t: Messages }): JSX.Element {
  const { session, w } = useRehearsal();
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor>();
  const typed = useRef<string>();
  const [error, setError] = useState<OpenError>();
  const { texts, folder } = session.draft.value;
  const source = texts[path] ?? folder?.opened?.[path];

  useLayoutEffect(() => {
    const made = createEditor(place.current!, {
      label: path,
      onChange: (text) => session.edit({ texts: { ...session.draft.value.texts, [path]: (typed.current = text) } }),
      onSave: () => session.rehearse(),
      extensions: placeholder(fill(w.files.paste, { name: path })),
    });
    editor.current = made;
    made.show(session.draft.peek().texts[path] ?? '', path);
    typed.current = session.draft.peek().texts[path];
    return () => made.dispose();
  }, [session, path, w]);
  useEffect(() => {
    const draft = session.draft.peek();
    if (typed.current !== undefined && draft.texts[path] === typed.current) return undefined;
    let isLatest = true;
    textAt(draft, path).then(
      (text) => {
        if (!isLatest) return;
        editor.current!.show(text, path);
        typed.current = undefined;
        setError(undefined);
      },
      (cause: unknown) => isLatest && cause instanceof OpenError && setError(cause),
    );
    return () => (isLatest = false);
  }, [session, path, source]);
  return (
    <>
      {error && <p>{fill(w.files[error.problem], { name: path, n: '' })}</p>}
      <div class={css.stackEditor} hidden={error !== undefined} ref={place} />
    </>
  );
}
