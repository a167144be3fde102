import type { Input } from '../../lab/index.ts';
import { isInput } from '../../lab/script/valid-input.ts';
import { startsWith } from '../script.ts';
import type { KeyValueStore, LabReader } from './backend.ts';
import type { LabWrite } from './lab-write.ts';
import { earlierKey, type SavedLab, type Snapshot } from './saved-lab.ts';

const prefixes = {
  write: 'swarmbox unsaved ',
  inputs: 'swarmbox unsent ',
  /** Releases before 1.0.0 may have left a whole lab under this prefix and its name. */
  lab: 'swarmbox closed lab ',
};

/** The number of waiting writes from which on they're stored without their pictures. */
const maxPictures = 8;

/** A write as JSON. */
interface Entry extends LabWrite {
  /** The number of lines that are left out at the beginning, because the version that it replaces has them. */
  readonly omitted?: number;
  readonly snapshot?: Omit<Snapshot, 'terminals'> & { readonly terminals: readonly [host: string, rows: string][] };
}

/**
 * What a closing page could not finish. A browser may end a page before its database has stored anything, but a small
 * value is written at once. The next page moves these writes into the database, and delivers the inputs.
 */
export class Journal {
  readonly #values: KeyValueStore;
  /** The keys of the writes that this page has added. */
  readonly #ownKeys = new WeakMap<SavedLab, string>();

  constructor(values: KeyValueStore) {
    this.#values = values;
  }

  /** @param base the stored lab that the write replaces, if it is known */
  addWrite(write: LabWrite, base: SavedLab | undefined): void {
    const lab = { ...write.lab, picture: undefined };
    const ownKey = this.#ownKeys.get(write.lab) ?? this.#freeKey(write);
    this.#ownKeys.set(write.lab, ownKey);
    const store = (entry: Entry): boolean => this.#set(ownKey, entry);
    const { picture } = write.lab;
    // Writes pile up if the database never works, and pictures would soon take all the room.
    const isCrowded = this.#keys(prefixes.write).length >= maxPictures;
    if (picture && !isCrowded && store({ ...write, lab, snapshot: { ...picture, terminals: [...picture.terminals] } }))
      return;
    if (store({ ...write, lab }) || !base || !startsWith(lab, base)) return;
    // There is room for a few megabytes, and a lab with files may be larger.
    store({ ...write, lab: { ...lab, lines: lab.lines.slice(base.lines.length) }, omitted: base.lines.length });
  }

  removeWrite(write: LabWrite): void {
    const key = this.#ownKeys.get(write.lab);
    this.#ownKeys.delete(write.lab);
    if (key !== undefined) this.remove(key);
  }

  /** The keys of all writes, oldest first. */
  writeKeys(): string[] {
    return [...this.#keys(prefixes.lab), ...this.#keys(prefixes.write)];
  }

  /** The write under a key, with all its lines. Undefined if it is gone or cannot be read. */
  async readWrite(key: string, labs: LabReader): Promise<LabWrite | undefined> {
    const value = this.#get(key);
    const name = key.slice(prefixes.lab.length);
    const entry = (key.startsWith(prefixes.lab) ? { name, as: 'current', lab: value } : value) as Entry | undefined;
    if (!Array.isArray(entry?.lab?.lines)) return undefined;
    const { omitted, snapshot, ...write } = entry;
    if (snapshot)
      return { ...write, lab: { ...write.lab, picture: { ...snapshot, terminals: new Map(snapshot.terminals) } } };
    const { replaces } = write;
    if (!omitted || !replaces) return write;
    // Another tab may have turned that version into an earlier lab.
    const candidates = [await labs.get(replaces.key), await labs.get(earlierKey(write.name, replaces.saved ?? 0))];
    const base = candidates.find((lab) => lab && lab.saved === replaces.saved);
    return base && { ...write, lab: { ...write.lab, lines: [...base.lines.slice(0, omitted), ...write.lab.lines] } };
  }

  addInputs(name: string, inputs: readonly Input[]): void {
    if (inputs.length > 0) this.#set(prefixes.inputs + name, [...this.takeInputs(name), ...inputs]);
  }

  /** Returns the inputs that wait for a lab, and removes them. */
  takeInputs(name: string): Input[] {
    const inputs = this.#get(prefixes.inputs + name);
    this.remove(prefixes.inputs + name);
    return Array.isArray(inputs) ? inputs.filter(isInput) : [];
  }

  remove(key: string): void {
    attempt(() => this.#values.delete(key));
  }

  /** The tabs of a window that is closed may all save in the same millisecond. */
  #freeKey({ name, lab }: LabWrite): string {
    for (let time = lab.saved; ; time++) {
      const key = `${prefixes.write}${String(time).padStart(15, '0')} ${name}`;
      if (this.#get(key) === undefined) return key;
    }
  }

  #keys(prefix: string): string[] {
    return (attempt(() => this.#values.keys()) ?? []).filter((key) => key.startsWith(prefix)).sort();
  }

  #get(key: string): unknown {
    return attempt((): unknown => JSON.parse(this.#values.get(key) ?? 'null')) ?? undefined;
  }

  #set(key: string, value: unknown): boolean {
    return (
      attempt(() => {
        this.#values.set(key, JSON.stringify(value));
        return true;
      }) ?? false
    );
  }
}

/** The journal is a last resort. When it fails, the page is closing, and nobody is left to tell. */
function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
