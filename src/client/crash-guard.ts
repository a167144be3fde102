import type { Suspect } from '../lab/port.ts';

/** What a page leaves behind if it dies during or soon after a replay. */
export interface CrashNote {
  readonly suspect?: Suspect | undefined;
}

/** A place for one lab's note. It must be written at once, outlast a crash, and not be shared with other tabs. */
export interface CrashNotes {
  readonly read: () => CrashNote | undefined;
  readonly write: (note: CrashNote | undefined) => void;
}

/** Seconds for which a replayed lab has to run until it counts as harmless. */
const probation = 15;

/** Keeps a lab that has frozen or crashed its page from doing so again each time that it's opened. */
export class CrashGuard {
  readonly #notes: CrashNotes | undefined;
  #earlier: CrashNote | undefined;
  #secondsLeft = 0;

  constructor(notes: CrashNotes | undefined) {
    this.#notes = notes;
    this.#earlier = notes?.read();
  }

  /** The note that the previous page has left, if it died. Only the first call returns it. */
  takeEarlier(): CrashNote | undefined {
    const note = this.#earlier;
    this.#earlier = undefined;
    return note;
  }

  /** A replay begins. */
  arm(): void {
    this.#secondsLeft = probation;
    this.#notes?.write({});
  }

  note(suspect: Suspect): void {
    if (this.#secondsLeft > 0) this.#notes?.write({ suspect });
  }

  /** The lab has been ready for another second. */
  tick(): void {
    if (this.#secondsLeft === 1) this.disarm();
    else if (this.#secondsLeft > 0) this.#secondsLeft--;
  }

  /** The page is closing in good order, or its lab has proved harmless. */
  disarm(): void {
    this.#secondsLeft = 0;
    this.#notes?.write(undefined);
  }
}
