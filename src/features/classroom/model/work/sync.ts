import { signal } from '@preact/signals-core';
import { isSolutionKey } from '../../../../client/storage/saved-lab.ts';
import { SharingError, toText } from '../../../../sharing/index.ts';
import { RefusedByServer, type ClassConnection } from '../server-connection.ts';
import {
  isLabName,
  isValueName,
  labBody,
  sumOfVersions,
  workBatch,
  workLimits,
  type WorkEntry,
  type WorkList,
  type WorkReceipt,
} from './entries.ts';
import { isSameContent, labFingerprint, Ledger, valueFingerprint, type Fingerprint, type Synced } from './ledger.ts';
import { receive, type Receiver } from './receive.ts';

interface Options extends Receiver {
  readonly token: string;
  readonly post: ClassConnection['post'];
  /** Called with the learner's present ID and name. */
  readonly onIdentified?: (who: { id: string; name: string }) => void;
}

interface Outgoing {
  readonly entry: WorkEntry;
  readonly content: Omit<Synced, 'version'>;
}

/** How often one exchange merges and sends again while another device keeps changing the same entries. */
const maxRounds = 3;

/**
 * Keeps a profile's work and the class server's copy of it the same. Its methods run one after another, and reject if the
 * server or the browser's storage fails. Nothing is lost then, and the next call picks up where that one stopped.
 */
export class WorkSync {
  /** The entries that the server has no room for. Each is tried again when it changes, and by the next page. */
  readonly tooLarge = signal<ReadonlyMap<string, Fingerprint>>(new Map());
  readonly #options: Options;
  readonly #ledger: Ledger;
  /** The labs that may differ from the server's. Reading every lab each time would be too slow. */
  readonly #unchecked = new Set<string>();
  /** The versions of labs that this page can't read, as when a newer release wrote them. */
  readonly #unreadable = new Map<string, number>();
  /** Whether the class was read-only at the server's last answer. Nothing is sent until it has been reopened. */
  #hasEnded = false;
  #last: Promise<unknown> = Promise.resolve();

  constructor(options: Options) {
    this.#options = options;
    this.#ledger = new Ledger(options.store.values);
  }

  /**
   * Fetches what other devices have stored, then sends what has changed here.
   * @param labs the labs that may have changed; by default, all
   * @returns whether the server has everything
   */
  exchange(labs?: readonly string[]): Promise<boolean> {
    return this.#inTurn(async () => {
      for (const name of labs ?? this.#ledger.names().filter(isLabName)) this.#unchecked.add(name);
      await this.#pull();
      return this.#pushAll();
    });
  }

  /** Sends changed values and new labs, such as solutions. If there are none, it makes no request. */
  sendNews(): Promise<boolean> {
    return this.#inTurn(() => this.#pushAll());
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#last.then(work);
    this.#last = done.catch(() => undefined);
    return done;
  }

  async #labNames(): Promise<Set<string>> {
    const known = this.#ledger.names().filter(isLabName);
    const names = new Set((await this.#options.store.read((labs) => labs.keys())).filter(isLabName));
    const missing = known.filter((name) => !names.has(name));
    // Nobody deletes a solution, so the browser has lost its labs. They must be fetched again, not deleted everywhere.
    if (missing.some(isSolutionKey)) for (const name of missing) this.#ledger.forget(name);
    return names;
  }

  async #pull(): Promise<void> {
    const { post, token, onIdentified } = this.#options;
    const ledger = this.#ledger;
    await this.#labNames();
    const names = ledger.names();
    const known = sumOfVersions(names.flatMap((name) => ledger.get(name) ?? []));
    const { versions, hasEnded, ...who } = await post<WorkList>('list-work', { token, known });
    this.#hasEnded = hasEnded;
    onIdentified?.(who);
    if (!versions) return;
    // A server that was restored from a backup lacks some entries.
    const listed = new Set(versions.map(({ name }) => name));
    for (const name of names) if (!listed.has(name)) ledger.forget(name);
    let wanted = versions
      .filter(({ name, version }) => version !== ledger.get(name)?.version && version !== this.#unreadable.get(name))
      .map(({ name }) => name)
      // A lab decides at which step its lesson opens, so it comes after the progress.
      .sort((a, b) => Number(isLabName(a)) - Number(isLabName(b)));
    while (wanted.length > 0) {
      const entries = await post<WorkEntry[]>('read-work', { token, names: wanted.slice(0, workBatch.entries) });
      if (entries.length === 0) return;
      for (const entry of entries) await this.#receive(entry);
      wanted = wanted.filter((name) => !entries.some((entry) => entry.name === name));
    }
  }

  async #receive(entry: WorkEntry): Promise<void> {
    const { name, version } = entry;
    const known = this.#ledger.get(name);
    if (known?.version === version) return;
    try {
      this.#ledger.set(name, await receive(this.#options, entry, known));
      if (isLabName(name)) this.#unchecked.add(name);
    } catch (error) {
      if (!(error instanceof SharingError)) throw error;
      this.#unreadable.set(name, version);
    }
  }

  async #pushAll(): Promise<boolean> {
    for (let round = 0; round < maxRounds; round++) {
      if (await this.#push()) return this.tooLarge.peek().size === 0;
      await this.#pull();
    }
    return false;
  }

  /** Returns false if another device has changed one of the entries. */
  async #push(): Promise<boolean> {
    const labs = [...(await this.#labNames())].filter(
      (name) => !this.#ledger.get(name) && !this.tooLarge.peek().has(name),
    );
    const values = this.#options.store.values.keys().filter(isValueName);
    let isSettled = true;
    let batch: Outgoing[] = [];
    const flush = async (): Promise<void> => {
      if (batch.length > 0 && !(await this.#send(batch))) isSettled = false;
      batch = [];
    };
    // Solutions go first, because the time at which they arrive decides whether homework is late.
    for (const name of new Set([...labs.filter(isSolutionKey), ...values, ...labs, ...this.#unchecked])) {
      const next = await this.#outgoing(name);
      if (!next) continue;
      const bytes = [...batch, next].reduce((sum, { entry }) => sum + entry.body.length, 0);
      if (bytes > workBatch.bytes || batch.length === workBatch.entries) await flush();
      batch.push(next);
    }
    await flush();
    if (isSettled) this.#unchecked.clear();
    return isSettled;
  }

  /** Undefined if there's nothing to send. */
  async #outgoing(name: string): Promise<Outgoing | undefined> {
    const { store } = this.#options;
    const known = this.#ledger.get(name);
    const value = isValueName(name) ? store.values.get(name) : undefined;
    const lab = isLabName(name) ? await store.load(name) : undefined;
    const content = value === undefined ? labFingerprint(lab) : valueFingerprint(value);
    if (isSameContent(content, this.tooLarge.peek().get(name))) return undefined;
    this.#setTooLarge(name, undefined);
    if (isSameContent(content, known ?? labFingerprint(undefined))) return undefined;
    // A lab must count as newer than the one that it replaces, even if this device's clock is behind.
    const saved = Math.max(lab?.saved ?? 0, (known?.saved ?? 0) + 1);
    const version = this.#unreadable.get(name) ?? known?.version ?? 0;
    try {
      const body = lab
        ? labBody(saved, await toText({ script: { header: lab.header, lines: lab.lines }, until: lab.now }))
        : (value ?? '');
      if (body.length <= workLimits.entry && name.length <= workLimits.name)
        return { entry: { name, version, body }, content: { ...content, ...(lab && { saved }) } };
    } catch (error) {
      if (!(error instanceof SharingError)) throw error;
    }
    this.#setTooLarge(name, content);
    return undefined;
  }

  async #send(batch: readonly Outgoing[]): Promise<boolean> {
    const { post, token } = this.#options;
    if (this.#hasEnded) throw new RefusedByServer('class ended');
    const entries = batch.map(({ entry }) => entry);
    const receipts = await post<WorkReceipt[]>('store-work', { token, entries }).catch((error: unknown) => {
      this.#hasEnded = error instanceof RefusedByServer && error.reason === 'class ended';
      // A proxy may accept less than the server does.
      if (error instanceof RefusedByServer && error.reason === 'too large')
        return batch.map((): WorkReceipt => 'too large');
      throw error;
    });
    for (const [i, { entry, content }] of batch.entries()) {
      const receipt = receipts[i];
      this.#unreadable.delete(entry.name);
      if (typeof receipt === 'number') this.#ledger.set(entry.name, { ...content, version: receipt });
      else if (receipt === 'too large') this.#setTooLarge(entry.name, content);
    }
    return !receipts.includes('conflict');
  }

  #setTooLarge(name: string, content: Fingerprint | undefined): void {
    const all = new Map(this.tooLarge.peek());
    if (content) this.tooLarge.value = all.set(name, content);
    else if (all.delete(name)) this.tooLarge.value = all;
  }
}
