import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { lazy } from '../../controls/lazy.tsx';

const ShortcutList = lazy(() => import('./ShortcutList.tsx'));

/** Loads and shows the list of keyboard shortcuts when it is opened. */
export function Shortcuts({ t }: { t: Messages }): JSX.Element | null {
  return useLab().layout.showShortcuts.value ? <ShortcutList t={t} /> : null;
}
