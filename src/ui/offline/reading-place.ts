import { tabStore } from '../storage/safe-store.ts';

/** Where the reader was when the page reloaded itself. Later releases must be able to read it. */
interface ReadingPlace {
  readonly path: string;
  readonly release: string;
  /** A lesson's text scrolls in a column of its own, which browsers don't restore. */
  readonly scrollTop: number;
  /** The open dialog of the top bar, with the text in its field. */
  readonly dialog: { readonly id: string; readonly part: string | undefined; readonly text: string } | undefined;
}

const key = 'swarmbox:reading-place';

const stored = (): ReadingPlace | undefined =>
  tabStore.readJson(key, (place: ReadingPlace) => (place.path === location.pathname ? place : undefined));

/** Whether a dialog is about to open again, so that what the reader types is meant for it. */
export const isDialogDue = (): boolean =>
  stored()?.dialog !== undefined || document.querySelector('[data-opens][aria-busy]') !== null;

export function notePlace(release: string): void {
  const open = document.querySelector<HTMLElement>('dialog[open]') ?? undefined;
  tabStore.writeJson(key, {
    path: location.pathname,
    release,
    scrollTop: document.getElementById('text')?.scrollTop ?? 0,
    dialog: open && { id: open.id, part: open.dataset['part'], text: open.querySelector('input')?.value ?? '' },
  } satisfies ReadingPlace);
}

/** Returns the release that the page had before its reload; undefined if it hasn't reloaded itself. */
export function returnToPlace(): string | undefined {
  const place = stored();
  tabStore.writeJson(key, undefined);
  const column = document.getElementById('text');
  if (column && place?.scrollTop) scrollOnceLongEnough(column, place.scrollTop);
  if (place?.dialog) reopen(place.dialog);
  return place?.release;
}

/** A solved step gets its explanation only after the lab has been replayed. The reader's own input takes precedence. */
function scrollOnceLongEnough(column: HTMLElement, top: number): void {
  const growth = new ResizeObserver(() => column.scrollTo({ top, behavior: 'instant' }));
  for (const part of column.children) growth.observe(part);
  for (const type of ['pointerdown', 'wheel', 'keydown', 'popstate'])
    addEventListener(type, () => growth.disconnect(), { once: true, capture: true, passive: true });
}

function reopen({ id, part, text }: NonNullable<ReadingPlace['dialog']>): void {
  const opener = [...document.querySelectorAll<HTMLElement>('[data-opens]')].find(
    ({ dataset }) => dataset['opens'] === id && dataset['part'] === part,
  );
  const field = opener && document.getElementById(id)?.querySelector<HTMLInputElement>('input[type="search"]');
  if (field) field.value = text;
  opener?.click();
}
