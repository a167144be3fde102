import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { useLab } from '../context.tsx';
import { createEditor, type Editor } from './codemirror.ts';
import type { TextEditorProps } from './text-editor.ts';
import * as browserCss from '../browser/browser.module.css';

/** The editor for phones and tablets. */
export default function LightEditor({ file, label, fault }: TextEditorProps): JSX.Element {
  const files = useLab().editor;
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor>();
  const hasEdits = files.edits !== undefined;
  useEffect(() => {
    const made = createEditor(place.current!, {
      label,
      onChange: (text) => files.edit(text),
      onSave: () => void files.save(),
    });
    editor.current = made;
    return () => made.dispose();
  }, [label, files]);
  useEffect(() => {
    editor.current?.show(files.edits?.text ?? file.content ?? '', file.path);
    editor.current?.markLine(fault?.line);
  }, [files, file, hasEdits, label, fault?.line, fault?.message]);
  return <div class={browserCss.text} ref={place} />;
}
