import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { personalLink } from '../../model/personal-link.ts';
import type { PeopleWords } from '../../words/index.ts';
import { useInvitation } from '../board/settings/Invitation.tsx';
import type { Membership } from '../state/membership.ts';
import { CopyLink } from './CopyLink.tsx';

/** A learner's personal link. Once they've had it, it's hidden until they ask, because others may see their screen. */
export function OwnLink({ w, member }: { w: PeopleWords; member: Membership }): JSX.Element {
  const { root } = useInvitation(member.code);
  const [isShown, setShown] = useState(member.isNew ?? false);
  return (
    <>
      <button type="button" class="btn" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
        {isShown ? w.hideLink : w.showLink}
      </button>
      {isShown && (
        <>
          <p>{w.linkIsSecret}</p>
          <CopyLink w={w} link={personalLink(root, document.documentElement.lang, member.token)} />
        </>
      )}
    </>
  );
}
