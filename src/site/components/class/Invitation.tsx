import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { classPath, type ServerInfo } from '../../../classroom/protocol.ts';
import { siteRoot } from '../../state/class/membership.ts';
import type { ClassWords } from '../../words/sections.ts';
import { QrCode } from './QrCode.tsx';

const isOnlyHere = ({ hostname }: URL): boolean => /^(localhost|127\.|\[::1\]$)/.test(hostname);

/** The address at which learners join, as text and as a QR code. */
export function Invitation(props: { w: ClassWords; code: string; empty: boolean }): JSX.Element {
  const { w, code, empty } = props;
  const [root, setRoot] = useState(siteRoot());
  useEffect(() => {
    const here = siteRoot();
    if (!isOnlyHere(here)) return;
    // The teacher's page is open on the server's own machine, by a name that other devices do not know.
    void fetch(new URL(classPath, here))
      .then((response) => response.json() as Promise<ServerInfo>)
      .then(
        ({ address }) => address !== undefined && setRoot(new URL(`${address}/`)),
        () => undefined,
      );
  }, []);
  const link = new URL(`${document.documentElement.lang}/join/#${code}`, root).href;
  return (
    <div class="invite">
      {empty && <p>{w.nobody}</p>}
      {isOnlyHere(root) && <p class="warn">{w.onlyHere}</p>}
      <a class="mono" href={link}>
        {link}
      </a>
      <QrCode text={link} label={w.qr} />
    </div>
  );
}
