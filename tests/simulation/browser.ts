import type { TabChannel } from '../../src/client/storage/autosave.ts';
import { StorageError, type LabTransaction, type StorageBackend } from '../../src/client/storage/backend.ts';
import { MemoryBackend } from '../../src/client/storage/memory.ts';
import { isSolutionKey, parseEarlierKey, type SavedLab } from '../../src/client/storage/saved-lab.ts';
import { catalogue } from '../../src/emulator/images/index.ts';
import type { FromLab, LabPort, ToLab } from '../../src/lab/index.ts';
import { LabSession } from '../../src/lab/session.ts';
import { numbersIn } from './lesson.ts';
import type { Random } from './random.ts';

/** `flaky`: half of all transactions fail; `full`: nothing can be put, but deleting works; `blocked`: nothing works. */
export type StorageState = 'working' | 'flaky' | 'full' | 'blocked';

/** The number of earlier labs that the store promises to keep. */
const earlierLabsKept = 5;
const images = catalogue();

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** What the tabs of one browser share: a slow database, the key-value store and a broadcast channel. */
export class Browser {
  readonly random: Random;
  /** The longest delays of a message and of a transaction, in milliseconds. */
  readonly delays: { readonly message: number; readonly storage: number };
  storage: StorageState = 'working';
  /** The numbers of the inputs in the stored labs. */
  stored: ReadonlySet<number> = new Set();
  /** Inputs that storage may forget: they were undone, or were in the oldest of too many earlier labs. */
  readonly expendable = new Set<number>();
  /** The invariants that were broken. Throwing would not do, because the code under test catches errors. */
  readonly violations: string[] = [];
  readonly #memory = new MemoryBackend();
  readonly #listeners = new Map<TabChannel, (event: { data: unknown }) => void>();
  #labs = new Map<string, SavedLab>();
  #lastTransaction: Promise<void> = Promise.resolve();

  constructor(random: Random) {
    this.random = random;
    this.delays = { message: random.pick([2, 40, 250]), storage: random.pick([2, 60, 900]) };
  }

  check(holds: boolean, violation: string): void {
    if (!holds) this.violations.push(violation);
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
          await result.then(
            () => this.#checkNothingLost(),
            () => undefined,
          );
          setTimeout(() => isAlive() && resolve(result), this.random.below(this.delays.storage / 2));
        });
      });
    return {
      read: transact,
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

  /** Starts a worker, which may load late. Messages are delayed in both directions, but keep their order. */
  worker(spy: { readonly onPost: (message: ToLab) => void; readonly afterReceive: () => void }): LabPort {
    let listener: ((message: FromLab) => void) | undefined;
    let isClosed = false;
    const toPage = this.#pipe<FromLab>(0, (message) => {
      if (isClosed) return;
      listener?.(message);
      spy.afterReceive();
    });
    const session = new LabSession({ images }, toPage);
    const toWorker = this.#pipe<ToLab>(this.random.pick([0, 0, 300, 2000]), (message) => {
      if (!isClosed) session.receive(message);
    });
    return {
      post: (message) => {
        spy.onPost(message);
        toWorker(structuredClone(message));
      },
      listen: (added) => {
        listener = added;
        return () => (listener = undefined);
      },
      close: () => {
        isClosed = true;
        session.receive({ type: 'rate', rate: 0 });
      },
    };
  }

  #pipe<T>(opensIn: number, deliver: (message: T) => void): (message: T) => void {
    const waiting: T[] = [];
    let due = Date.now() + opensIn;
    return (message) => {
      waiting.push(message);
      due = Math.max(due, Date.now() + this.random.below(this.delays.message));
      setTimeout(() => deliver(waiting.shift()!), due - Date.now());
    };
  }

  #commit<T>(work: (labs: LabTransaction) => Promise<T>): Promise<T> {
    const isFailing = this.storage === 'flaky' && this.random.percent(50);
    if (this.storage === 'blocked' || (isFailing && this.random.percent(30)))
      return Promise.reject(new StorageError('blocked'));
    const isFull = this.storage === 'full' || isFailing;
    return this.#memory.write((labs) =>
      work({ ...labs, put: (key, lab) => (isFull ? Promise.reject(new StorageError('full')) : labs.put(key, lab)) }),
    );
  }

  async #checkNothingLost(): Promise<void> {
    const labs = new Map<string, SavedLab>();
    await this.#memory.read(async (all) => {
      for (const key of await all.keys()) if (!isSolutionKey(key)) labs.set(key, (await all.get(key))!);
    });
    const stored = new Set([...labs.values()].flatMap(({ lines }) => numbersIn(lines)));
    const isCrowded = [...labs.keys()].filter((key) => parseEarlierKey(key)).length >= earlierLabsKept;
    for (const [key, { lines }] of this.#labs)
      if (isCrowded && parseEarlierKey(key) && !labs.has(key)) for (const n of numbersIn(lines)) this.expendable.add(n);
    const lost = [...this.stored].filter((n) => !stored.has(n) && !this.expendable.has(n));
    this.check(lost.length === 0, `stored inputs have disappeared: ${lost.join()}`);
    this.#labs = labs;
    this.stored = stored;
  }
}
