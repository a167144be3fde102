import { hour, type Micros } from '../../emulator/sim/index.ts';
import type { Lab } from '../lab.ts';
import { isMakingProgress, tasksInProgress } from '../view/settling.ts';
import type { View } from '../view/view.ts';

/**
 * The events that may run after an input. The first lasts an idle swarm of three for an hour, and a crash loop for some
 * twenty minutes. Visitors would spend it after every input, and a project's test replays all that for each drill.
 */
const budget = { alone: 10_000, withVisitors: 1500 };
/** Nothing postpones a rest for longer than this after an input. */
const longestWait: Micros = hour;

/**
 * Decides when a page's clock rests. Every event has to be replayed for each reload, undo and test, so the clock runs
 * until a budget of them is spent. The budget starts at the last input, or at the end of what the learner is waiting for.
 */
export class RestRule {
  /** Set this while a check is waiting for time to pass. */
  isAwaited = false;
  readonly #lab: Lab;
  #input: { at: Micros; steps: number };
  /** The lab's count of events when the learner was last waiting for something. */
  #waitedUntil = 0;
  /** When the budget ran out. */
  #spentAt: Micros | undefined;
  /** By terminal, the ID of its latest command while that runs. So a prompt behind `ssh` isn't a running command. */
  readonly #running = new Map<string, number>();

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#input = { at: lab.now, steps: lab.cluster.clock.steps };
    lab.output.subscribe((message) => {
      if (message.type === 'script.line') this.renew();
      else if (message.type === 'command') this.#running.set(message.terminal, message.id);
      else if (message.type === 'command.done')
        for (const [terminal, id] of this.#running) if (id === message.id) this.#running.delete(terminal);
    });
  }

  /** Starts over, as every input does. */
  renew(): void {
    const { now, steps } = this.#lab.cluster.clock;
    this.#input = { at: now, steps };
    this.#waitedUntil = steps;
    this.#spentAt = undefined;
  }

  /** Call this at least once a virtual second, between two instants. */
  isDue(): boolean {
    const lab = this.#lab;
    if (lab.hasLinesToReplay) return false;
    const [view, { now, steps }] = [lab.view(), lab.cluster.clock];
    const allowed = view.visitors?.state === 'arriving' ? budget.withVisitors : budget.alone;
    if (now >= this.#input.at + longestWait) return steps >= this.#input.steps + allowed;
    if (this.#isLearnerWaiting(view)) this.#waitedUntil = steps;
    if (steps < this.#waitedUntil + allowed) {
      this.#spentAt = undefined;
      return false;
    }
    // Tasks that are on their way get to arrive. Later ones don't count, or a crash loop would never rest.
    const spentAt = (this.#spentAt ??= now);
    return !(view.swarm && tasksInProgress(view.swarm).some(({ createdAt }) => createdAt <= spentAt));
  }

  #isLearnerWaiting(view: View): boolean {
    // A shell that ends or loses power reports nothing.
    const isBusy = (name: string): boolean => {
      const terminal = view.terminals[name];
      return terminal?.idle === false && view.hosts[terminal.host]!.powered;
    };
    const hasCommand = this.#lab.commands.isAnyRunning || [...this.#running.keys()].some(isBusy);
    return hasCommand || this.isAwaited || isMakingProgress(view);
  }
}
