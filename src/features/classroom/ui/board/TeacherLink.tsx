import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { teacherFragment } from '../state/board-address.ts';
import type { Teacher } from '../state/own-classes.ts';
import type { ClassWords } from '../../words/index.ts';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import { useInvitation } from './Invitation.tsx';

/** Copies the board's address with the class's key. The key appears on screen only if the browser refuses to copy. */
export function TeacherLink({ w, teacher }: { w: ClassWords; teacher: Teacher }): JSX.Element {
  const { root } = useInvitation(teacher.code);
  const [isCopied, setCopied] = useState<boolean>();
  const link = new URL(`${document.documentElement.lang}/board/${teacherFragment(teacher)}`, root).href;
  return (
    <div class="row wrapping">
      <button type="button" class="btn s" onClick={() => void copyText(link).then(setCopied)}>
        {w.copyTeacherLink}
      </button>
      <span role="status">{isCopied !== undefined && (isCopied ? w.teacherLinkCopied : w.teacherLinkNotCopied)}</span>
      {isCopied === false && (
        <input
          class="mono grow"
          readOnly
          aria-label={w.copyTeacherLink}
          value={link}
          onFocus={(event) => event.currentTarget.select()}
        />
      )}
    </div>
  );
}
