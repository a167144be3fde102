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

/**
 * A value that differs from the given one, but does no harm if it's the one that stays stored. Moodle marks values as sent
 * before it sends them, and afterwards sends only changes (`CollectData` in mod/scorm/datamodels/scorm_12.js). So after a
 * failed commit, a value only reaches its server if another has been committed in between.
 */
function nearly(name: string, value: string): string {
  // Scores are compared as numbers.
  if (name.startsWith('cmi.core.score.')) return Math.abs(Number(value) - 0.01).toFixed(2);
  if (name === 'cmi.core.lesson_status') return value === 'incomplete' ? 'browsed' : 'incomplete';
  return name === 'cmi.core.exit' ? '' : `${value} `;
}

/** A learner's session with an LMS. Values that it refuses, as after a sign-in has expired, are sent again. */
export class Session {
  readonly #api: Scorm;
  readonly #onAttempt: (isSaved: boolean) => void;
  readonly #opened = Date.now();
  /** If not, the learner's earlier progress is unknown, and saving could replace it with less. */
  readonly isOpen: boolean;
  #unsaved: Values = {};
  #hasCommitFailed = false;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(api: Scorm, onAttempt: (isSaved: boolean) => void) {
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
    const all = { ...this.#unsaved, ...values };
    const isReady = !this.#hasCommitFailed || this.#commitNearly(all);
    const isAccepted = this.#set({ ...all, 'cmi.core.session_time': timespan(Date.now() - this.#opened) });
    // Commit at once: browsers don't let a page save data while it's being closed.
    this.#hasCommitFailed = !succeeds(() => this.#api.LMSCommit('')) || !isReady;
    const isSaved = isAccepted && !this.#hasCommitFailed;
    this.#unsaved = isSaved ? {} : all;
    if (!isSaved) this.#retry = setTimeout(() => this.record({}), retryEvery);
    this.#onAttempt(isSaved);
  }

  finish(): void {
    this.record({});
    clearTimeout(this.#retry);
    this.#api.LMSFinish('');
  }

  /** Returns whether the LMS has accepted them. It doesn't have to support the score's range. */
  #set(values: Values): boolean {
    const refused = Object.entries(values).filter(
      ([name, value]) => !succeeds(() => this.#api.LMSSetValue(name, value)),
    );
    return refused.every(([name]) => /score\.(min|max)$/.test(name));
  }

  #commitNearly(values: Values): boolean {
    this.#set(Object.fromEntries(Object.entries(values).map(([name, value]) => [name, nearly(name, value)])));
    return succeeds(() => this.#api.LMSCommit(''));
  }
}
