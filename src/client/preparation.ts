import type { FromLab, View } from '../lab/index.ts';
import { runWalkthrough, type WalkthroughRun } from '../lessons/run/run-walkthrough.ts';
import type { Walkthrough } from '../lessons/run/walkthrough.ts';
import type { Micros } from './phase.ts';
import type { LabRun } from './run.ts';

/** The longest time that one command or condition of a preparation may take: half an hour on the lab's clock. */
const timeout: Micros = 1800 * 1_000_000;

/** `failed`: a command of a strict preparation has failed; `endless`: a command or a condition has timed out. */
export type PreparationOutcome = 'done' | 'failed' | 'endless';

interface Options {
  /** Whether a failing command ends the preparation. Solutions of earlier steps may contain commands that fail. */
  readonly isStrict: boolean;
  /** Called when the emulator must be told the rate again. It stops its clock after each command of a preparation. */
  readonly resumeClock: () => void;
}

/** Carries out a walkthrough in a run: the set-up of a new lab, or that of the next step. */
export class Preparation {
  readonly #run: LabRun;
  readonly #walkthrough: (view: View) => Walkthrough<unknown>;
  readonly #options: Options;
  #progress: WalkthroughRun | undefined;
  /** The IDs of the commands that were sent. */
  readonly #commands = new Set<string>();
  /** The number of instructions that have begun, and the time at which the last one did. */
  #latest = { instructions: 0, since: 0 };
  #pendingProbes = 0;
  /** The stage for which the rate was last set. */
  #lastStage: Preparation['stage'] = 'waiting';

  constructor(run: LabRun, walkthrough: (view: View) => Walkthrough<unknown>, options: Options) {
    this.#run = run;
    this.#walkthrough = walkthrough;
    this.#options = options;
  }

  /**
   * `waiting` for the run's first view or for probes, during which the lab's clock stands still; `running` instructions; or
   * `finishing`: the last inputs are on their way.
   */
  get stage(): 'waiting' | 'running' | 'finishing' {
    if (!this.#progress) return 'waiting';
    return this.#progress.done ? 'finishing' : this.isProbing ? 'waiting' : 'running';
  }

  get isProbing(): boolean {
    return this.#pendingProbes > 0;
  }

  /** Call this at the start, and after each message of the run. Returns the outcome once there is one. */
  advance(message?: FromLab): PreparationOutcome | undefined {
    const run = this.#run;
    const { view } = run;
    if (!view) return undefined;
    const isCommandDone = message?.type === 'exec.done';
    if (isCommandDone && this.#options.isStrict && message.exit !== 0 && this.#commands.has(message.id))
      return 'failed';

    const commandsSent = this.#commands.size;
    const progress = (this.#progress ??= this.#start(view));
    if (isCommandDone) progress.finished(message.id, view);
    else if (!progress.done) progress.changed(view);
    for (const request of progress.dueProbes()) {
      this.#pendingProbes++;
      run.probe(request, () => this.#pendingProbes--);
    }
    const stage = this.#lastStage;
    this.#lastStage = this.stage;
    // The next command restarts the clock by itself, so no time passes between two commands.
    if (this.stage !== stage || (isCommandDone && this.#commands.size === commandsSent)) this.#options.resumeClock();

    if (progress.done) return run.isInSync ? 'done' : undefined;
    const { instructions } = progress;
    // The lab may be hours ahead of a busy page, so the time until an input reaches it doesn't count.
    if (instructions !== this.#latest.instructions || !run.isInSync) this.#latest = { instructions, since: run.now };
    return run.now - this.#latest.since > timeout ? 'endless' : undefined;
  }

  #start(view: View): WalkthroughRun {
    return runWalkthrough(this.#walkthrough(view), {
      view,
      send: (input) => {
        if (input.type === 'exec') this.#commands.add(input.id);
        this.#run.send(input);
      },
    });
  }
}
