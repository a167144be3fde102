import type { JSX } from 'preact';
import { EncodingError } from '../../../text/text-file.ts';
import { textIn } from '../../../ui/controls/read-text-file.ts';
import * as sharingCss from '../../../ui/sharing/sharing.module.css';
import * as css from './workbench.module.css';

interface Props {
  label: string;
  /** Gets the text of a file with its name, and what is typed or pasted without one. */
  onText: (text: string, name?: string) => void;
  /** Called for a file that is no text. */
  onUnreadable: () => void;
}

function read(file: File | undefined, { onText, onUnreadable }: Props): void {
  if (!file) return;
  textIn(file).then(
    (text) => onText(text, file.name),
    (error: unknown) => {
      if (!(error instanceof EncodingError)) throw error;
      onUnreadable();
    },
  );
}

/** A field for the text of a file, which can also be dropped on it. */
export function FileField(props: Props & { text: string; rows: number }): JSX.Element {
  const { label, text, rows, onText } = props;
  return (
    <label>
      <span>{label}</span>
      <textarea
        class="mono"
        rows={rows}
        spellcheck={false}
        // A field with megabytes of text makes the page slow.
        value={text.length > 100_000 ? `${text.slice(0, 1_000)}…` : text}
        onInput={(event) => onText(event.currentTarget.value)}
        onDragOver={(event) => event.preventDefault()}
        onDrop={(event) => {
          const file = event.dataTransfer?.files[0];
          if (!file) return;
          event.preventDefault();
          read(file, props);
        }}
      />
    </label>
  );
}

/** A button that opens a file. */
export function OpenFile(props: Props): JSX.Element {
  return (
    <label class={`btn ${css.file} ${sharingCss.file} s`}>
      {props.label}
      <input
        type="file"
        class="vh"
        onChange={(event) => {
          const [file] = event.currentTarget.files ?? [];
          // Without this, choosing the same file again would have no effect.
          event.currentTarget.value = '';
          read(file, props);
        }}
      />
    </label>
  );
}
