import { actionsToReach } from '../../../classroom/model/agenda-actions.ts';
import type { BoardNews } from '../../../classroom/model/protocol.ts';
import type { Agenda, AgendaItem } from '../../model/agenda.ts';
import { connectToClass } from '../../../classroom/model/server-connection.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import { ownClasses } from '../../../classroom/ui/state/own-classes.ts';

/* The plan that the slides in this browser follow. The board, the slides and the teacher's window all share it. */

/** Its `since` is by this computer's clock. */
export interface Presentation extends Agenda {
  /** The live class that follows the same plan. */
  readonly code?: string;
}

const place = 'swarmbox:presentation';

export function presentation(): Presentation | undefined {
  try {
    return (JSON.parse(localStorage.getItem(acrossProfiles(place)) ?? 'null') as Presentation | null) ?? undefined;
  } catch {
    return undefined;
  }
}

export function present(shown: Presentation): void {
  try {
    localStorage.setItem(acrossProfiles(place), JSON.stringify(shown));
  } catch {
    // Without storage, slides follow the order of the course.
  }
}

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
export async function turnPresentation(shown: Presentation, by: 1 | -1): Promise<Presentation> {
  const teacher = ownClasses().find(({ code }) => code === shown.code);
  const { post } = connectToClass(siteRoot());
  // Another teacher may have changed the plan. The slides go on even if the server can't be reached.
  const news = teacher && (await post<BoardNews>('board', teacher).catch(() => undefined));
  const { items, at: before } = news?.lasting.find((action) => action.type === 'agenda') ?? shown;
  const at = before + by;
  if (at < 0 || at > items.length) return shown;
  if (news)
    for (const deed of actionsToReach(items, at)) await post('act', { ...teacher, deed }).catch(() => undefined);
  const turned = { ...shown, items, at, since: Date.now() };
  present(turned);
  return turned;
}
