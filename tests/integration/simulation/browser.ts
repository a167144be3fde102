import type { TabChannel } from '../../../src/client/storage/autosave.ts';
import {
  StorageError,
  type LabReader,
  type LabTransaction,
  type StorageBackend,
} from '../../../src/client/storage/backend.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { isSolutionKey } from '../../../src/client/storage/saved-lab.ts';
import type { Part } from '../../../src/emulator/sim/index.ts';
import type { LabHeader } from '../../../src/lab/index.ts';
import { Lab } from '../../../src/lab/lab.ts';
import type { DownloadDelay } from '../../../src/lab/port.ts';
import { numbersIn } from './lesson.ts';
import { ModelLab } from './model-lab.ts';
import type { Random } from './random.ts';
import type { Situation } from './situations.ts';

/**
 * `flaky`: half of all transactions fail; `full`: nothing can be put, but deleting works; `unreadable`: only transactions
 * that write work; `blocked`: nothing works.
 */
export type StorageState = 'working' | 'flaky' | 'full' | 'unreadable' | 'blocked';

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** What the tabs of one browser share: a slow database, the key-value store and a broadcast channel. */
export class Browser {
  readonly random: Random;
  /** The longest delays of a message and of a transaction, in milliseconds. */
  readonly delays: { readonly message: number; readonly storage: number };
  storage: StorageState = 'working';
  /** How many of the next workers cannot be fetched. */
  failingLoads = 0;
  /** Until this time, the code that a running worker downloads arrives late, or not at all. */
  outage: { readonly kind: DownloadDelay; readonly until: number } = { kind: 'slow', until: 0 };
  /** The numbers of the inputs in the stored labs. */
  stored: ReadonlySet<number> = new Set();
  /** Inputs that storage may forget: they were undone. */
  readonly expendable = new Set<number>();
  /** The invariants that were broken. Throwing would not do, because the code under test catches errors. */
  readonly violations: string[] = [];
  readonly reached = new Set<Situation>();
  readonly #hasRealHosts: boolean;
  readonly #memory = new MemoryBackend();
  readonly #listeners = new Map<TabChannel, (event: { data: unknown }) => void>();
  #lastTransaction: Promise<void> = Promise.resolve();

  constructor(random: Random, hasRealHosts: boolean) {
    this.#hasRealHosts = hasRealHosts;
    this.random = random;
    this.delays = { message: random.pick([2, 40, 250]), storage: random.pick([2, 60, 900]) };
  }

  check(holds: boolean, violation: string): void {
    if (!holds) this.violations.push(violation);
  }

  reach(situation: Situation): void {
    this.reached.add(situation);
  }

  /** One page's access to storage. When the page is gone, its transactions neither start nor report back. */
  backend(isAlive: () => boolean): StorageBackend {
    const { values } = this.#memory;
    const transact = <T>(work: (labs: LabTransaction) => Promise<T>): Promise<T> =>
      new Promise((resolve) => {
        this.#lastTransaction = this.#lastTransaction.then(async () => {
          await sleep(this.random.below(this.delays.storage));
          if (!isAlive()) return;
          const result = this.#commit(work);
          await result.catch(() => undefined);
          setTimeout(() => isAlive() && resolve(result), this.random.below(this.delays.storage / 2));
        });
      });
    return {
      read: (work) =>
        transact((labs) => (this.storage === 'unreadable' ? Promise.reject(new StorageError('blocked')) : work(labs))),
      write: transact,
      values: {
        ...values,
        set: (key, value) => void (isAlive() && values.set(key, value)),
        delete: (key) => void (isAlive() && values.delete(key)),
      },
    };
  }

  channel(): TabChannel {
    const channel: TabChannel = {
      addEventListener: (_, listener) => void this.#listeners.set(channel, listener),
      postMessage: (data) => {
        for (const [other, listener] of this.#listeners)
          if (other !== channel) setTimeout(() => listener({ data }), this.random.below(4 * this.delays.message));
      },
    };
    return channel;
  }

  /** Downloads a part of the emulator. */
  async download(): Promise<void> {
    const { kind, until } = this.outage;
    if (Date.now() >= until) return;
    if (kind === 'failing') throw new TypeError('Failed to fetch');
    await sleep(until - Date.now());
  }

  createLab(header: LabHeader, codeOf: (program: string) => Part<unknown>): Lab {
    return this.#hasRealHosts ? new Lab(header, { images: [] }) : new ModelLab(header, codeOf);
  }

  async #commit<T>(work: (labs: LabTransaction) => Promise<T>): Promise<T> {
    const isFailing = this.storage === 'flaky' && this.random.percent(50);
    if (this.storage === 'blocked' || (isFailing && this.random.percent(30))) throw new StorageError('blocked');
    const isFull = this.storage === 'full' || isFailing;
    return this.#memory.write(async (labs) => {
      const result = await work({
        ...labs,
        put: (key, lab) => (isFull ? Promise.reject(new StorageError('full')) : labs.put(key, lab)),
      });
      await this.#checkNothingLost(labs);
      return result;
    });
  }

  async #checkNothingLost(labs: LabReader): Promise<void> {
    const stored = new Set<number>();
    for (const key of await labs.keys())
      if (!isSolutionKey(key)) for (const n of numbersIn((await labs.get(key))!.lines)) stored.add(n);
    const lost = [...this.stored].filter((n) => !stored.has(n) && !this.expendable.has(n));
    this.check(lost.length === 0, `stored inputs have disappeared: ${lost.join()}`);
    this.stored = stored;
  }
}
