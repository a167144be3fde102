import { signal } from '@preact/signals-core';
import type { Input } from '../../lab/index.ts';
import { isByLearner } from '../script.ts';
import { problemOf, type StorageProblem } from './backend.ts';
import type { LabStore } from './lab-store.ts';
import { versionOf, type LabWrite } from './lab-write.ts';
import { earlierKey, type EarlierLab, type SavedLab } from './saved-lab.ts';
import type { Version } from './write-rule.ts';

/** Messages between the tabs of one browser. A BroadcastChannel also works over plain http, where Web Locks do not. */
export interface TabChannel {
  postMessage: (name: string) => void;
  addEventListener: (type: 'message', listener: (event: { data: unknown }) => void) => void;
}

/**
 * A lab beyond these limits would take too long to replay. They count work, not time: an idle swarm of three hosts runs
 * about 10,000 events an hour.
 */
const limits = { lines: 20_000, events: 5_000_000 };

/** A tab sends a lab's name when it opens the lab, and this when it leaves without having worked in it. */
const leftUntouched = (name: string): string => `left ${name}`;

const lastWorkIn = ({ lines }: SavedLab): string => JSON.stringify(lines.findLast(isByLearner) ?? null);

/**
 * Keeps one page's lab in the store. Writes wait in an outbox until storage has taken them, so a write that fails is
 * reported and tried again, and a page that closes can hand its outbox to the journal.
 */
export class Autosave {
  /** Why the latest work is not stored; undefined if it is. */
  readonly problem = signal<StorageProblem | undefined>(undefined);
  /** The lab has outgrown the limits. Its last saved state stays. */
  readonly isTooLarge = signal(false);
  /** Another tab has opened the lab since. Work in this tab is then saved as an earlier lab. */
  readonly isOpenElsewhere = signal(false);
  /** A newer copy is replacing the lab. The code that brings that copy shows its own notice. */
  readonly isSuperseded = signal(false);
  /** The earlier labs, newest first. */
  readonly earlier = signal<readonly EarlierLab[]>([]);
  readonly #store: LabStore;
  #name: string;
  readonly #tabs: TabChannel | undefined;
  #outbox: LabWrite[] = [];
  #writing: LabWrite | undefined;
  #flushing: Promise<void> | undefined;
  /** The page's lab as it was last loaded or put into the outbox. */
  #latest: { lab: SavedLab; version: Version } | undefined;
  /** The last lab that storage is known to have. */
  #stored: SavedLab | undefined;
  #lastStamp = 0;
  /** The last work in the lab that the page has continued, if any. */
  #loadedWork: string | undefined;
  /** The tabs that have opened the lab since this one, and haven't left it untouched. */
  #laterTabs = 0;
  #hasHandedBack = false;
  /** The number of lines at which the lab outgrew the limits. */
  #tooLargeAt = Infinity;

  constructor(store: LabStore, name: string, tabs?: TabChannel) {
    this.#store = store;
    this.#name = name;
    this.#tabs = tabs;
  }

  get name(): string {
    return this.#name;
  }

  /** Follows the lab to the name under which another tab has stored it. */
  rename(name: string): void {
    const from = this.#name;
    const moved = (version: Version): Version => ({
      ...version,
      key: version.key === from ? name : earlierKey(name, version.saved ?? 0),
    });
    this.#name = name;
    this.#latest &&= { ...this.#latest, version: moved(this.#latest.version) };
    this.#outbox = this.#outbox.map((write) =>
      write.name !== from || write === this.#writing
        ? write
        : { ...write, name, replaces: write.replaces && moved(write.replaces) },
    );
    void this.listEarlier();
  }

  /** Makes this the tab that saves the lab, and loads it. Resolves to undefined if there is none, or storage fails. */
  async load(): Promise<SavedLab | undefined> {
    this.#tabs?.addEventListener('message', ({ data }) => {
      if (data === this.name) {
        this.#laterTabs++;
        this.isOpenElsewhere.value = true;
      } else if (data === leftUntouched(this.name) && this.#laterTabs > 0 && --this.#laterTabs === 0) {
        if (!this.isSuperseded.peek()) this.#continueHere();
      }
    });
    this.#tabs?.postMessage(this.name);
    try {
      const lab = await this.#store.load(this.name);
      this.#lastStamp = lab?.saved ?? 0;
      void this.listEarlier();
      return lab;
    } catch (error) {
      this.problem.value = problemOf(error);
      return undefined;
    }
  }

  /** The page continues the loaded lab, so later saves may replace it. */
  adopt(lab: SavedLab): void {
    this.#stored = lab;
    this.#loadedWork = lastWorkIn(lab);
    this.#latest = { lab, version: { key: this.name, saved: lab.saved } };
  }

  /** @param events the number of events that a replay of the lab runs */
  save(lab: SavedLab, events: number): void {
    // A replay counts its events from zero again, so a lab stays too large until it has fewer lines.
    const isTooLarge =
      lab.lines.length > limits.lines || events > limits.events || lab.lines.length >= this.#tooLargeAt;
    this.#tooLargeAt = isTooLarge ? Math.min(this.#tooLargeAt, lab.lines.length) : Infinity;
    this.isTooLarge.value = isTooLarge;
    if (isTooLarge) return;
    const latest = this.#latest?.lab;
    const hasNewLines = latest?.lines.length !== lab.lines.length || latest.lines.at(-1) !== lab.lines.at(-1);
    // A tab in the background adds no earlier lab only because its clock has advanced.
    const hasChanged =
      latest?.now !== lab.now ||
      (['host', 'test'] as const).some((key) => latest.picture?.[key] !== lab.picture?.[key]);
    // Of two devices' labs the newer one is opened, and one that was only looked at mustn't become that.
    const isIdle = latest !== undefined && this.#lastStamp > 0 && lastWorkIn(latest) === lastWorkIn(lab);
    if (hasNewLines || (hasChanged && !this.isOpenElsewhere.peek())) this.#saveVersion(lab, isIdle ? 0 : Date.now());
    else this.#flush();
  }

  /** Turns the saved lab into an earlier lab, because the page is about to start another one. */
  retire(): void {
    const latest = this.#latest;
    this.#latest = undefined;
    this.#tooLargeAt = Infinity;
    this.isTooLarge.value = false;
    if (!latest) return;
    if (latest.version.key !== this.name) void this.listEarlier();
    else if (!this.isOpenElsewhere.peek()) this.#add(this.name, 'earlier', latest.lab, latest.version);
  }

  /** Keeps the saved lab among the earlier ones, because the page is about to cut off its end. */
  keepCopy(): void {
    if (this.#latest?.version.key === this.name) this.#add(this.name, 'earlier', this.#latest.lab);
    else this.#latest = undefined;
  }

  /** Makes an earlier lab the page's lab. */
  switchTo({ key, lab }: EarlierLab): void {
    this.#latest = { lab, version: { key, saved: lab.saved } };
    this.#tooLargeAt = Infinity;
    this.earlier.value = this.earlier.peek().filter((other) => other.key !== key);
    this.#saveVersion(lab);
  }

  /** Stores a lab under a key of its own. */
  saveAs(key: string, lab: SavedLab): void {
    this.#add(key, 'plain', lab);
  }

  /** Stops saving over the lab, so that a newer copy of it can be stored. */
  giveWay(): void {
    this.isSuperseded.value = this.isOpenElsewhere.value = true;
  }

  /** Makes this the tab that saves the lab again. The other tab's work becomes an earlier lab. */
  takeOver(): void {
    this.#tabs?.postMessage(this.name);
    this.#continueHere();
  }

  #continueHere(): void {
    this.#laterTabs = 0;
    this.isSuperseded.value = this.isOpenElsewhere.value = false;
    if (this.#latest) this.#saveVersion(this.#latest.lab);
  }

  /** Resolves when every write has been tried. */
  flushed(): Promise<void> {
    return this.#flushing ?? Promise.resolve();
  }

  /** Hands the outbox and the undelivered inputs to the journal, and an untouched lab back to the tab that had it. */
  suspend(inputs: readonly Input[]): void {
    const { journal } = this.#store;
    journal.addInputs(this.name, inputs);
    for (const write of this.#outbox)
      journal.addWrite(write, this.#outbox.find((other) => replaces(write, other))?.lab ?? this.#stored);
    const isUntouched = inputs.length === 0 && (this.#latest && lastWorkIn(this.#latest.lab)) === this.#loadedWork;
    if (!isUntouched || this.isOpenElsewhere.peek() || this.#hasHandedBack) return;
    this.#hasHandedBack = true;
    this.#tabs?.postMessage(leftUntouched(this.name));
  }

  /** Takes back what `suspend` has handed to the journal, in this page or an earlier one. Returns the inputs. */
  resume(): Input[] {
    if (this.#hasHandedBack) this.#tabs?.postMessage(this.name);
    this.#hasHandedBack = false;
    for (const write of this.#outbox) this.#store.journal.removeWrite(write);
    return this.#store.journal.takeInputs(this.name);
  }

  #saveVersion(lab: SavedLab, time = Date.now()): void {
    const isElsewhere = this.isOpenElsewhere.peek();
    const previous = this.#latest?.version;
    // The other tab has loaded the current lab, so that one must stay.
    const obsolete = isElsewhere && previous?.key === this.name ? undefined : previous;
    const write = this.#add(this.name, isElsewhere ? 'earlier' : 'current', lab, obsolete, time);
    this.#latest = { lab, version: versionOf(write) };
  }

  #add(name: string, as: LabWrite['as'], lab: SavedLab, obsolete?: Version, time = Date.now()): LabWrite {
    // The time identifies the version, so it must grow even if the computer's clock is set back.
    const saved = (this.#lastStamp = Math.max(this.#lastStamp + 1, time));
    const write: LabWrite = { name, as, lab: { ...lab, saved }, replaces: obsolete };
    this.#outbox.push(write);
    this.#merge();
    this.#flush();
    return write;
  }

  /** Drops waiting writes that later ones make obsolete, so that the outbox stays short while storage is slow or full. */
  #merge(): void {
    const merged: LabWrite[] = [];
    for (const write of this.#outbox) {
      const at = merged.findIndex((other) => covers(write, other) && ![write, other].includes(this.#writing!));
      const [obsolete] = at < 0 ? [] : merged.splice(at, 1);
      merged.push(obsolete ? { ...write, replaces: obsolete.replaces } : write);
    }
    this.#outbox = merged;
  }

  #flush(): void {
    if (this.#outbox.length > 0) this.#flushing ??= this.#writeAll();
  }

  async #writeAll(): Promise<void> {
    // A write that fails holds up the later ones of its name: they may remove the work that it was meant to keep.
    const failures = new Map<string, StorageProblem>();
    const next = (): LabWrite | undefined => this.#outbox.find(({ name }) => !failures.has(name));
    for (let write = next(); write; write = next()) {
      this.#writing = write;
      try {
        const hasEarlierChanged = await this.#store.write(write);
        this.#outbox = this.#outbox.filter((other) => other !== write);
        this.#store.journal.removeWrite(write);
        if (write.name === this.name) this.#stored = write.lab;
        if (hasEarlierChanged) await this.listEarlier();
      } catch (error) {
        failures.set(write.name, problemOf(error));
      }
      this.#writing = undefined;
      this.#merge();
    }
    this.#flushing = undefined;
    this.problem.value = this.#outbox.map(({ name }) => failures.get(name)).at(-1);
  }

  /** Reads the list of earlier labs again. */
  async listEarlier(): Promise<void> {
    // If this fails, the list stays as it is. No work is at risk.
    const all = await this.#store.earlierLabs(this.name).catch(() => this.earlier.peek());
    this.#lastStamp = Math.max(this.#lastStamp, all[0]?.lab.saved ?? 0);
    // While the lab is open elsewhere, this tab's own lab is among them.
    const own = [this.#latest?.version, ...this.#outbox.map((write) => write.replaces)];
    this.earlier.value = all.filter(({ key }) => !own.some((version) => version?.key === key));
  }
}

/** Whether a write can take the place of another. One that moves a different lab out of its way must still do so. */
function covers(write: LabWrite, other: LabWrite): boolean {
  const movesAnother = other.as === 'current' && other.replaces?.key !== other.name;
  return replaces(write, other) && (write.as === 'current' || !movesAnother);
}

/** Whether a write makes the version that another one stores obsolete. */
function replaces(write: LabWrite, other: LabWrite): boolean {
  const { key, saved } = versionOf(other);
  return write.replaces?.key === key && write.replaces.saved === saved;
}
