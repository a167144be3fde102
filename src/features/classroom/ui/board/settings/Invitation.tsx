import type { JSX } from 'preact';
import { useServerInfo } from '../../state/server-info.ts';
import { siteRoot } from '../../../../../ui/layout/site-root.ts';
import type { ClassWords } from '../../../words/index.ts';
import { QrCode } from '../../../../../ui/controls/QrCode.tsx';
import * as css from '../../class.module.css';
import * as projectorCss from '../../../../plans/ui/slides/projector.module.css';

const isOnlyHere = ({ hostname }: URL): boolean => /^(localhost|127\.|\[::1\]$)/.test(hostname);

/** Where learners join: a link with the code in it, and a short address to type. */
export function useInvitation(code: string): { root: URL; link: string; address: string; isOnlyHere: boolean } {
  const address = useServerInfo()?.address;
  // The teacher's page may be open on the server's own machine, by a name that other devices don't know.
  const root = address !== undefined && isOnlyHere(siteRoot()) ? new URL(`${address}/`) : siteRoot();
  const link = new URL(`${document.documentElement.lang}/join/#${code}`, root).href;
  return { root, link, address: `${root.host}${root.pathname}join`, isOnlyHere: isOnlyHere(root) };
}

/** The address at which learners join. It comes with a QR code. */
export function Invitation({ w, code, empty }: { w: ClassWords; code: string; empty: boolean }): JSX.Element {
  const { link, isOnlyHere: isLocal } = useInvitation(code);
  return (
    <div class={css.invite}>
      <p>
        {empty ? w.nobody : w.joinAt}{' '}
        <a class="mono" href={link}>
          {link}
        </a>
      </p>
      {isLocal && <p class={projectorCss.warn}>{w.onlyHere}</p>}
      <QrCode text={link} label={w.qr} />
    </div>
  );
}
