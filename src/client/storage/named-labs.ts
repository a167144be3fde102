import type { LabHeader } from '../../lab/index.ts';
import type { LabReader } from './backend.ts';
import type { LabStore } from './lab-store.ts';
import { earlierKey, parseEarlierKey, type SavedLab } from './saved-lab.ts';

/** The key under which a named lab is saved as it was left. */
export const namedLabKey = (name: string): string => `lab ${name}`;
/** The key of the state in which a named lab begins. A lab that has nothing but hosts needs none. */
const startKey = (name: string): string => `start ${name}`;

export interface NamedLab {
  readonly name: string;
  readonly header: LabHeader;
  /** When it was last used, in milliseconds since the Unix epoch. Labs of the first releases lack it. */
  readonly saved: number | undefined;
}

/** The playground's labs, which belong to no lesson. Every method rejects with a StorageError if storage fails. */
export class NamedLabs {
  readonly #store: LabStore;

  constructor(store: LabStore) {
    this.#store = store;
  }

  /** All labs, the latest first. */
  list(): Promise<NamedLab[]> {
    return this.#store.read(async (labs) => {
      const found: NamedLab[] = [];
      for (const name of await namesIn(labs)) {
        const { header, saved } = (await labs.get(namedLabKey(name))) ?? (await labs.get(startKey(name)))!;
        found.push({ name, header, saved });
      }
      return found.sort((a, b) => (b.saved ?? 0) - (a.saved ?? 0));
    });
  }

  /** Stores a new lab, and returns its name. A name that is taken gets a number. */
  create(wanted: string, start: SavedLab): Promise<string> {
    return this.#store.update(async (labs) => {
      const name = freeName(wanted, await namesIn(labs));
      await labs.put(startKey(name), { ...start, saved: Date.now() });
      return name;
    });
  }

  /** The state in which a lab begins; undefined if no lab has this name. */
  startOf(name: string): Promise<SavedLab | undefined> {
    return this.#store.read(async (labs) => {
      const start = await labs.get(startKey(name));
      const header = start ? undefined : (await labs.get(namedLabKey(name)))?.header;
      return start ?? (header && { header, lines: [], now: header.start });
    });
  }

  /** Renames a lab with its earlier labs, and returns the new name. A name that is taken gets a number. */
  rename(from: string, wanted: string): Promise<string> {
    return this.#store.update(async (labs) => {
      const others = (await namesIn(labs)).filter((name) => name !== from);
      const to = freeName(wanted, others);
      if (to === from) return to;
      for (const key of await keysOf(labs, from)) {
        const earlier = parseEarlierKey(key);
        const plainKey = key === startKey(from) ? startKey(to) : namedLabKey(to);
        await labs.put(earlier ? earlierKey(namedLabKey(to), earlier.saved) : plainKey, (await labs.get(key))!);
        await labs.delete(key);
      }
      return to;
    });
  }

  delete(name: string): Promise<void> {
    return this.#store.update(async (labs) => {
      for (const key of await keysOf(labs, name)) await labs.delete(key);
    });
  }
}

const namesIn = async (labs: LabReader): Promise<string[]> => [
  ...new Set((await labs.keys()).flatMap((key) => /^(?:lab|start) (.+)$/s.exec(key)?.[1] ?? [])),
];

const keysOf = async (labs: LabReader, name: string): Promise<string[]> =>
  (await labs.keys()).filter(
    (key) => key === startKey(name) || (parseEarlierKey(key)?.name ?? key) === namedLabKey(name),
  );

function freeName(wanted: string, taken: readonly string[]): string {
  for (let n = 2, name = wanted; ; name = `${wanted} ${n++}`) if (!taken.includes(name)) return name;
}
