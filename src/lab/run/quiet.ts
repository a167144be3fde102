import { hour, minute, second, type Clock, type Micros } from '../../emulator/sim/index.ts';
import type { Lab } from '../lab.ts';
import type { FromLab } from '../port.ts';
import { mayChangeResults } from '../script/effective-input.ts';
import type { Patch } from '../view/view.ts';
import { CrashLoops } from './crash-loops.ts';

/** How long a lab runs on after the least sign of life, such as a key. */
const patience: Micros = 10 * second;
/** A timer that is set this soon after a change may be its consequence, such as a new container's `sleep 60`. */
const aftermath: Micros = 5 * second;
/** What a timer has started, such as a cron job, gets this long to show. */
const reaction: Micros = 2 * second;
/** Nobody watches an unchanging lab for longer than this. */
const horizon: Micros = 10 * minute;
/** After this long without an input, the learner has left, whatever is still going on. */
const absence: Micros = hour;

/** The parts of the view that keep changing for as long as a site has customers. */
const routine = new Set<unknown>(['clock', 'visitors', 'traffic', 'requests', 'abandonedRequests']);
const isRoutine = ({ path }: Patch): boolean => routine.has(path[0]) || path[2] === 'volumeFiles';

/**
 * Tells when a lab only repeats itself. Heartbeats and health checks never stop, so there's always a timer. But once
 * every timer that was running at the last change has fired without causing another change, the rest are routine. So
 * are the changes of a crash loop, until the learner does something.
 */
export class Quiet {
  readonly #lab: Lab;
  #changedAt: Micros;
  #inputAt: Micros;
  #busyUntil: Micros = 0;
  #crashLoops = new CrashLoops();

  /** @param lab it must publish its view */
  constructor(lab: Lab) {
    this.#lab = lab;
    this.#changedAt = this.#inputAt = lab.now;
    this.stir();
    lab.output.subscribe((message) => this.#note(message));
  }

  #note(message: FromLab): void {
    const { now } = this.#lab;
    if (message.type === 'script.line') this.#inputAt = now;
    if (message.type === 'script.line' || message.type === 'terminal.output') this.stir();
    if (!isChange(message)) return;
    if (message.type === 'patch') this.#crashLoops.note(message.patches);
    else this.#crashLoops = new CrashLoops();
    if (this.#crashLoops.isAnyFound) return;
    this.#changedAt = now;
    this.stir();
  }

  /** Keeps the lab from counting as quiet for a while. */
  stir(span = patience): void {
    this.#busyUntil = Math.max(this.#busyUntil, this.#lab.now + span);
  }

  /** Whether something is waiting for a time within the horizon, such as a script that is in or between its sleeps. */
  get isCountingDown(): boolean {
    const { now, lastCountdown } = this.#lab.cluster.clock;
    const hasJustEnded = now < Math.min(lastCountdown + reaction, this.#changedAt + horizon);
    return hasJustEnded || this.#timers().some(({ isCountdown }) => isCountdown);
  }

  /** Call this at least once a virtual second, between two instants, when all changes have been published. */
  isQuiet(): boolean {
    const { commands, terminals, hasLinesToReplay, now } = this.#lab;
    if (hasLinesToReplay) return false;
    if (now >= this.#inputAt + absence) return true;
    if (this.#timers().some(({ setAt }) => setAt <= this.#changedAt + aftermath)) this.stir(reaction);
    const isBusy =
      this.isCountingDown ||
      commands.isAnyRunning ||
      terminals.hasJobs ||
      Object.values(terminals.view()).some(({ ignoresInput }) => ignoresInput);
    return !isBusy && now >= this.#busyUntil;
  }

  #timers(): ReturnType<Clock['timersDueBy']> {
    return this.#lab.cluster.clock.timersDueBy(this.#changedAt + horizon);
  }
}

export function isChange(message: FromLab): boolean {
  if (message.type === 'patch') return !message.patches.every(isRoutine);
  if (message.type === 'script.line') return mayChangeResults(message.line.input);
  return message.type === 'exec.done' || message.type === 'command.done';
}
