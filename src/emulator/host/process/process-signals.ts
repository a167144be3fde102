import { wait, type Co, type Resume, type Routine } from '../../sim/index.ts';
import { defaultAction, signalNumber, Interrupted, type Signal } from './signals.ts';
import type { ExitStatus, Process } from '../types.ts';
import type { HostEvent } from '../trace-events.ts';

export type Disposition = Parameters<Process['trap']>[1];

/** What signals act on. */
interface Target extends Pick<Process, 'pid' | 'exit' | 'clock' | 'space'> {
  readonly routines: readonly [main: Routine, ...threads: Routine[]];
  finish: (status: ExitStatus) => void;
}

export const statusAfter = (signal: Signal): ExitStatus => ({ code: 128 + signalNumber(signal), signal });

/** How a process reacts to signals, and who waits for it to stop or end. */
export class SignalsOfProcess {
  readonly dispositions = new Map<Signal, Disposition>();
  readonly #watchers = new Set<{ untraced: boolean; resume: Resume<ExitStatus> }>();
  readonly #target: Target;

  constructor(target: Target, parent: SignalsOfProcess | undefined) {
    this.#target = target;
    for (const [signal, how] of parent?.dispositions ?? []) if (how === 'ignore') this.dispositions.set(signal, how);
  }

  /** Delivers a signal. `outside`: from the host or the engine; only those can kill or stop a pid 1. */
  deliver(signal: Signal, outside: boolean): void {
    const target = this.#target;
    if (target.exit) return;
    const init = target.pid === 1;
    if (init && signal !== 'SIGCHLD')
      target.clock.trace?.record<HostEvent>({ kind: 'signal', about: target.space.id, signal });
    if (signal === 'SIGKILL' || signal === 'SIGSTOP') {
      if (init && !outside) return;
      if (signal === 'SIGKILL') target.finish(statusAfter(signal));
      else this.#stop(signal);
      return;
    }
    if (signal === 'SIGCONT') for (const routine of target.routines) routine.continue();
    const how = this.dispositions.get(signal) ?? 'default';
    if (typeof how === 'function') how();
    else if (how === 'throw') target.routines[0].interrupt(new Interrupted(signal));
    else if (how === 'default' && !init) this.#act(signal);
  }

  /** Waits until the process ends or, if `untraced`, is stopped. */
  watch(untraced: boolean): Co<ExitStatus> {
    return wait<ExitStatus>((resume) => {
      const entry = { untraced, resume };
      this.#watchers.add(entry);
      return () => this.#watchers.delete(entry);
    });
  }

  reportExit(status: ExitStatus): void {
    for (const watcher of this.#watchers) watcher.resume.value(status);
  }

  #act(signal: Signal): void {
    const action = defaultAction(signal);
    if (action === 'end') this.#target.routines[0].interrupt(new Interrupted(signal));
    // Stop the process only if its parent waits for that: otherwise nothing would continue it (Linux does not stop an
    // orphaned process group).
    else if (action === 'stop' && [...this.#watchers].some((watcher) => watcher.untraced)) this.#stop(signal);
  }

  #stop(signal: Signal): void {
    for (const routine of this.#target.routines) routine.stop();
    for (const watcher of [...this.#watchers])
      if (watcher.untraced) {
        this.#watchers.delete(watcher);
        watcher.resume.value({ ...statusAfter(signal), stopped: true });
      }
  }
}
