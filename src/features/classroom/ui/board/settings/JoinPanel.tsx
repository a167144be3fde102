import type { JSX } from 'preact';
import { QrCode } from '../../../../../ui/controls/QrCode.tsx';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import { agendaWords } from '../../../../plans/words/index.ts';
import { classWords } from '../../../words/index.ts';
import { useInvitation } from './Invitation.tsx';
import * as css from '../../class.module.css';
import * as projectorCss from '../../../../plans/ui/slides/projector.module.css';
import * as topCss from '../../../../../ui/layout/top.module.css';

/** Shows the room how to join a class. */
export function JoinPanel(props: { locale: Locale; code: string; joined?: number; isLocked?: boolean }): JSX.Element {
  const { locale, code, joined, isLocked = false } = props;
  const [w, c] = [agendaWords[locale], classWords[locale]];
  const { link, address, isOnlyHere } = useInvitation(code);
  return (
    <div class={projectorCss.join}>
      <p class={projectorCss.siteName}>{document.querySelector(`a.${topCss.brand}`)?.textContent}</p>
      {isLocked ? (
        <p class={projectorCss.locked}>{c.refused['door closed']}</p>
      ) : (
        <>
          <QrCode text={link} label={c.qr} />
          <dl>
            <dt>{w.joinAt}</dt>
            <dd>{address}</dd>
            <dt>{c.code}</dt>
            <dd class={`${css.code} ${projectorCss.code} mono`} style={{ '--letters': code.length }}>
              {code}
            </dd>
          </dl>
          {isOnlyHere && <p class={projectorCss.warn}>{c.onlyHere}</p>}
        </>
      )}
      {joined !== undefined && <p class={`${projectorCss.joined} num`}>{fill(w.joined, { n: joined })}</p>}
    </div>
  );
}
