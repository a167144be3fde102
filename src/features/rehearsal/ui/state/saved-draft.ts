import type { Reports, Task } from '../../model/worker.ts';
import { differenceOf, emptyDraft, normalized, taskOf, type Draft } from './draft.ts';
import { withoutPasswords } from './without-passwords.ts';
import { inCourse } from '../../../../ui/storage/course-storage.ts';
import { takeHandedOverStack } from '../../../../ui/storage/handed-over-stack.ts';
import { tabStore } from '../../../../ui/storage/safe-store.ts';

/*
 * Keeps the rehearsal page's inputs and report across reloads. Private values are left out, but the rest is still the
 * visitor's own. So it goes into sessionStorage, which no other tab can read. Visit.astro drops it once the tab has stopped.
 */

const key = (): string => inCourse('swarmbox:rehearsal:3');
/** The key from when the rehearsal was a form on the playground's page. It had `fields` in place of `draft`. */
const formerKey = 'swarmbox:rehearsal:2';

/** A finished rehearsal, with the inputs that it was made from. */
export interface Report extends Reports {
  readonly task: Task;
}

export interface KeptRehearsal {
  readonly draft: Draft;
  readonly report?: Report | undefined;
}

interface Stored extends Partial<KeptRehearsal> {
  readonly release?: string;
  readonly fields?: Pick<Draft, 'name' | 'stack' | 'before' | 'swarm'>;
}

/** Drafts without a file name are from when the default name and size were stored as if the visitor had chosen them. */
function completed(stored: Partial<Draft>): Draft {
  const draft = { ...emptyDraft, ...stored };
  if (stored.fileName !== undefined) return draft;
  return { ...draft, ...(draft.name === 'stack' && { name: '' }), ...(draft.nodes === 3 && { nodes: undefined }) };
}

/** @param release the site's release. Another release's report is dropped, because its format may differ. */
export function keptRehearsal(release: string): KeptRehearsal | undefined {
  const revive = ({ draft, report, fields, ...stored }: Stored): KeptRehearsal | undefined => {
    if (draft) return { draft: completed(draft), report: stored.release === release ? report : undefined };
    if (!fields) return undefined;
    const target = fields.swarm.trim() === '' ? 'empty' : 'imported';
    const texts = { stack: normalized(fields.stack), before: normalized(fields.before) };
    return { draft: completed({ ...fields, ...texts, target }) };
  };
  return tabStore.readJson(key(), revive) ?? tabStore.readJson(formerKey, revive);
}

/**
 * Browsers only keep a few megabytes. If there's no room, the report goes first, since it can be computed again.
 *
 * @returns whether there was room for the draft
 */
export function keepRehearsal(kept: KeptRehearsal, release: string): boolean {
  const draft = withoutPasswords(kept.draft);
  // A report has the values of its task, which may be older than the draft's.
  const isSafe = draft === kept.draft && kept.report && !differenceOf(kept.report.task, taskOf(draft));
  const report = isSafe ? kept.report : undefined;
  // An older draft must not come back in place of one that doesn't fit.
  for (const name of [formerKey, key()]) tabStore.writeJson(name, undefined);
  const store = (value: Stored): boolean => tabStore.writeJson(key(), value);
  return store({ draft, report, release }) || store({ draft });
}

/** A draft with the file that another page has handed over. It can be taken only once. */
export function takeHandedOver(): Draft | undefined {
  const { name = '', fileName = emptyDraft.fileName, stack } = takeHandedOverStack() ?? {};
  return stack === undefined ? undefined : { ...emptyDraft, name, fileName, stack: normalized(stack) };
}
