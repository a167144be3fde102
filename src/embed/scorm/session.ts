import type { Scorm } from './api.ts';
import { timespan } from './progress.ts';

type Values = Readonly<Record<string, string>>;

/** Milliseconds between two attempts to save what the LMS has refused. */
const retryEvery = 10_000;

/** The standard's answers are strings, but some systems return booleans, or throw when they're offline. */
function succeeds(call: () => unknown): boolean {
  try {
    return String(call()) !== 'false';
  } catch {
    return false;
  }
}

/** A learner's session with an LMS. Values that it hasn't saved, as during an outage, are sent again. */
export class Session {
  readonly #api: Scorm;
  readonly #onAttempt: (isSaved: boolean) => void;
  readonly #merge: (() => Values) | undefined;
  readonly #opened = Date.now();
  /** If not, the learner's earlier progress is unknown, and saving could replace it with less. */
  readonly isOpen: boolean;
  #unsaved: Values = {};
  #retry: ReturnType<typeof setTimeout> | undefined;

  /** @param merge called after the LMS's record was read again. Returns the values that unite it with this page's. */
  constructor(api: Scorm, onAttempt: (isSaved: boolean) => void, merge?: () => Values) {
    this.#merge = merge;
    this.#api = api;
    this.#onAttempt = onAttempt;
    // A session that's already open refuses to be initialized again, but it has a status.
    this.isOpen =
      succeeds(() => api.LMSInitialize('')) || succeeds(() => Boolean(api.LMSGetValue('cmi.core.lesson_status')));
  }

  /** Empty if the session isn't open. */
  read(name: string): string {
    return this.isOpen ? this.#api.LMSGetValue(name) : '';
  }

  record(values: Values): void {
    if (!this.isOpen) return;
    clearTimeout(this.#retry);
    const own = { ...this.#unsaved, ...values };
    const isReloaded = Object.keys(own).length > 0 && this.#api.reload?.();
    const all = { ...own, ...(isReloaded && this.#merge?.()) };
    const isAccepted = this.#set({ ...all, 'cmi.core.session_time': timespan(Date.now() - this.#opened) });
    // Commit at once: browsers don't let a page save data while it's being closed.
    const isCommitted = this.#commit();
    // The time alone isn't worth a warning.
    const isSaved = (isAccepted && isCommitted) || Object.keys(all).length === 0;
    this.#unsaved = isSaved ? {} : all;
    if (!isSaved && !this.#api.signInAddress) this.#retry = setTimeout(() => this.retry(), retryEvery);
    this.#onAttempt(isSaved);
  }

  retry(): void {
    this.record({});
  }

  finish(): void {
    this.record({});
    clearTimeout(this.#retry);
    succeeds(() => this.#api.LMSFinish(''));
  }

  /** Returns whether the LMS has accepted them. It doesn't have to support the score's range. */
  #set(values: Values): boolean {
    const refused = Object.entries(values).filter(
      ([name, value]) => !succeeds(() => this.#api.LMSSetValue(name, value)),
    );
    return refused.every(([name]) => /score\.(min|max)$/.test(name));
  }

  #commit(): boolean {
    const isDoubtful = !this.#api.confirmsCommits && !navigator.onLine;
    return succeeds(() => this.#api.LMSCommit('')) && !isDoubtful;
  }
}
