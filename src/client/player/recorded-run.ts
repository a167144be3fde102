import type { View } from '../../lab/index.ts';
import type { Continuation, RecordedCommand, RecordedDetails, RunRecording } from '../../lab/recording/types.ts';
import { apply } from '../../lab/view/patch.ts';
import { HistoryRecorder } from '../history/recorder.ts';
import type { History } from '../history/types.ts';
import type { Micros } from '../phase.ts';

/** All that a diagram needs of one moment, besides its history. */
export interface RecordedMoment {
  readonly view: View;
  readonly details: RecordedDetails;
  /** The latest command. */
  readonly command: RecordedCommand | undefined;
}

/** What is known of a recording that is still being made. */
export interface Unfinished {
  readonly expectedEnd: Micros | undefined;
}

/** A recording that can be read at any moment. Its states share whatever they have in common, so all are kept. */
export class RecordedRun {
  readonly from: Micros;
  /** Its end or, while that isn't known, `recordedUntil`. */
  readonly until: Micros;
  /** The earliest moment that History can lead to. */
  readonly since: Micros;
  readonly recordedUntil: Micros;
  readonly isComplete: boolean;
  readonly #times: Micros[];
  readonly #states: RecordedMoment[];
  /** A history, and the number of states that have gone into it. */
  #written = { history: new HistoryRecorder(), count: 0 };

  /** A continuation names the run that it goes on from, which stays as it is. */
  constructor(content: RunRecording | (Continuation & { readonly before: RecordedRun }), unfinished?: Unfinished) {
    const { until, changes } = content;
    if ('before' in content) {
      const { before } = content;
      [this.from, this.since] = [before.from, before.since];
      [this.#times, this.#states] = [[...before.#times], [...before.#states]];
    } else {
      const { from, since = from, view, details } = content;
      [this.from, this.since] = [from, since];
      [this.#times, this.#states] = [[since], [{ view, details, command: undefined }]];
    }
    this.recordedUntil = until;
    this.until = Math.max(until, unfinished?.expectedEnd ?? until);
    this.isComplete = unfinished === undefined;
    let state = this.#states.at(-1)!;
    for (const change of changes) {
      state = {
        view: apply(state.view, change.view ?? []),
        details: apply(state.details, change.details ?? []),
        command: change.command && change.command.id >= (state.command?.id ?? 0) ? change.command : state.command,
      };
      this.#times.push(change.at);
      this.#states.push(state);
    }
  }

  /** Every view, in order. */
  get views(): View[] {
    return [...new Set(this.#states.map(({ view }) => view))];
  }

  /** The view after each change, with its time. */
  get timedViews(): { at: Micros; view: View }[] {
    return this.#states.map(({ view }, i) => ({ at: this.#times[i]!, view }));
  }

  momentAt(at: Micros): RecordedMoment {
    const state = this.#states[this.#indexAt(at)]!;
    const now = Math.min(Math.max(at, this.since), this.recordedUntil);
    return { ...state, view: { ...state.view, clock: { ...state.view.clock, now } } };
  }

  /** It's only valid until the next call, which may write on in it. */
  historyAt(at: Micros): History {
    const count = this.#indexAt(at) + 1;
    if (count < this.#written.count) this.#written = { history: new HistoryRecorder(), count: 0 };
    const { history } = this.#written;
    for (let i = this.#written.count; i < count; i++) {
      const [{ view, command }, before] = [this.#states[i]!, this.#states[i - 1]];
      if (command && command.id !== before?.command?.id) history.noteCommand(command.at, command.text);
      if (view !== before?.view) history.noteView(view);
    }
    this.#written.count = count;
    return history;
  }

  #indexAt(at: Micros): number {
    return Math.max(
      0,
      this.#times.findLastIndex((time) => time <= at),
    );
  }
}
