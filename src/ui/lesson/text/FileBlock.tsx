import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { EditedFile } from '../../../lessons/model/hints.ts';
import { Icon } from '../../controls/icons.tsx';
import { CodeLines } from './CodeLines.tsx';
import * as css from './command-block.module.css';

interface Props extends EditedFile {
  /** The command that writes it. Without one, it opens in the editor, as unsaved changes. */
  savedBy?: string;
  t: Messages;
}

/** A file, with buttons to save or edit it and to copy it; `command-buttons.ts` handles them. */
export function FileBlock({ host, path, content, savedBy, t }: Props): JSX.Element {
  return (
    <div class={`${css.cmd} ${css.ofFile}`} data-terminal-theme="command">
      <div class={css.textSide}>
        <span class={css.at}>{fill(t.editorOf, { path, host })}</span>
        <pre>
          <code>
            <CodeLines text={content} />
          </code>
        </pre>
      </div>
      <div class={`${css.acts} needs-js`}>
        {savedBy === undefined ? (
          <button type="button" data-edit={path} data-proposed={content} data-host={host}>
            {t.edit}
          </button>
        ) : (
          <button type="button" data-run={savedBy} data-host={host} title={fill(t.saveNamed, { path })}>
            {t.save}
          </button>
        )}
        <button type="button" data-copy={content} aria-label={t.copy} title={t.copy}>
          <Icon name="copy" size={14} />
        </button>
      </div>
    </div>
  );
}
