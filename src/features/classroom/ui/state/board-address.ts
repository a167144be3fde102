import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { stopAsking } from '../../../../ui/storage/visit.ts';
import { ownClass, type Teacher } from './own-classes.ts';
import { tabStore } from '../../../../ui/storage/safe-store.ts';

/*
 * The fragment of a live board's address is `#CODE`, `#CODE/TAB` or `#CODE/projector`. A teacher's link has `#CODE.KEY`,
 * but any board may end up on a projector, so the key leaves the address as soon as the link is opened.
 */

export interface BoardAddress {
  readonly code: string;
  /** Undefined if this browser doesn't have the class's key. */
  readonly key: string | undefined;
  readonly isProjected: boolean;
  /** Undefined for the first tab. */
  readonly tab?: string | undefined;
}

/** The fragment of the link that makes whoever opens it a teacher of the class. */
export const teacherFragment = ({ code, key }: Teacher): string => `#${code}.${key}`;

/** Finds the code and key in a teacher's or an assistant's link that was pasted. */
export function readBoardLink(text: string): Teacher | undefined {
  const [, code, key] = /#([a-z]+-[a-z]+-\d+)\.([\w-]+)/.exec(text.replaceAll(/\s/g, '')) ?? [];
  return code && key ? { code, key } : undefined;
}

/** The tab remembers that it's projected, because Back may lead to an earlier address of the same board. */
const projectedKey = (code: string): string => acrossProfiles(`swarmbox:projector:${code}`);

/** Undefined if the address names no class. */
export function readBoardAddress(): BoardAddress | undefined {
  const [, code, linked, view] = /^#([a-z]+-[a-z]+-\d+)(?:\.([\w-]*))?(?:\/([a-z]+))?/.exec(location.hash) ?? [];
  if (code === undefined) return undefined;
  // A link may be cut short, so it signs nobody in until the server has accepted it.
  const key = linked || ownClass(code)?.key;
  const isProjected = view === 'projector' || tabStore.readText(projectedKey(code)) !== undefined;
  return { code, key, isProjected, tab: isProjected ? undefined : view };
}

export function writeBoardAddress({ code, key, isProjected, tab }: BoardAddress): void {
  if (key !== undefined && !stopAsking()) return;
  const view = isProjected ? 'projector' : tab;
  history.replaceState(null, '', `#${code}${view ? `/${view}` : ''}`);
  tabStore.writeText(projectedKey(code), isProjected ? 'on' : undefined);
}
