import type { Script, View } from '../../lab/index.ts';

/* What the browser stores of a lab, and under which names. */

/** What the page showed of a lab: see last-picture.ts. */
export interface LastPicture {
  /** The last rows of each host's terminal. */
  readonly terminals: ReadonlyMap<string, string>;
  /** The host whose terminal was shown. */
  readonly host: string;
  /** Absent for the largest swarms. */
  readonly view: View | undefined;
  /** The build of the site that drew the view. */
  readonly build: string;
}

export interface SavedLab extends Script {
  /** The lab's time when it was saved, microseconds. */
  now: number;
  /** When it was saved, milliseconds since the Unix epoch. Labs of the first releases lack it. */
  saved?: number;
  /** Only for the eye, until the replay is done. Labs from files and from earlier releases lack it. */
  picture?: LastPicture | undefined;
}

/** The object store of IndexedDB that has the labs. */
export const labStore = 'labs';

/** What the keys of localStorage begin with that have labs of closed pages: see closed-labs.ts. */
export const closedLab = 'swarmbox closed lab ';

/** The name under which an earlier lab is stored. */
export const earlierName = (name: string, { saved = Date.now() }: { saved?: number }): string =>
  `earlier/${name}/${saved}`;
