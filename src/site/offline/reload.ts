/** Milliseconds that the page has to save the learner's work. */
const patience = 2000;

/** The `detail` of the event `swarmbox:save`, which `window` gets before the page is reloaded for a new release. */
export interface SaveDetail {
  /** Delays the reload until the promise has settled. It must be called while the event is being dispatched. */
  readonly waitUntil: (saved: Promise<unknown>) => void;
}

/** Reloads the page once the learner's work is saved. */
export async function saveAndReload(): Promise<void> {
  const saving: Promise<unknown>[] = [];
  const detail: SaveDetail = { waitUntil: (saved) => void saving.push(saved) };
  dispatchEvent(new CustomEvent('swarmbox:save', { detail }));
  await Promise.race([Promise.allSettled(saving), new Promise((resolve) => setTimeout(resolve, patience))]);
  location.reload();
}
