import type { JSX } from 'preact';
import { fill, type Messages } from '../../../../ui/words/index.ts';
import { useLab } from '../../../../ui/lab/context.tsx';
import { typeOn } from '../../../../ui/lab/terminal/enter.ts';
import * as css from './dock-lab.module.css';

/** An editor for the file that `vi` or `nano` has opened. The dock has no room for a lesson's panes. */
export function FileEditor({ t }: { t: Messages }): JSX.Element | null {
  const { editor, layout } = useLab();
  const { upperView } = layout;
  const file = editor.opened.value;
  if (upperView.value !== 'editor' || !file) return null;
  const { edits } = editor;
  const close = (): void => {
    upperView.value = 'map';
    typeOn();
  };
  return (
    <section class={css.file} aria-label={t.editor}>
      <div class="row">
        <b class="mono clip grow">
          {file.host}:{file.path}
        </b>
        {editor.wasRefused.value && <span>{t.savedElsewhere}</span>}
        <button type="button" class="btn s primary" aria-disabled={!edits} onClick={() => void editor.save()}>
          {t.save}
        </button>
        <button type="button" class="btn s" onClick={close}>
          {t.close}
        </button>
      </div>
      <textarea
        class="mono"
        aria-label={fill(t.editorOf, { path: file.path, host: file.host })}
        spellcheck={false}
        value={edits?.text ?? file.content ?? ''}
        onInput={({ currentTarget }) => editor.edit(currentTarget.value)}
      />
    </section>
  );
}
