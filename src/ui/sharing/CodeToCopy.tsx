import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { copyText } from '../controls/clipboard.ts';

/** Lines to copy into a page, with a button that copies them. */
export function CodeToCopy({
  label,
  code,
  t,
}: {
  label: string;
  code: string;
  t: Record<'copy' | 'copied', string>;
}): JSX.Element {
  const [copied, setCopied] = useState('');
  return (
    <div class="row">
      <label class="grow">
        <span>{label}</span>
        <textarea class="mono" readOnly rows={4} value={code} onFocus={(event) => event.currentTarget.select()} />
      </label>
      <button
        type="button"
        class="btn"
        aria-label={`${t.copy}: ${label}`}
        onClick={() => void copyText(code).then((done) => setCopied(done ? code : ''))}
      >
        {copied === code ? t.copied : t.copy}
      </button>
    </div>
  );
}
