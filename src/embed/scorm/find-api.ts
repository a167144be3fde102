import type { Scorm } from './api.ts';
import { isMoodle, moodleApi } from './moodle.ts';

/** The most enclosing pages to search: the standard's own example searches seven. */
const levels = 20;

/**
 * Finds the learning system's API in an enclosing page, or in one that encloses the opener's: the page may have been
 * opened in a window of its own, alone or in a frame there. Undefined where there is none.
 */
export function findApi(start: Window): Scorm | undefined {
  const openers = [start.opener, start.top?.opener] as (Window | null | undefined)[];
  return [start, ...openers].reduce<Scorm | undefined>(
    (found, page) => found ?? (page ? within(page) : undefined),
    undefined,
  );
}

function within(start: Window): Scorm | undefined {
  let page = start;
  for (let level = 0; level < levels; level++) {
    try {
      const system = page as unknown as { API?: Scorm };
      if (system.API) return isMoodle(system) ? moodleApi(system) : system.API;
    } catch {
      // The page belongs to another site, so pages beyond it cannot be read.
      return undefined;
    }
    if (page.parent === page) return undefined;
    page = page.parent;
  }
  return undefined;
}
