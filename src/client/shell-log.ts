import { signal } from '@preact/signals-core';
import type { LabController } from './controller.ts';
import type { LabRun } from './run.ts';
import type { ShellReport } from './typed-commands.ts';

/** Collects what a lab's shells report about their commands. */
export class ShellLog {
  /** Counts the reports of a live lab. Those of a replay need no redraw each. */
  readonly #revision = signal(0);
  #current: ShellReport[] = [];
  /** The reports from before the learner went back, which also cover what the run has yet to reach. */
  #ahead: readonly ShellReport[] | undefined;
  #run: LabRun | undefined;

  constructor(lab: LabController) {
    lab.eachRun((run) => this.#follow(run));
  }

  /** The reports for the lab's whole script; undefined if no run has reached its end yet. */
  get reports(): readonly ShellReport[] | undefined {
    // Reading the signal subscribes the caller to it.
    const [, run] = [this.#revision.value, this.#run];
    if (!run?.recording) return this.#current;
    return this.#ahead ?? (run.lines.length >= run.recording.lines.length ? this.#current : undefined);
  }

  #follow(run: LabRun): void {
    const { lines = [], now = 0 } = run.recording ?? {};
    const isKept = ({ lineCount, at }: ShellReport): boolean => lineCount <= lines.length && at <= now;
    this.#ahead = run.origin === 'rewind' ? this.reports?.filter(isKept) : undefined;
    this.#run = run;
    const reports: ShellReport[] = (this.#current = []);
    const terminals = new Map<number, string>();
    run.on('message', (message) => {
      if (message.type !== 'command' && message.type !== 'command.done') return;
      const started = message.type === 'command' ? message : undefined;
      if (started) terminals.set(started.id, started.terminal);
      const exit = message.type === 'command.done' ? message.exit : undefined;
      reports.push({
        lineCount: run.lines.length,
        at: message.at,
        terminal: terminals.get(message.id)!,
        started,
        exit,
      });
      if (!run.recording) this.#revision.value++;
    });
  }
}
