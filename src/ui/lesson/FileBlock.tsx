import type { JSX } from 'preact';
import { fill, type Messages } from '../words/index.ts';
import type { EditedFile } from '../../lessons/model/hints.ts';
import { Icon } from '../controls/icons.tsx';

/** A file as it is at the end of the step, with buttons to edit and to copy it; `command-buttons.ts` handles them. */
export function FileBlock({ host, path, content, t }: EditedFile & { t: Messages }): JSX.Element {
  return (
    <div class="cmd of-file">
      <div class="text-side">
        <span class="at">{fill(t.editorOf, { path, host })}</span>
        <pre tabIndex={0}>
          <code>{content}</code>
        </pre>
      </div>
      <div class="acts">
        <button type="button" data-edit={path} data-host={host}>
          {t.edit}
        </button>
        <button type="button" data-copy={content} aria-label={t.copy} title={t.copy}>
          <Icon name="copy" size={14} />
        </button>
      </div>
    </div>
  );
}
