/** Milliseconds that the page has to save the learner's work. */
const patience = 2000;

/** The `detail` of the event `swarmbox:save`, which `window` gets before the page is reloaded for a new release or another person. */
export interface SaveDetail {
  /** Delays the reload until the promise has settled. It must be called while the event is being dispatched. */
  readonly waitUntil: (saved: Promise<unknown>) => void;
}

/** Resolves once the learner's work is saved, or after a short wait if that takes too long. */
export async function savePage(): Promise<void> {
  const saving: Promise<unknown>[] = [];
  const detail: SaveDetail = { waitUntil: (saved) => void saving.push(saved) };
  dispatchEvent(new CustomEvent('swarmbox:save', { detail }));
  await Promise.race([Promise.allSettled(saving), new Promise((resolve) => setTimeout(resolve, patience))]);
}

/** Reloads the page after `savePage`. The event `swarmbox:reload` lets it hand its unsaved edits to the next page. */
export function reloadSaved(): void {
  dispatchEvent(new Event('swarmbox:reload'));
  location.reload();
}

/** Reloads the page once the learner's work is saved. */
export async function saveAndReload(): Promise<void> {
  await savePage();
  reloadSaved();
}

/** The HTML that a reload would get; undefined if it would fail. */
export const fetchPage = (): Promise<string | undefined> =>
  fetch(location.href, { cache: 'no-store' })
    .then((answer) => (answer.ok ? answer.text() : undefined))
    .catch(() => undefined);

/** Like `saveAndReload`, but the page stays as it is if the server cannot be reached. */
export async function reloadIfReachable(): Promise<void> {
  if ((await fetchPage()) !== undefined) await saveAndReload();
}

/** Makes `savePage` wait for something more. Returns a function that stops it. */
export function whenSaving(save: () => Promise<unknown>): () => void {
  const listener = (event: Event): void => (event as CustomEvent<SaveDetail>).detail.waitUntil(save());
  addEventListener('swarmbox:save', listener);
  return () => removeEventListener('swarmbox:save', listener);
}
