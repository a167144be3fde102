import type { LabController } from '../../../client/controller.ts';
import { isPlain } from '../../../lab/script/guards.ts';
import { tabChannel } from '../../../ui/storage/browser-store.ts';
import { namedLabKey } from '../model/named-labs.ts';
import { addressOf } from './address.ts';

/* A tab that has a lab open would save it under its old name again, so it has to hear of a rename or a deletion. */

/** @param to undefined if the lab was deleted */
export function tellOtherTabs(from: string, to: string | undefined): void {
  const tabs = tabChannel();
  tabs.postMessage({ from: namedLabKey(from), to });
  tabs.close();
}

/** Returns a function that stops it. */
export function followOtherTabs(lab: LabController, onRename: (name: string) => void): () => void {
  const tabs = tabChannel();
  tabs.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    // A tab that renames its own lab has closed it.
    if (!isPlain(data) || data['from'] !== lab.autosave.name || lab.phase.is === 'closed') return;
    const { to } = data;
    if (typeof to !== 'string') {
      lab.autosave.giveWay();
      return location.replace(location.pathname);
    }
    lab.autosave.rename(namedLabKey(to));
    history.replaceState(history.state, '', addressOf(to));
    onRename(to);
  });
  return () => tabs.close();
}
