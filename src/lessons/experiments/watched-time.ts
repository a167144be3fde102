import type { Lab, View } from '../../lab/index.ts';
import type { RunRecorder } from '../../lab/recording/recorder.ts';
import { second, type Micros } from '../../lab/time.ts';
import type { LabWork } from '../run/local-lab.ts';

/** Some checks measure time, so they're also judged this often. */
const judgeEvery: Micros = second / 2;
/** A command that computes without end would otherwise take minutes to reach the experiment's end. */
const mostEvents = 1_000_000;

/** Lets a recorded lab's time pass, and shows each of its views to whoever watches. */
export class WatchedTime {
  readonly #lab: Lab;
  readonly #recorder: RunRecorder;
  readonly #watchers = new Set<(view: View) => void>();
  readonly #lastEvent: number;

  constructor(lab: Lab, recorder: RunRecorder) {
    this.#lab = lab;
    this.#recorder = recorder;
    this.#lastEvent = lab.cluster.clock.steps + mostEvents;
    lab.output.subscribe(({ type }) => (type === 'patch' || type === 'command.done') && this.#show());
  }

  get isExhausted(): boolean {
    return this.#lab.cluster.clock.steps > this.#lastEvent;
  }

  watch(watcher: (view: View) => void): () => void {
    this.#watchers.add(watcher);
    watcher(this.#lab.view());
    return () => this.#watchers.delete(watcher);
  }

  *advance(until: Micros, isDone: (view: View) => boolean = () => false): LabWork<void> {
    const lab = this.#lab;
    let hasEnded = false;
    const stopWatching = this.watch((view) => (hasEnded ||= isDone(view)));
    const stop = (): boolean => hasEnded || this.isExhausted;
    while (lab.now < until && !stop()) {
      const next = Math.min(until, lab.now + judgeEvery);
      while (this.#recorder.advance(next, stop) === 'held') yield lab;
      this.#show();
    }
    stopWatching();
  }

  #show(): void {
    for (const watcher of this.#watchers) watcher(this.#lab.view());
  }
}
