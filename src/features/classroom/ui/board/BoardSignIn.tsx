import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { isLmsKey } from '../../model/access.ts';
import { classWords, ltiWords, peopleWords, termWords } from '../../words/index.ts';
import { OwnComputer } from '../people/OwnComputer.tsx';
import { BoardLink } from './settings/BoardLink.tsx';
import type { TabProps } from './tab-props.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as peopleCss from '../people/people.module.css';

type Props = Pick<TabProps, 'locale' | 'board'>;

/** The link that leads back to this board. */
function WayBack({ locale, board }: Props): JSX.Element {
  const [w, cw] = [termWords[locale], classWords[locale]];
  if (isLmsKey(board.teacher.key)) return <p>{ltiWords[locale].board.access}</p>;
  return (
    <>
      <p>{w.teacherLinkHelp}</p>
      <BoardLink
        w={cw}
        teacher={board.teacher}
        label={board.isAssistant ? w.copyAssistantLink : cw.copyTeacherLink}
        copied={board.isAssistant ? w.assistantLinkCopied : cw.teacherLinkCopied}
      />
      {!board.isAssistant && <small class="mute">{w.pasteLink}</small>}
    </>
  );
}

/** What a teacher sees in place of a new class's board, until they've had the chance to save its link. */
export function SaveBoardLink({ locale, board }: Props): JSX.Element {
  const w = termWords[locale];
  return (
    <section class={`${peopleCss.myClass} ${peopleCss.saveBoardLink} ${formsCss.fields}`}>
      <h2>{w.saveLinkFirst}</h2>
      <WayBack {...{ locale, board }} />
      <OwnComputer
        w={peopleWords[locale]}
        isRemembered={board.signIn.value?.isRemembered}
        onChange={(isOwn) => board.remember(isOwn)}
      />
      <button type="button" class="btn primary" onClick={() => board.confirmLink()}>
        {w.openBoard}
      </button>
    </section>
  );
}

export function BoardSignOut({ locale, board }: Props): JSX.Element {
  const w = peopleWords[locale];
  const [state, setState] = useState<'asking' | 'failed'>();
  return (
    <>
      <button type="button" class="btn s quiet" aria-haspopup="dialog" onClick={() => setState('asking')}>
        {w.signOutLabel}
      </button>
      {state && (
        <Dialog locale={locale} title={w.signOutLabel} onClose={() => setState(undefined)}>
          <div class={formsCss.fields}>
            <WayBack {...{ locale, board }} />
            <button
              type="button"
              class="btn primary"
              onClick={() => (board.signOut() ? location.reload() : setState('failed'))}
            >
              {w.signOutNow}
            </button>
            {state === 'failed' && <p role="alert">{classWords[locale].noStorage}</p>}
          </div>
        </Dialog>
      )}
    </>
  );
}
