import { useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { mostFiles } from './state/open-files.ts';
import { fill } from '../../../ui/words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useRehearsal } from './context.ts';
import * as css from './input-pane.module.css';
import * as rehearsalReportCss from './rehearsal-report.module.css';

/** Opens the browser's picker for a folder, or for files. */
export function OpenButton(props: {
  kind: 'folder' | 'files';
  class: string;
  label: string;
  title?: string;
}): JSX.Element {
  const { kind, label, ...button } = props;
  const { opening } = useRehearsal();
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" {...button} onClick={() => picker.current!.click()}>
        <Icon name={kind === 'folder' ? 'folder' : 'file'} size={14} />
        {label}
      </button>
      <input
        type="file"
        hidden
        {...(kind === 'folder' ? { webkitdirectory: true } : { multiple: true })}
        ref={picker}
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          // Otherwise, choosing the same files again would do nothing.
          currentTarget.value = '';
          if (files.length > 0) opening[kind](files);
        }}
      />
    </>
  );
}

/** That files are being read, or why they weren't opened. */
export function OpeningStatus({ class: style }: { class: string }): JSX.Element | null {
  const { opening, w } = useRehearsal();
  const status = opening.status.value;
  if (status === undefined || status === 'dragging') return null;
  if (status === 'reading') return <p class={style}>{w.files.reading}</p>;
  return (
    <p class={`${style} ${css.bad} ${rehearsalReportCss.bad}`}>
      <span class="grow">
        {fill(w.files[status.problem], { name: status.path, n: mostFiles.toLocaleString('en') })}
      </span>
      <button type="button" class="btn s" onClick={() => (opening.status.value = undefined)}>
        {w.files.dismiss}
      </button>
    </p>
  );
}
