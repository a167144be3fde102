import { signal } from '@preact/signals-core';
import type { View } from '../lab/index.ts';
import { unsettled } from '../lab/view/settling.ts';
import { second } from '../lab/time.ts';
import type { LabController } from './controller.ts';
import type { Micros } from './phase.ts';
import type { LabRun } from './run.ts';

/** The cluster has settled once it has been neither busy nor changing for `quietTime`. No skip is longer than `limit`. */
const [quietTime, limit] = [2 * second, 120 * second];
/** The page does not offer to skip a shorter wait. */
const longWait = 3 * second;

const isBusy = (view: View): boolean =>
  unsettled(view) || Object.values(view.containers).some(({ state }) => state === 'restarting');

/**
 * Runs time fast until a wait is over and the cluster has settled. A busy cluster is such a wait. A quiet one waits for
 * whatever happens next, such as the end of a `sleep`.
 */
export class FastForward {
  /** The cluster has been busy for a while, so the learner can only wait. */
  readonly isWorthIt = signal(false);
  readonly #lab: LabController;
  readonly #onEnd: (hasSettled: boolean, idleFor: Micros | undefined) => void;
  /** The latest skip: when it began, and whether there has been anything to wait for. */
  #skip = { began: 0, hasWaited: false };

  /** @param onEnd `idleFor` is the length of a skip in which nothing happened */
  constructor(lab: LabController, onEnd: (hasSettled: boolean, idleFor: Micros | undefined) => void) {
    this.#lab = lab;
    this.#onEnd = onEnd;
    lab.eachRun((run) => this.#follow(run));
  }

  toggle(): void {
    const { time, run, isReady } = this.#lab;
    this.#skip = { began: run?.now ?? 0, hasWaited: false };
    // The page only gets a new view once a second.
    time.setFastForwarding(isReady && !time.isFastForwarding, this.#skip.began + limit + second);
  }

  #follow(run: LabRun): void {
    const { time } = this.#lab;
    this.isWorthIt.value = false;
    let [last, changedAt] = [run.view, run.now];
    let busySince: Micros | undefined;
    const noteChange = (at: Micros): void => {
      changedAt = at;
      // An earlier change comes from the command that was just entered, which may be the start of the wait.
      this.#skip.hasWaited ||= at >= this.#skip.began + quietTime;
    };
    run.on('message', (message) => message.type === 'command.done' && noteChange(message.at));
    run.on('view', (view) => {
      if (this.#lab.isReplaying) return;
      const { now } = view.clock;
      busySince = isBusy(view) ? (busySince ?? now) : undefined;
      if (busySince !== undefined || view.swarm !== last?.swarm || view.containers !== last?.containers)
        noteChange(now);
      last = view;
      this.isWorthIt.value = now - (busySince ?? now) >= longWait;
      this.#skip.hasWaited ||= busySince !== undefined;
      const isQuiet = now - changedAt >= quietTime;
      if (!time.isFastForwarding || !((isQuiet && this.#skip.hasWaited) || now - this.#skip.began >= limit)) return;
      time.setFastForwarding(false);
      this.#onEnd(isQuiet, this.#skip.hasWaited ? undefined : limit);
    });
  }
}
