import { isByLearner } from '../../../../client/script.ts';
import type { KeyValueStore } from '../../../../client/storage/backend.ts';
import { mix } from '../../../../emulator/sim/index.ts';
import { isPlain } from '../../../../lab/script/guards.ts';
import type { Script } from '../../../../lab/index.ts';
import { SafeStore } from '../../../../ui/storage/safe-store.ts';

/** Without a colon, so that a file of saved work leaves these keys out. */
const prefix = 'swarmbox synced ';

/** What identifies the content of a value or lab. It ignores a lab's clock, which runs even on a device that nobody uses. */
export interface Fingerprint {
  /** A hash of the value, or of the learner's own inputs. Empty for a deleted lab. */
  readonly work: string;
  /** How many marks the lab has, such as for steps that began and goals that were met. */
  readonly marks?: number;
}

/** An entry as the server had it when this browser last exchanged it. */
export interface Synced extends Fingerprint {
  readonly version: number;
  /** When the lab was saved. */
  readonly saved?: number;
}

const sortingKeys = (_: string, value: unknown): unknown =>
  isPlain(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

const hashOf = (value: unknown): string =>
  [...mix('work', JSON.stringify(value, sortingKeys))].map((word) => word.toString(36)).join('');

export function valueFingerprint(text: string): Fingerprint {
  try {
    return { work: hashOf(JSON.parse(text)) };
  } catch {
    return { work: hashOf(text) };
  }
}

export function labFingerprint(lab: Script | undefined): Fingerprint {
  if (!lab) return { work: '' };
  const { header, lines } = lab;
  return {
    work: hashOf([header.seed, header.topology, lines.filter(isByLearner).map(({ at, input }) => [at, input])]),
    marks: lines.filter(({ input }) => input.type === 'mark').length,
  };
}

export const isSameContent = (a: Fingerprint, b: Fingerprint | undefined): boolean =>
  a.work === b?.work && a.marks === b.marks;

/** Remembers what the server has of a profile. Each entry has its own key, so tabs don't overwrite each other's. */
export class Ledger {
  readonly #values: KeyValueStore;

  constructor(values: KeyValueStore) {
    this.#values = values;
  }

  names(): string[] {
    return this.#values.keys().flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
  }

  get(name: string): Synced | undefined {
    return new SafeStore(this.#values).readJson(prefix + name);
  }

  /** @throws StorageError */
  set(name: string, synced: Synced): void {
    this.#values.set(prefix + name, JSON.stringify(synced));
  }

  forget(name: string): void {
    this.#values.delete(prefix + name);
  }
}
