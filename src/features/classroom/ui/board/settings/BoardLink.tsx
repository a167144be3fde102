import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { teacherFragment } from '../../state/board-address.ts';
import type { Teacher } from '../../state/own-classes.ts';
import type { ClassWords } from '../../../words/index.ts';
import { copyText } from '../../../../../ui/controls/clipboard.ts';
import { useInvitation } from './Invitation.tsx';
import * as formsCss from '../../../../../ui/controls/forms.module.css';

interface Props {
  readonly w: ClassWords;
  readonly teacher: Teacher;
  readonly label: string;
  /** What to say once it's copied. */
  readonly copied: string;
}

/** Copies the board's address with a key. The key appears on screen only if the browser refuses to copy. */
export function BoardLink({ w, teacher, label, copied }: Props): JSX.Element {
  const { root } = useInvitation(teacher.code);
  const [isCopied, setCopied] = useState<boolean>();
  const link = new URL(`${document.documentElement.lang}/board/${teacherFragment(teacher)}`, root).href;
  return (
    <div class={`row ${formsCss.wrapping}`}>
      <button type="button" class="btn s" onClick={() => void copyText(link).then(setCopied)}>
        {label}
      </button>
      <span role="status">{isCopied !== undefined && (isCopied ? copied : w.teacherLinkNotCopied)}</span>
      {isCopied === false && (
        <input
          class="mono grow"
          readOnly
          aria-label={label}
          value={link}
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
    </div>
  );
}
