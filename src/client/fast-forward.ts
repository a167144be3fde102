import { signal } from '@preact/signals-core';
import type { View } from '../lab/index.ts';
import { unsettled } from '../lessons/run/waiting.ts';
import { second } from '../lab/time.ts';
import type { LabController } from './controller.ts';
import type { Micros } from './phase.ts';
import type { LabRun } from './run.ts';

/** Fast-forwarding ends when the cluster has been neither busy nor changing for `quietTime`, or at the limit. */
const [quietTime, limit] = [2 * second, 120 * second];
/** The page does not offer to skip a shorter wait. */
const longWait = 3 * second;

/** For a restart policy's delay, or for a `sleep` in a terminal. */
const isWaiting = ({ containers, terminals }: View): boolean =>
  Object.values(containers).some(({ state }) => state === 'restarting') ||
  Object.values(terminals).some(({ running, backgroundJobs = [] }) =>
    [running, ...backgroundJobs].some((command) => command.startsWith('sleep ')),
  );

/** Runs time fast until the cluster has finished its work, and any `sleep` is over. */
export class FastForward {
  /** The cluster has been busy for a while, so the learner can only wait. */
  readonly isWorthIt = signal(false);
  readonly #lab: LabController;
  readonly #onEnd: (hasSettled: boolean) => void;
  #began: Micros = 0;

  constructor(lab: LabController, onEnd: (hasSettled: boolean) => void) {
    this.#lab = lab;
    this.#onEnd = onEnd;
    lab.eachRun((run) => this.#follow(run));
  }

  toggle(): void {
    const { time, run, isReady } = this.#lab;
    this.#began = run?.now ?? 0;
    time.setFastForwarding(isReady && !time.isFastForwarding);
  }

  #follow(run: LabRun): void {
    const { time } = this.#lab;
    this.isWorthIt.value = false;
    /** `since`: when the cluster became busy, or when it last changed. */
    let last: { since: Micros; isBusy: boolean; swarm: View['swarm'] } | undefined;
    run.on('view', (view) => {
      if (this.#lab.isReplaying) return;
      const [{ now }, { swarm }, isBusy] = [view.clock, view, unsettled(view) || isWaiting(view)];
      const since = last && last.isBusy === isBusy && (isBusy || last.swarm === swarm) ? last.since : now;
      last = { since, isBusy, swarm };
      // Containers often sleep, so a countdown alone is no reason to offer this.
      this.isWorthIt.value = isBusy && now - since >= longWait;
      const hasSettled = !isBusy && !run.isCountingDown && now - Math.max(since, this.#began) >= quietTime;
      if (!time.isFastForwarding || (!hasSettled && now - this.#began < limit)) return;
      time.setFastForwarding(false);
      this.#onEnd(hasSettled);
    });
  }
}
