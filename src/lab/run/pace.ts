import { hour, second, type Micros } from '../../emulator/sim/index.ts';
import { awaitDownload } from './download.ts';
import type { Execution, ExecuteOptions } from './exec.ts';
import type { Lab } from '../lab.ts';
import type { DownloadDelay, Probe, ProbeMoment, ProbeResult } from '../port.ts';

/* Advances a lab in step with real time. The emulator itself never reads real time or awaits a promise. */

/**
 * Awaits the imports that hold a lab, so that its time can continue.
 * @throws the error of a failed import. The lab then stays held, and another call tries again.
 */
export async function settleHolds(lab: Lab): Promise<void> {
  await Promise.all(
    lab.holds.map(async (hold) => {
      hold.resolve(await hold.start());
      lab.release([hold]);
    }),
  );
}

/** Lets time pass up to `until` as fast as the machine can, and awaits imports on the way. For tests and tools. */
export async function advanceTo(lab: Lab, until: Micros, stop?: () => boolean): Promise<void> {
  while (lab.advance(until, stop) === 'held') await settleHolds(lab);
}

/**
 * Starts a command on a host, as an input of the lab's script, so that a replay runs it too.
 * @throws Error where the lab has no such host
 */
export function startCommand(
  lab: Lab,
  host: string,
  command: string,
  { terminal }: Pick<ExecuteOptions, 'terminal'> = {},
): Execution {
  if (!lab.cluster.machines.has(host)) throw new Error(`no host ${host}`);
  const id = lab.commands.newId();
  let done: { stdout: string; stderr: string; exit: number } | undefined;
  const unsubscribe = lab.output.subscribe((message) => {
    if (message.type !== 'exec.done' || message.id !== id) return;
    done = message;
    unsubscribe();
  });
  lab.input({ type: 'exec', id, host, command, ...(terminal ? { terminal } : {}) });
  const sofar = (): Partial<Execution> => done ?? lab.commands.running(id) ?? {};
  return {
    get stdout() {
      return sofar().stdout ?? '';
    },
    get stderr() {
      return sofar().stderr ?? '';
    },
    get exit() {
      return done?.exit;
    },
    signal: (signal) => lab.input({ type: 'exec.signal', id, signal }),
  };
}

/**
 * Runs a command on a host until it ends. After `limit` microseconds of virtual time it is killed, and `exit` is -1; so
 * it is when the host loses its power.
 * @throws Error where the lab has no such host
 */
export async function runCommand(
  lab: Lab,
  hostName: string,
  command: string,
  { limit = 600 * second, ...options }: Pick<ExecuteOptions, 'terminal'> & { limit?: Micros } = {},
): Promise<{ stdout: string; stderr: string; exit: number }> {
  const execution = startCommand(lab, hostName, command, options);
  const host = lab.cluster.machines.get(hostName)?.host;
  await advanceTo(lab, lab.now + limit, () => execution.exit !== undefined || !host?.powered);
  const { stdout, stderr, exit = -1 } = execution;
  if (execution.exit === undefined) execution.signal('SIGKILL');
  return { stdout, stderr, exit };
}

/** Milliseconds of real time that one slice of work may take before the session handles new messages. */
const sliceLimit = 8;
/** Milliseconds between two reports on the way to the goal of `runTo`, at first and at most. Each costs the page a frame. */
const [firstReport, slowestReport] = [200, 1000];
/**
 * Above these rates, time pauses after `idleLimit` without an input, so that no script takes minutes to replay. Programs
 * outside a served lab can use it without making inputs, so it gets more room than the lab of a page.
 */
const fastRate = { page: 1, served: 60 };
const idleLimit: Micros = hour;

/** Work in a copy of a lab. It yields the copy whenever that holds for an import, or has to pause. */
type CopyWork<Result> = Generator<Lab, Result>;

/** Carries out probes: see probe.ts. */
export const probeInSlices = (
  lab: Lab,
  { probes, at }: { readonly probes: readonly Probe[]; readonly at?: ProbeMoment },
  isWanted: () => boolean = () => true,
): Promise<ProbeResult[] | undefined> =>
  inSlices(async (shouldPause) => (await import('./probe.ts')).runProbes(lab, probes, at, shouldPause), isWanted);

/**
 * Does work in slices, so that the lab and its messages go on meanwhile. Resolves to undefined if the work fails, or if
 * `isWanted` returns false before it's done.
 */
export async function inSlices<Result>(
  start: (shouldPause: () => boolean) => Promise<CopyWork<Result>>,
  isWanted: () => boolean,
  onPause?: (copy: Lab) => void,
): Promise<Result | undefined> {
  try {
    let began = 0;
    const work = await start(() => performance.now() - began > sliceLimit);
    while (isWanted()) {
      // Browsers delay a chain of timers by 4 ms each. That passes during the work if the next timer is set first.
      const pause = new Promise((resume) => setTimeout(resume));
      began = performance.now();
      const next = work.next();
      if (next.done) return next.value;
      onPause?.(next.value);
      await settleHolds(next.value);
      await pause;
    }
  } catch {
    // The learner's own lab is not affected, and the caller will ask again.
  }
  return undefined;
}

/**
 * Lets a lab's time follow the wall clock at a rate. If the machine is too slow for a while, the lab's clock falls
 * behind, which does not matter on a page. With `since`, it catches up, because programs outside the lab compare its
 * times with their own.
 */
export class Pace {
  /** Makes a lab that runs faster than real time ignore its rate, and run as fast as it can. */
  isRushing = false;
  readonly #lab: Lab;
  readonly #afterSlice: () => void;
  readonly #onError: (error: unknown) => void;
  readonly #keepsUp: boolean;
  #disposed = false;
  #rate = 1;
  #rateEnd: Micros = Infinity;
  /** The virtual and the real time of the same moment, from which the target is computed. */
  #anchor: { virtual: Micros; real: number };
  #lastInput: Micros;
  #goal: Micros | undefined;
  /** On the way to a goal: the real time of the last report, or of the start, and the pause until the next one. */
  #report = { at: 0, pause: firstReport };
  #working = false;
  #download: DownloadDelay | undefined;
  /** Time stands still until the next input or rate. */
  #stopped = false;
  /** Time waits for an input, because it has passed `idleLimit` without one, or because it rests. */
  #idle = false;
  #isRestDue: (() => boolean) | undefined;
  #isBlocked = false;
  /** The timer of the next slice: there is never more than one. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param afterSlice called after each slice of work, to send the collected messages; less often on the way to a goal
   * @param onError called when the emulator itself fails; time stands still from then on
   * @param since the real time (as of `Date.now()`) that corresponds to the lab's present time: from then on, the lab's
   * clock catches up after delays
   */
  constructor(lab: Lab, afterSlice: () => void, onError: (error: unknown) => void, since?: number) {
    this.#lab = lab;
    this.#afterSlice = afterSlice;
    this.#onError = onError;
    this.#keepsUp = since !== undefined;
    this.#anchor = { virtual: lab.now, real: since ?? this.#real() };
    this.#lastInput = lab.now;
    this.#schedule(0);
  }

  /** Virtual per real time at present. It is also 0 while time waits for an input. */
  get rate(): number {
    return this.#idle ? 0 : this.#rate;
  }

  get isResting(): boolean {
    return this.#idle && this.#rate === 1;
  }

  /**
   * The lab's time. On the way to the goal of `runTo`, it reaches that goal only after the last event there, which may
   * take several slices.
   */
  get now(): Micros {
    return this.#lab.now === this.#goal ? this.#goal - 1 : this.#lab.now;
  }

  /** Why time stands still, if the lab has been waiting for code for long enough to notice. */
  get download(): DownloadDelay | undefined {
    return this.#download;
  }

  /** Whether the lab is on its way to the goal of `runTo`. */
  get isUnderway(): boolean {
    return this.#goal !== undefined;
  }

  /** Virtual per real time, 0 to 1000; 0 pauses. Time doesn't pass `until` before the next rate. */
  setRate(rate: number, until: Micros = Infinity): void {
    this.#rateEnd = until;
    this.#stopped = this.#idle = false;
    this.#tie();
    this.#rate = Math.min(1000, Math.max(0, Number.isFinite(rate) ? rate : 1));
    this.#lastInput = this.#lab.now;
    this.#schedule(0);
  }

  /**
   * Lets time rest until the next input or rate, whenever a condition holds. That only applies at rate 1, since someone
   * who has chosen another wants time to pass.
   */
  restWhen(isDue: (() => boolean) | undefined): void {
    this.#isRestDue = isDue;
    if (this.isResting) this.wake();
  }

  /** Runs up to a time as fast as possible, even after `stop`, then continues at the rate. */
  runTo(until: Micros): void {
    this.#goal = until;
    this.#report = { at: performance.now(), pause: firstReport };
    this.#stopped = false;
    if (this.isResting) this.#idle = false;
    this.#schedule(0);
  }

  /** Call this after an input, which then takes effect at once instead of in the next slice. */
  wake(): void {
    if (this.#stopped || this.#idle) this.#tie();
    this.#stopped = this.#idle = false;
    this.#lastInput = this.#lab.now;
    this.#schedule(0);
  }

  /**
   * Call this before an input from outside: runs the events that are due, as far as they fit into a slice, because the
   * lab's clock may be up to a tenth of a second late between slices. Code that runs in the lab must not call this.
   */
  catchUp(): void {
    if (this.#working || this.#disposed || this.#stopped || this.#idle || this.#goal !== undefined) return;
    const began = performance.now();
    this.#lab.advance(this.#target(this.#real()), () => performance.now() - began > sliceLimit);
  }

  /**
   * Stops time after the present event, until the next input or rate. Has no effect on the way to the goal of `runTo`.
   */
  stop(): void {
    this.#stopped = this.#goal === undefined;
  }

  /** While a lab is blocked, its clock falls behind, as on a slow machine. That doesn't hold up `runTo`. */
  setBlocked(isBlocked: boolean): void {
    if (isBlocked === this.#isBlocked) return;
    this.#isBlocked = isBlocked;
    if (isBlocked) return;
    this.#fallBehind();
    this.#schedule(0);
  }

  /** Stops time for good. */
  dispose(): void {
    this.#disposed = true;
  }

  /**
   * Milliseconds of real time. The clock of `performance` stands still while a machine sleeps, so a lab that catches up
   * uses the date.
   */
  #real(): number {
    return this.#keepsUp ? Date.now() : performance.now();
  }

  #tie(): void {
    this.#anchor = { virtual: this.#lab.now, real: this.#real() };
  }

  /**
   * Called when the machine was too slow, or waited for code: the lab's clock stays behind, unless it catches up. It
   * can do so only at rate 1, at which the right time is known.
   */
  #fallBehind(): void {
    if (!this.#keepsUp || this.#rate !== 1) this.#tie();
  }

  #schedule(delay: number): void {
    if (this.#timer !== undefined && delay > 0) return;
    // Replace a pending timer: a second one would start a loop of its own.
    this.#cancelTimer();
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#slice().catch((error: unknown) => {
        this.dispose();
        this.#onError(error);
      });
    }, delay);
  }

  #cancelTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  async #slice(): Promise<void> {
    if (this.#working || this.#disposed || this.#stopped || (this.#isBlocked && this.#goal === undefined)) return;
    this.#working = true;
    // Browsers delay a chain of timers by 4 ms each. That passes during the work if the next timer is set first.
    this.#schedule(0);
    const [timer, began] = [this.#timer, performance.now()];
    const target = this.#goal ?? this.#target(this.#real());
    const came = this.#lab.advance(target, () => this.#stopped || performance.now() - began > sliceLimit);
    if (came === 'held') await this.#waitForCode();
    if (came === 'reached' && this.#timer === timer) this.#cancelTimer();
    if (came === 'reached' && this.#goal !== undefined) {
      this.#goal = undefined;
      this.#lastInput = this.#lab.now;
      this.#tie();
    } else if (came === 'reached')
      this.#idle = this.#lab.now >= this.#end() || (this.#rate === 1 && !!this.#isRestDue?.());
    this.#working = false;
    const isOnItsWay = this.#goal !== undefined || (this.isRushing && came !== 'reached');
    if (!isOnItsWay || began - this.#report.at > this.#report.pause) {
      this.#report = { at: began, pause: Math.min(2 * this.#report.pause, slowestReport) };
      this.#afterSlice();
    }
    if (came === 'stopped' && this.#goal === undefined) this.#fallBehind();
    if (came === 'reached' && this.rate > 0) this.#schedule(this.#untilNext());
    else if (came !== 'reached' && this.#timer === undefined) this.#schedule(0);
  }

  async #waitForCode(): Promise<void> {
    const report = (delay: DownloadDelay | undefined): void => {
      this.#download = delay;
      this.#afterSlice();
    };
    await awaitDownload(
      () => settleHolds(this.#lab),
      report,
      () => !this.#disposed,
    );
    this.#fallBehind();
  }

  #target(real: number): Micros {
    if (this.isRushing && this.#end() < Infinity) return Math.max(this.#end(), this.#lab.now);
    // `advanceTo` may have moved the lab's time ahead of the wall clock: continue from there instead of waiting for the
    // wall clock.
    if (this.#anchor.virtual + (real - this.#anchor.real) * 1000 * this.#rate < this.#lab.now) this.#tie();
    const target = this.#anchor.virtual + Math.floor((real - this.#anchor.real) * 1000 * this.#rate);
    return Math.max(Math.min(target, this.#end()), this.#lab.now);
  }

  /** The time at which the lab pauses by itself. */
  #end(): Micros {
    const isFast = this.#rate > fastRate[this.#keepsUp ? 'served' : 'page'];
    return Math.min(this.#rateEnd, isFast ? this.#lastInput + idleLimit : Infinity);
  }

  /** Real milliseconds until the next event is due, at most a tenth of a second so that the clock on the page moves. */
  #untilNext(): number {
    const next = this.#lab.cluster.clock.next();
    const longest = 100;
    if (next === undefined || this.rate === 0) return longest;
    return Math.min(longest, Math.max(1, (next - this.#lab.now) / 1000 / this.#rate));
  }
}
