import * as z from 'zod/mini';
import { isPlain } from '../../lab/script/guards.ts';
import { storedProgress } from '../../lessons/model/progress.ts';
import { count, read } from '../../validation/read.ts';
import { fromText, SharingError, toText } from '../../sharing/index.ts';
import type { TabChannel } from './autosave.ts';
import type { LabStore } from './lab-store.ts';
import { addLab, hasReached, mergeValues, placeAtStepOf } from './merge-work.ts';
import { importedKeys } from './named-imports.ts';
import { progressKey, progressPrefix } from './progress-store.ts';
import { isSolutionKey, parseEarlierKey, type SavedLab } from './saved-lab.ts';
import { addDraft, draftKeyOf } from './stored-draft.ts';

/*
 * Everything that a learner has in this browser as one file: progress, reviews, results of challenges, settings, and
 * the labs with their files. The file is JSON:
 *
 *   swarmbox  1, the format
 *   course    the storage prefix of another author's course; absent for ours
 *   owner     the name of the learner in a class whose work it is; absent for the browser's owner
 *   saved     when it was written, ISO 8601
 *   stored    what the site keeps in localStorage, by key
 *   labs      name, when it was saved (milliseconds since the Unix epoch), and the lab as text (docs/reference/sharing.md)
 */

const workFile = z.object({
  stored: z.record(z.string(), z.unknown()),
  labs: z.array(z.object({ name: z.string(), saved: count, lab: z.string() })),
});

/** Why a file is refused. `other`: it is another kind of file, or from another course; `damaged`: it is incomplete; `newer`: of a later release. */
export type WorkFault = 'other' | 'damaged' | 'newer';

export class WorkFileError extends Error {
  readonly fault: WorkFault;

  constructor(fault: WorkFault, options?: ErrorOptions) {
    super(`The file with saved work cannot be read: ${fault}`, options);
    this.fault = fault;
  }
}

/**
 * Profiles and memberships in classes are left out: in two browsers, both would act as the same learner. So are the
 * checksums of confirmed values, with which a guess at a password could be tested.
 */
const isImported = (key: string): boolean =>
  key === 'starlight-theme' ||
  draftKeyOf(key) !== undefined ||
  (key.startsWith('swarmbox:') &&
    !/^swarmbox:(class|class-left|confirmed|people|profile|guests|visit|visit-left)$/.test(key));

/** A file that is passed on mustn't open its owner's boards. Those from before 2.0.0 may have a teacher's only keys. */
const isExported = (key: string): boolean => isImported(key) && key !== 'swarmbox:classes';

/** The limits of links do not apply: whatever the browser could store must fit into its backup. */
const textOptions = { unlimited: true };

/**
 * Writes all of the learner's work as the text of a file. `skipped` names the labs that are too damaged to be written.
 * @throws StorageError
 */
export async function exportWork(
  store: LabStore,
  course = '',
  owner?: string,
): Promise<{ text: string; skipped: string[] }> {
  const { values } = store;
  const stored = Object.fromEntries(values.keys().flatMap((key) => (isExported(key) ? [[key, values.get(key)]] : [])));
  const labs: z.infer<typeof workFile>['labs'][number][] = [];
  const skipped: string[] = [];
  for (const name of await store.read((all) => all.keys())) {
    const lab = await store.load(name);
    if (!lab) continue;
    try {
      const { now, saved = 0, header, lines } = lab;
      labs.push({ name, saved, lab: await toText({ script: { header, lines }, until: now }, textOptions) });
    } catch {
      skipped.push(name);
    }
  }
  const file = { swarmbox: 1, ...(course && { course }), owner, saved: new Date().toISOString(), stored, labs };
  return { text: `${JSON.stringify(file, undefined, 1)}\n`, skipped };
}

/** The name of the learner whose work a file has, if it says so. @throws WorkFileError */
export const ownerOfWork = (source: string, course = ''): string | undefined => parse(source, course).owner;

/** What an import has added. `skipped` names the labs that could not be read, or for which there was no room. */
export interface ImportResult {
  readonly lessons: number;
  readonly labs: number;
  /** How often there were two labs for one place, so that one has become an earlier lab. */
  readonly rivals: number;
  readonly skipped: readonly { readonly name: string; readonly cause: unknown }[];
}

/**
 * Adds the work in a file to this browser. It never moves the learner back: see `addLab`. A lab that cannot be added
 * does not keep the rest from being added.
 *
 * @param tabs hear of each lab that has taken the place of theirs
 * @throws WorkFileError if the file as a whole cannot be read; StorageError if not even the progress can be stored
 */
export async function importWork(
  store: LabStore,
  source: string,
  course = '',
  tabs?: Pick<TabChannel, 'postMessage'>,
): Promise<ImportResult> {
  const file = parse(source, course);
  const { values } = store;
  const { imported, skipped } = await unpack(file.labs);
  const begun = values.keys();
  const places = new Map(
    [...imported.keys()].map((name) => [name, storedProgress(values.get(progressKey(name)), name).at]),
  );
  for (const [key, value] of Object.entries(file.stored)) {
    const own = values.get(key);
    if (draftKeyOf(key)) await addDraft(values, key, value);
    else values.set(key, own === undefined ? value : mergeValues(key, own, value));
  }
  const keys = await store.read((own) => importedKeys(own, imported)).catch(() => undefined);
  let [labs, rivals] = [0, 0];
  for (const [name, lab] of imported)
    try {
      const key = keys?.get(name) ?? name;
      const place = places.get(name);
      const [before, isRival, after] = await store.update(
        async (all) => [await all.get(key), await addLab(all, key, lab, place), await all.get(key)] as const,
      );
      if (before && before.saved !== after?.saved) tabs?.postMessage(key);
      // The place may have come from the other browser than the lab, and the lesson would then build a new cluster.
      if (after && begun.includes(progressKey(key)) && hasReached(after, place)) placeAtStepOf(values, key, after);
      if (isRival) rivals++;
      if (!parseEarlierKey(name) && !isSolutionKey(name) && !hasCurrentLab(name, file.labs)) labs++;
    } catch (cause) {
      skipped.push({ name, cause });
    }
  const lessons = Object.keys(file.stored).filter((key) => key.startsWith(progressPrefix)).length;
  return { lessons, labs, rivals, skipped };
}

async function unpack(labs: z.infer<typeof workFile>['labs']) {
  const imported = new Map<string, SavedLab & { saved: number }>();
  const skipped: { name: string; cause: unknown }[] = [];
  for (const { name, saved, lab } of labs)
    try {
      const { script, until } = await fromText(lab, textOptions);
      imported.set(name, { ...script, now: until, saved });
    } catch (cause) {
      if (cause instanceof SharingError && cause.fault === 'newer') throw new WorkFileError('newer', { cause });
      skipped.push({ name, cause });
    }
  return { imported, skipped };
}

/** A named lab has up to two entries, but counts once. */
const hasCurrentLab = (key: string, labs: readonly { name: string }[]): boolean =>
  key.startsWith('start ') && labs.some(({ name }) => name === `lab ${key.slice('start '.length)}`);

function parse(
  source: string,
  course: string,
): { stored: Record<string, string>; labs: z.infer<typeof workFile>['labs']; owner: string | undefined } {
  let value: unknown;
  try {
    value = JSON.parse(source.replace(/^\ufeff/, ''));
  } catch (error) {
    throw new WorkFileError(/^\s*\{\s*"swarmbox"/.test(source) ? 'damaged' : 'other', { cause: error });
  }
  const format = isPlain(value) ? value['swarmbox'] : undefined;
  if (typeof format !== 'number') throw new WorkFileError('other');
  if (format !== 1) throw new WorkFileError('newer');
  if (((value as { course?: unknown }).course ?? '') !== course) throw new WorkFileError('other');
  const file = read(workFile, value);
  if (!file) throw new WorkFileError('damaged');
  const stored = Object.entries(file.stored).filter(
    (entry): entry is [string, string] => isImported(entry[0]) && typeof entry[1] === 'string',
  );
  const { owner } = value as { owner?: unknown };
  return {
    labs: file.labs,
    stored: Object.fromEntries(stored),
    owner: typeof owner === 'string' ? owner.slice(0, 60) : undefined,
  };
}
