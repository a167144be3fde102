import type { NamedLabs } from '../model/named-labs.ts';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import { toText } from '../../../sharing/index.ts';

/* Going to another lab. A page runs one lab, so this always loads the page again. */

export const addressOf = (name: string): string =>
  `${location.pathname}?${new URLSearchParams({ lab: name }).toString()}`;

/** Whether the address asks for the dialog that imports a swarm. */
export const asksForImport = (): boolean => new URLSearchParams(location.search).has('import');

/** Opens the text of a shared lab. */
export const openShared = (text: string): void => location.assign(`${location.pathname}#${text}`);

/**
 * Saves a new lab under a free name, and opens it. If the browser can't store it, the address carries the lab instead.
 * Rejects with a SharingError if it's too large for that as well.
 */
export async function openNewLab(labs: NamedLabs, wanted: string, start: SavedLab): Promise<void> {
  const name = await labs.create(wanted, start).catch(() => undefined);
  if (name !== undefined) return location.assign(addressOf(name));
  openShared(await toText({ script: { header: start.header, lines: start.lines }, until: start.now, name: wanted }));
}

/** Keeps the lab open when the visitor changes the language. */
export function keepInLanguageLink(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[hreflang]')) link.search = location.search;
}
