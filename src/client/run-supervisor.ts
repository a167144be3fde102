import { signal, type ReadonlySignal } from '@preact/signals-core';
import type { FromLab, HostSpec, LabHeader, ToLab } from '../lab/index.ts';
import type { DownloadDelay } from '../lab/port.ts';
import { hostsAfter } from '../lab/script/added-hosts.ts';
import { isOfOtherVersion } from '../lab/script/header.ts';
import { CrashGuard } from './crash-guard.ts';
import type { LabOptions } from './lab-options.ts';
import { isReady, type Failure, type Micros, type Phase } from './phase.ts';
import { LabRun, type RunOrigin } from './run.ts';
import type { SavedLab } from './storage/saved-lab.ts';
import type { TimeControl } from './time-control.ts';
import { Transport } from './transport.ts';
import { Watchdog, type Pulse } from './watchdog.ts';

/** What runs need from the lab's controller. */
interface Owner {
  readonly phase: ReadonlySignal<Phase>;
  readonly time: TimeControl;
  /** Whether a preparation waits for a probe, so that the lab's clock needn't advance. */
  readonly isProbing: () => boolean;
  /** Called between two runs. */
  readonly onRunEnded: () => void;
  /** Called for each message that the current run has taken. */
  readonly onMessage: (run: LabRun, message: FromLab) => void;
  readonly onFailure: (failure: Failure) => void;
}

/** Starts a lab's runs in a worker, one after another, and notices if that worker hangs or has crashed a page. */
export class RunSupervisor {
  readonly watchdog = new Watchdog(
    () => this.#ping(),
    () => this.#retryStart(),
  );
  /** The lab's time and its actual rate, as the emulator last reported them. */
  readonly clock = signal<{ now: Micros; rate: number; isResting?: true } | undefined>(undefined);
  /** The replay may have led to another state, because another version of the emulator recorded the script. */
  readonly hasDiverged = signal(false);
  /** Why the lab is standing still, while it waits for code that a command needs. */
  readonly download = signal<DownloadDelay | undefined>(undefined);
  readonly hosts = signal<readonly HostSpec[]>([]);
  readonly crashGuard: CrashGuard;
  /** Undefined while the lab is being opened. */
  current: LabRun | undefined;

  readonly #owner: Owner;
  readonly #transport: Transport;
  readonly #listeners = new Set<(run: LabRun) => void>();
  /** Starts the current run again in a new worker. A run gets only one such attempt. */
  #retry: (() => void) | undefined;

  constructor({ header, connect, isReadOnly, crashNotes }: LabOptions, owner: Owner) {
    this.#owner = owner;
    this.hosts.value = header.topology.hosts;
    this.crashGuard = new CrashGuard(isReadOnly ? undefined : crashNotes);
    this.#transport = new Transport(connect, (message) => this.#receive(message));
  }

  open(): void {
    this.#transport.connect();
    this.watchdog.start();
  }

  close(): void {
    this.current?.end();
    this.watchdog.stop();
    this.disconnect();
  }

  /** Ends the worker. The next run gets a new one. */
  disconnect(): void {
    this.#transport.disconnect();
  }

  post(message: ToLab): void {
    this.#transport.post(message);
  }

  eachRun(listener: (run: LabRun) => void): () => void {
    this.#listeners.add(listener);
    if (this.current) listener(this.current);
    return () => this.#listeners.delete(listener);
  }

  announce(run: LabRun): void {
    for (const listener of this.#listeners) listener(run);
  }

  /** Replaces the current run. Without a message for the worker, the new one never starts. */
  start(
    header: LabHeader,
    origin: RunOrigin,
    replay: { readonly recording: SavedLab; readonly until: Micros } | undefined,
    message?: () => Parameters<Transport['start']>[0],
  ): LabRun {
    const recording = replay?.recording;
    const { hosts } = header.topology;
    this.hosts.value = replay
      ? hostsAfter(
          hosts,
          replay.recording.lines.filter(({ at }) => at <= replay.until),
        )
      : hosts;
    // A worker that failed before its first message may never send one, and the watchdog would wait for its download.
    const isDead =
      this.watchdog.isSilent.value || (this.#owner.phase.value.is === 'failed' && this.#transport.messageCount === 0);
    if (isDead) this.disconnect();
    this.watchdog.clear();
    this.current?.end();
    this.#owner.onRunEnded();
    this.#owner.time.setFastForwarding(false);
    this.current = new LabRun(header, origin, (toLab) => this.post(toLab), recording);
    this.clock.value = this.download.value = undefined;
    this.hasDiverged.value = recording !== undefined && isOfOtherVersion(recording.header);
    this.#retry = message && (() => this.#transport.start(message()));
    if (this.#retry) this.#retry();
    else this.disconnect();
    return this.current;
  }

  #receive(message: FromLab): void {
    if (message.type === 'failed')
      return this.#owner.onFailure(
        message.missing ? { kind: 'not-loaded' } : { kind: 'crash', message: message.message },
      );
    const run = this.current;
    if (message.type === 'suspect') {
      if (run) run.suspect = message.suspect;
      return this.crashGuard.note(message.suspect);
    }
    if (message.type === 'script.line') this.hosts.value = hostsAfter(this.hosts.peek(), [message.line]);
    run?.receive(message);
    // A listener may have started another run.
    if (!run || run !== this.current) return;
    if (message.type === 'diverged') this.hasDiverged.value = true;
    if (message.type === 'clock') {
      const { now, rate, isResting } = message;
      this.download.value = message.download;
      const before = this.clock.peek();
      if (before?.now !== now || before.rate !== rate || before.isResting !== isResting)
        this.clock.value = { now, rate, ...(isResting && { isResting }) };
    }
    this.#owner.onMessage(run, message);
  }

  #ping(): Pulse {
    const { phase, time, isProbing } = this.#owner;
    this.post({ type: 'clock.get' });
    if (isReady(phase.value)) this.crashGuard.tick();
    const { is } = phase.value;
    const isOnItsWay = is === 'replaying' || (is === 'preparing' && !isProbing());
    return {
      messageCount: this.#transport.messageCount,
      now: this.current?.now ?? 0,
      isBusy: isOnItsWay && !this.download.peek(),
      isExcused: time.isHidden || is === 'failed' || is === 'opening',
    };
  }

  /** A worker that is still busy with the previous run never starts the current one. A new worker can. */
  #retryStart(): boolean {
    const retry = this.#retry;
    if (!retry || !this.#transport.isStarting) return false;
    this.#retry = undefined;
    this.disconnect();
    retry();
    return true;
  }
}
