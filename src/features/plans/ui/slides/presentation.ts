import type { Agenda, AgendaItem } from '../../model/agenda.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';

/* The plan that the slides in this browser follow. The board, the slides and the teacher's window all share it. */

/** Its `since` is by this computer's clock. */
export interface Presentation extends Agenda {
  /** The live class that follows the same plan. */
  readonly code?: string;
}

/** A class that the slides take along. */
export interface LiveClass {
  readonly agenda: Agenda | undefined;
  /** Takes the class to an item. Never rejects. */
  readonly goTo: (items: readonly AgendaItem[], at: number) => Promise<void>;
}

/** Resolves to undefined unless this browser teaches the class and can reach it. */
export type FindLiveClass = (code: string) => Promise<LiveClass | undefined>;

const place = 'swarmbox:presentation';

export const presentation = (): Presentation | undefined => localStore.readJson(acrossProfiles(place));

/** Without storage, slides follow the order of the course. */
export const present = (shown: Presentation): void => void localStore.writeJson(acrossProfiles(place), shown);

/** Calls back when another window changes the presentation. Returns a function that stops it. */
export function whenPresented(then: (shown: Presentation) => void): () => void {
  const listener = ({ key }: StorageEvent): void => {
    const shown = key === acrossProfiles(place) && presentation();
    if (shown) then(shown);
  };
  addEventListener('storage', listener);
  return () => removeEventListener('storage', listener);
}

/** The address of an item's slides. Items without a lesson, and the end of the class, share one page. */
export function slidesOf(item: AgendaItem | undefined): string {
  if (item?.folder === undefined) return pageAddress('teach/slides/');
  return pageAddress(`${item.folder}/?slides=plan${item.steps?.[0] ? `#${item.steps[0]}` : ''}`);
}

/** Opens the slides of the current item, unless this page shows them. Returns whether it leaves the page. */
export function openSlides({ items, at }: Agenda): boolean {
  const address = new URL(slidesOf(items[at]));
  if (address.pathname === location.pathname) return false;
  location.href = address.href;
  return true;
}

/** Goes to the next or the previous item, and takes a live class along. Resolves to where the slides are now. */
export async function turnPresentation(
  shown: Presentation,
  by: 1 | -1,
  findClass: FindLiveClass,
): Promise<Presentation> {
  const live = shown.code === undefined ? undefined : await findClass(shown.code);
  // Another teacher may have changed the plan.
  const { items, at: before } = live?.agenda ?? shown;
  const at = before + by;
  if (at < 0 || at > items.length) return shown;
  await live?.goTo(items, at);
  const turned = { ...shown, items, at, since: Date.now() };
  present(turned);
  return turned;
}
