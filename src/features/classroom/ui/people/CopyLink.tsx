import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import { QrCode } from '../../../../ui/controls/QrCode.tsx';
import type { PeopleWords } from '../../words/index.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly w: PeopleWords;
  readonly link: string;
  /** Keeps what follows in sight. */
  readonly foldsCode?: boolean;
}

/** A personal link as text and as a QR code, with a button that copies it. */
export function CopyLink({ w, link, foldsCode }: Props): JSX.Element {
  const [isCopied, setCopied] = useState<boolean>();
  const code = <QrCode text={link} label={w.qr} />;
  return (
    <div class={formsCss.fields}>
      <input
        class="mono"
        readOnly
        aria-label={w.personalLink}
        value={link}
        onFocus={(event) => event.currentTarget.select()}
      />
      <div class={`row ${formsCss.wrapping}`}>
        <button type="button" class="btn" onClick={() => void copyText(link).then(setCopied)}>
          {w.copyLink}
        </button>
        <span role="status">{isCopied !== undefined && (isCopied ? w.copied : w.notCopied)}</span>
      </div>
      {foldsCode ? (
        <details>
          <summary>{w.qr}</summary>
          {code}
        </details>
      ) : (
        code
      )}
    </div>
  );
}
