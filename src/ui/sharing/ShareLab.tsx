import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../words/index.ts';
import { lazy } from '../controls/lazy.tsx';
import { ShareButton } from './ShareButton.tsx';

const ShareDialog = lazy(() => import('./ShareDialog.tsx'));

/** The site's Share button, with its dialog. A link carries the lab's `name`, if it has one. */
export function ShareLab({ t, name }: { t: Messages; name?: string | undefined }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ShareButton t={t} onClick={() => setOpen(true)} />
      {isOpen && <ShareDialog t={t} name={name} onClose={() => setOpen(false)} />}
    </>
  );
}
