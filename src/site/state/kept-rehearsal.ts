import type { Result, Task } from '../../rehearsal/worker.ts';

/*
 * The rehearsal that the visitor made in this tab, so that Back from a lab leads to its report. Stack files may contain
 * passwords: sessionStorage ends with the tab, and no other tab reads it.
 */

/** Raise the number when the type changes: an open tab may meet a newer release. */
const key = 'swarmbox:rehearsal:2';

/** What the form's fields hold. */
export interface RehearsalFields {
  readonly name: string;
  readonly stack: string;
  readonly before: string;
  readonly swarm: string;
}

export interface KeptRehearsal {
  readonly fields: RehearsalFields;
  readonly done?: { readonly task: Task; readonly result: Result } | undefined;
  /** Which of its parts are open, in the order of the page. */
  readonly open: readonly boolean[];
  /** The distance of its top from that of the window, in pixels. */
  readonly top: number;
}

export function keptRehearsal(): KeptRehearsal | undefined {
  try {
    const text = sessionStorage.getItem(key);
    return text === null ? undefined : (JSON.parse(text) as KeptRehearsal);
  } catch {
    return undefined; // The browser keeps nothing.
  }
}

/**
 * Browsers keep a few megabytes. Of a rehearsal that does not fit, first the labs are left out, then the whole report,
 * at last the files.
 */
export function keepRehearsal(kept: KeptRehearsal): void {
  const { done, ...rest } = kept;
  const { result } = done ?? {};
  const withoutLabs = result && { ...result, rehearsal: { ...result.rehearsal, scripts: {} } };
  const smaller = done && withoutLabs ? [{ ...rest, done: { ...done, result: withoutLabs } }, rest] : [];
  const isEmpty = !done && Object.values(kept.fields).every((text) => text === '' || text === kept.fields.name);
  if (!isEmpty && [kept, ...smaller].some(store)) return;
  try {
    // What was kept before belongs to other files.
    sessionStorage.removeItem(key);
  } catch {
    // The browser keeps nothing.
  }
}

function store(kept: KeptRehearsal): boolean {
  try {
    sessionStorage.setItem(key, JSON.stringify(kept));
    return true;
  } catch {
    return false;
  }
}
