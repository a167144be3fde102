import { signal } from '@preact/signals';
import { cleanName } from '../../../../text/clean-name.ts';
import type { KeyValueStore } from '../../../../client/storage/backend.ts';
import { second, type Micros } from '../../../../emulator/sim/time.ts';
import { endedAttempt, outcomes, type Ending } from '../../model/shift/attempt.ts';
import { writeShiftHandIn, type Section } from '../../model/shift/hand-in.ts';
import { formatShiftId, parseShiftId, type ShiftId } from '../../model/shift/id.ts';
import { hasFields, isText, isWhole } from '../../../../lab/script/guards.ts';
import type { Script } from '../../../../lab/index.ts';
import { SharingError, toText } from '../../../../sharing/index.ts';
import { SafeStore } from '../../../../ui/storage/safe-store.ts';

/** An incident that has ended. */
export interface FinishedIncident extends Ending {
  /** The attempt, as written by `toText`; empty if it was too large for that. */
  readonly lab: string;
}

interface Stored {
  /** How many incidents the learner has opened. */
  readonly opened: number;
  readonly finished: readonly FinishedIncident[];
}

const prefix = 'swarmbox:shift:';

const isFinished = hasFields({
  outcome: (value) => outcomes.some((outcome) => outcome === value),
  seconds: isWhole(0, Infinity),
  lab: isText,
});
const isStored = hasFields({
  opened: isWhole(0, Infinity),
  finished: (value) => Array.isArray(value) && value.every(isFinished),
});

/** How far the learner is in a shift. It only moves forward, also when several tabs have the shift open. */
export class ShiftProgress {
  readonly shift: ShiftId;
  /** The browser has refused to store the latest change, so it lasts only as long as the page. */
  readonly isUnstored = signal(false);
  readonly #store: SafeStore;
  readonly #key: string;
  readonly #state = signal<Stored>({ opened: 0, finished: [] });

  constructor(shift: ShiftId, store: KeyValueStore) {
    this.shift = shift;
    this.#store = new SafeStore(store);
    this.#key = prefix + formatShiftId(shift);
    this.refresh();
  }

  get finished(): readonly FinishedIncident[] {
    return this.#state.value.finished;
  }

  /** The index of the incident that is open; undefined before the first, between two and after the last. */
  get current(): number | undefined {
    const { opened, finished } = this.#state.value;
    return opened > finished.length && !this.isOver ? finished.length : undefined;
  }

  get isOver(): boolean {
    return this.finished.length >= this.shift.length;
  }

  /** One section for each incident, as in the hand-in file. */
  get sections(): Section[] {
    return Array.from({ length: this.shift.length }, (_, i): Section => {
      const { outcome, lab = '' } = this.finished[i] ?? {};
      return { claim: outcome === undefined ? 'unfinished' : lab === '' ? 'tooLarge' : outcome, lab };
    });
  }

  /** @param leftOut the indexes of incidents to hand in as unfinished */
  handInFile(name: string, leftOut: readonly number[] = []): string {
    const sections = this.sections.map((each, i): Section =>
      leftOut.includes(i) ? { claim: 'unfinished', lab: '' } : each,
    );
    return writeShiftHandIn({ name: cleanName(name), shift: this.shift, sections });
  }

  /** Opens the next incident. */
  openNext(): void {
    this.refresh();
    this.#write({ finished: this.finished, opened: Math.min(this.finished.length + 1, this.shift.length) });
  }

  /**
   * Records the attempt at an incident, if its script has ended. The first ending is final.
   * @param took the time on the learner's clock, if that stopped before the script ended
   */
  async finish(index: number, { header, lines: all }: Script, took?: Micros): Promise<void> {
    const attempt = endedAttempt(all);
    if (!attempt) return;
    const { outcome, lines } = attempt;
    const seconds = took === undefined ? attempt.seconds : Math.floor(took / second);
    const lab = await toText({ script: { header, lines }, until: lines.at(-1)!.at }).catch((error: unknown) => {
      if (error instanceof SharingError) return '';
      throw error;
    });
    this.refresh();
    if (this.finished.length === index)
      this.#write({ opened: index + 1, finished: [...this.finished, { outcome, seconds, lab }] });
  }

  /** Takes over what another tab has stored, if that tab is further along. */
  refresh(): void {
    const stored = this.#store.readJson(this.#key);
    if (!isStored(stored)) return;
    const steps = ({ opened, finished }: Stored): number => opened + finished.length;
    if (steps(stored as Stored) > steps(this.#state.peek())) this.#state.value = stored as Stored;
  }

  #write(state: Stored): void {
    this.#state.value = state;
    this.isUnstored.value = !this.#store.writeJson(this.#key, state);
  }
}

/** The shifts that have been started in this browser, unfinished ones first. */
export function storedShifts(store: KeyValueStore): ShiftProgress[] {
  try {
    const ids = store.keys().flatMap((key) => (key.startsWith(prefix) ? parseShiftId(key.slice(prefix.length)) : []));
    return ids
      .flatMap((id) => (typeof id === 'string' ? [] : new ShiftProgress(id, store)))
      .sort((a, b) => Number(a.isOver) - Number(b.isOver));
  } catch {
    return [];
  }
}
