import type { JSX } from 'preact';
import type { Messages } from '../words/index.ts';
import { lazy } from '../controls/lazy.tsx';
import { useLab } from '../lab/context.tsx';
import { ShareButton } from './ShareButton.tsx';
import type { PublicCopy } from './ShareDialog.tsx';

const ShareDialog = lazy(() => import('./ShareDialog.tsx'));

/** The site's Share button, for the time bar's menu. A link carries the lab's `name`, if it has one. */
export function ShareLab(props: { t: Messages; name?: string | undefined; publicCopy?: PublicCopy }): JSX.Element {
  const { t, name, publicCopy } = props;
  const { dialog } = useLab().layout;
  const open = (): void => {
    dialog.value = <ShareDialog t={t} name={name} publicCopy={publicCopy} onClose={() => (dialog.value = undefined)} />;
  };
  return <ShareButton t={t} onClick={open} />;
}
