import { effect } from '@preact/signals';
import { inCourse } from '../storage/course-storage.ts';
import { tabStore } from '../storage/safe-store.ts';
import { keyOf, type Edits, type HostFile } from './editor/editor.ts';
import type { LabPage } from './lab-page.ts';
import type { LabHalf, PhoneView, UpperView } from './layout.ts';

/** What a page that reloads itself leaves for the next one, which may belong to a later release. */
interface Handover {
  readonly edits: readonly Edits[];
  readonly opened: HostFile | undefined;
  readonly upperView: UpperView;
  /** Earlier releases had a view for each half of the lab. */
  readonly phoneView: PhoneView | LabHalf;
}

const keyFor = ({ lab }: LabPage): string => inCourse(`swarmbox:handover ${lab.autosave.name}`);

/** Returns false if the tab's storage is blocked or full. */
function handOver(page: LabPage): boolean {
  const { editor, layout } = page;
  const file = editor.opened.value;
  return tabStore.writeJson(keyFor(page), {
    edits: [...editor.unsaved.value.values()],
    opened: file && { host: file.host, path: file.path },
    upperView: layout.upperView.value,
    phoneView: layout.phoneView.value,
  } satisfies Handover);
}

function takeOver(page: LabPage): void {
  const { editor, layout } = page;
  const left = tabStore.readJson(keyFor(page), (stored: Handover) => ({
    ...stored,
    unsaved: new Map(stored.edits.map((edits) => [keyOf(edits), edits])),
  }));
  if (!left) return;
  tabStore.writeJson(keyFor(page), undefined);
  editor.unsaved.value = left.unsaved;
  if (left.opened) editor.open(left.opened.host, left.opened.path);
  layout.upperView.value = left.upperView;
  layout.showView(left.phoneView);
}

/** Asks before the learner leaves unsaved edits behind. A page that reloads itself keeps them instead, with its open pane. */
export function guardUnsavedEdits(page: LabPage, until: AddEventListenerOptions): void {
  let isHandedOver = false;
  const askBeforeLeaving = (event: Event): void => {
    if (!isHandedOver) event.preventDefault();
    // Another part of the page may still cancel the reload.
    isHandedOver = false;
  };
  effect(() => {
    if (page.editor.unsaved.value.size > 0) addEventListener('beforeunload', askBeforeLeaving, until);
    else removeEventListener('beforeunload', askBeforeLeaving);
  });
  if (page.store.isTemporary) return;
  takeOver(page);
  const onReload = (): void => {
    isHandedOver = handOver(page);
    // The learner can type until the next page arrives.
    addEventListener('pagehide', () => handOver(page), { ...until, once: true });
  };
  addEventListener('swarmbox:reload', onReload, until);
}
