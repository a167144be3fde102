import { inCourse } from './course-storage.ts';
import { tabStore } from './safe-store.ts';

/* Passes a stack file to the next page in this tab. It may contain passwords, so it stays out of the address. */

export interface HandedOverStack {
  /** The stack's name, if the user has chosen one. */
  readonly name?: string | undefined;
  readonly fileName?: string | undefined;
  readonly stack: string;
}

const key = (): string => inCourse('swarmbox:rehearsal:file');

export function handOverStack(draft: HandedOverStack): void {
  tabStore.writeJson(key(), { draft });
}

/** The file that the previous page has handed over. It can be taken only once. */
export function takeHandedOverStack(): HandedOverStack | undefined {
  const stored = tabStore.readJson<{ draft?: HandedOverStack }>(key());
  tabStore.writeJson(key(), undefined);
  return stored?.draft;
}
