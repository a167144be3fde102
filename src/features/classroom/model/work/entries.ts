/*
 * The server's copy of a learner's work has an entry for each stored value and each lab, named after its key in the
 * browser. An entry's version is a hash of its body, so versions stay meaningful after a merge or a restored backup.
 */

/** The most bytes of one entry and of all of a learner's, the most entries, and the most characters of a name. */
export const workLimits = { entry: 2_000_000, learner: 30_000_000, entries: 4_000, name: 300 } as const;

/** A request or an answer has at most this many entries, and takes no further one once it has this many bytes. */
export const workBatch = { entries: 50, bytes: 200_000 } as const;

export interface WorkEntry {
  readonly name: string;
  /** In an upload, the version that it replaces, or 0 if there is none. */
  readonly version: number;
  /** A value's text, or what `labBody` writes. Empty for a lab that was deleted. */
  readonly body: string;
}

export interface WorkList {
  /** The learner's ID and name, which change when the teacher merges or renames them. */
  readonly id: string;
  readonly name: string;
  /** The class is read-only. */
  readonly hasEnded: boolean;
  /** Left out if they add up to the sum that the page has sent, because it then knows them all. */
  readonly versions?: readonly Pick<WorkEntry, 'name' | 'version'>[];
}

/** An uploaded entry's new version, or why it wasn't stored. `conflict`: another device has changed it. */
export type WorkReceipt = number | 'conflict' | 'too large';

export const sumOfVersions = (entries: readonly { readonly version: number }[]): number =>
  entries.reduce((sum, { version }) => sum + version, 0);

/** Whether a key belongs to a value that is copied. Settings, memberships and teachers' keys never are. */
export const isValueName = (key: string): boolean =>
  /^swarmbox:((progress|project|review|challenge|shift|on-call):|last-(lesson|day)$)/.test(key);

/** Whether a key belongs to a lab that is copied. Earlier labs stay on their device. */
export const isLabName = (key: string): boolean => !/^(swarmbox:|earlier\/)/.test(key);

/** @param text the lab, as `toText` writes it */
export const labBody = (saved: number, text: string): string => `${saved} ${text}`;

/** Reads what `labBody` wrote; undefined for anything else, such as a deleted lab. */
export function readLabBody(body: string): { readonly saved: number; readonly text: string } | undefined {
  const [, saved, text] = /^(\d{1,15}) ([\w-]+)$/.exec(body) ?? [];
  return text === undefined ? undefined : { saved: Number(saved), text };
}
