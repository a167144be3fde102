import { inCourse } from './course-storage.ts';

/* Passes a stack file to the next page in this tab. It may contain passwords, so it stays out of the address. */

export interface HandedOverStack {
  /** The stack's name, if the user has chosen one. */
  readonly name?: string | undefined;
  readonly stack: string;
}

const key = (): string => inCourse('swarmbox:rehearsal:file');

export function handOverStack(draft: HandedOverStack): void {
  try {
    sessionStorage.setItem(key(), JSON.stringify({ draft }));
  } catch {
    // The next page opens without it.
  }
}

/** The file that the previous page has handed over. It can be taken only once. */
export function takeHandedOverStack(): HandedOverStack | undefined {
  try {
    const { draft } = JSON.parse(sessionStorage.getItem(key()) ?? '{}') as { draft?: HandedOverStack };
    sessionStorage.removeItem(key());
    return draft;
  } catch {
    return undefined;
  }
}
