import { computed, signal, type Signal } from '@preact/signals-core';
import { hostsAfter } from '../lab/script/added-hosts.ts';
import { isOfOtherVersion } from '../lab/script/header.ts';
import type { FromLab, HostSpec, Input, LabHeader, LabPort, ScriptLine, ToLab, View } from '../lab/index.ts';
import { isInput, isLine } from '../lab/script/valid-input.ts';
import type { DownloadDelay } from '../lab/port.ts';
import type { Chain, Claim, Counterfactual, WhyQuestion } from '../lab/why/types.ts';
import type { Walkthrough } from '../lessons/run/walkthrough.ts';
import { CrashGuard, type CrashNotes } from './crash-guard.ts';
import { InputQueue, type Reply, type Request } from './input-queue.ts';
import { isReady, nextPhase, scriptEnd, type Failure, type Micros, type Phase, type PhaseEvent } from './phase.ts';
import { Preparation } from './preparation.ts';
import { LabRun, type RunOrigin, type TerminalSize } from './run.ts';
import { isByLearner, isSameLab, sameHeader } from './script.ts';
import { hostOf } from '../lab/script/tabs.ts';
import { Autosave, type TabChannel } from './storage/autosave.ts';
import type { LabStore } from './storage/lab-store.ts';
import { endOf, type EarlierLab, type SavedLab, type Snapshot } from './storage/saved-lab.ts';
import { TimeControl } from './time-control.ts';
import { Transport } from './transport.ts';
import { Watchdog } from './watchdog.ts';

export interface LabOptions {
  readonly header: LabHeader;
  /** The name under which the lab is saved. */
  readonly name: string;
  /** Starts an emulator. */
  readonly connect: () => LabPort;
  readonly store: LabStore;
  /** Connects the tabs that share the store. */
  readonly tabs?: TabChannel | undefined;
  /** The state in which the lab begins, also after a reset: a shared lab, for example. */
  readonly start?: SavedLab | undefined;
  /** The moment of `start` at which the lab opens, paused. By default it opens at the end, and runs. */
  readonly startAt?: Micros | undefined;
  /** Whether the lab refuses all input, because it belongs to someone else. Its timeline still works. */
  readonly isReadOnly?: boolean | undefined;
  readonly crashNotes?: CrashNotes | undefined;
}

/** What a page does with its lab besides running it. */
export interface LabPlan {
  /** Whether no saved lab is expected. A new lab then starts at once, instead of waiting for storage. */
  readonly isFirstVisit?: boolean;
  /** Whether the page wants to continue this saved lab. By default it does. */
  readonly accepts?: (saved: SavedLab) => boolean;
  /** Sets up each new lab. */
  readonly setUp?: (view: View) => Walkthrough<unknown>;
  /** What the page shows of the lab, to be saved with it. */
  readonly snapshot?: () => Snapshot;
}

/** The size of a terminal that has no screen yet. Its width fits a `docker swarm join` line. */
export const defaultTerminalSize: TerminalSize = { cols: 135, rows: 24 };
/** The speed of time during a preparation. */
const preparationRate = 1000;
/** Milliseconds from an input until the lab is saved. */
const saveDelay = 500;

/**
 * Owns a lab: its emulator, phase, queued input, history and storage. Every page that shows a lab constructs one. Its
 * getters read signals, so a component that uses them is redrawn when they change.
 */
export class LabController {
  readonly time = new TimeControl(() => this.#sendRate());
  readonly queue = new InputQueue();
  readonly autosave: Autosave;
  readonly watchdog = new Watchdog(
    () => this.#ping(),
    () => this.#retryStart(),
  );
  /** The lab's time and its actual rate, as the emulator last reported them. */
  readonly clock = signal<{ now: Micros; rate: number } | undefined>(undefined);
  /** The replay may have led to another state, because another version of the emulator recorded the script. */
  readonly hasDiverged = signal(false);
  /** Why the lab is standing still, while it waits for code that a command needs. */
  readonly download = signal<DownloadDelay | undefined>(undefined);

  readonly #options: LabOptions;
  readonly #transport: Transport;
  readonly #crashGuard: CrashGuard;
  readonly #header: Signal<LabHeader>;
  readonly #phase = signal<Phase>({ is: 'opening' });
  readonly #hosts = signal<readonly HostSpec[]>([]);
  readonly #isStopped = computed(() => this.clock.value?.rate === 0);
  /** Counts changes of the script, at most one per `saveDelay`. */
  readonly #revision = signal(0);
  /** During a visit to the past, the moment to return to. */
  readonly #visitedFrom = signal<Micros | undefined>(undefined);
  readonly #runListeners = new Set<(run: LabRun) => void>();
  #plan: LabPlan = {};
  #opened: Promise<void> | undefined;
  #run: LabRun | undefined;
  /** Starts the current run again in a new worker. A run gets only one such attempt. */
  #retry: (() => void) | undefined;
  /** `before` is the learner's lab as it was before the preparation; a new lab has none. */
  #preparing: { preparation: Preparation; before?: SavedLab; onFailure: () => void } | undefined;
  #saveTimer: ReturnType<typeof setTimeout> | undefined;
  #questionCount = 0;

  constructor(options: LabOptions) {
    this.#header = signal(options.header);
    this.#options = options;
    this.#crashGuard = new CrashGuard(options.isReadOnly ? undefined : options.crashNotes);
    this.#hosts.value = options.header.topology.hosts;
    this.#transport = new Transport(options.connect, (message) => this.#receive(message));
    this.autosave = new Autosave(options.store, options.name, options.tabs);
  }

  /** The header of the current lab: the page's, but with the engine that the lab was started on. */
  get header(): LabHeader {
    return this.#header.value;
  }

  /** Whether the lab was started on another engine than a new lab would have here. */
  get hasOtherEngine(): boolean {
    return this.header.topology.engine !== this.#options.header.topology.engine;
  }

  get phase(): Phase {
    return this.#phase.value;
  }

  /** The lab's hosts, including those that were added up to the moment that it shows. */
  get hosts(): readonly HostSpec[] {
    return this.#hosts.value;
  }

  get isReady(): boolean {
    return isReady(this.phase);
  }

  /** Whether the lab is on its way to a moment of a script. Nothing that happens on the way is shown. */
  get isReplaying(): boolean {
    return this.phase.is === 'replaying';
  }

  /** Whether the lab's clock stands still, for whatever reason. */
  get isStopped(): boolean {
    return this.#isStopped.value;
  }

  /** Starts another emulator, in the way in which this lab starts its own. */
  get connect(): () => LabPort {
    return this.#options.connect;
  }

  get isReadOnly(): boolean {
    return this.#options.isReadOnly ?? false;
  }

  /** The current run; undefined while the lab is being opened. */
  get run(): LabRun | undefined {
    return this.#run;
  }

  /** The lab's whole script, including the part that a replay has yet to reach. */
  get lines(): readonly ScriptLine[] {
    // Reading both signals subscribes the caller to them.
    const [, phase] = [this.#revision.value, this.phase];
    const run = this.#run;
    if (!run) return [];
    // Keys that a broken emulator never took must not hide the command that broke it.
    const isBroken = phase.is === 'failed' || this.watchdog.isSilent.value;
    return run.recording?.lines ?? (isBroken ? run.lines : run.linesWithInFlight());
  }

  /** What the lab will look like at the end of the current replay, if that is known. */
  get snapshot(): Snapshot | undefined {
    const { phase } = this;
    return phase.is === 'replaying' && phase.end === undefined ? this.#run?.recording?.picture : undefined;
  }

  /** Calls the listener with the current run, if there is one, and with each later run before it starts. */
  eachRun(listener: (run: LabRun) => void): () => void {
    this.#runListeners.add(listener);
    if (this.#run) listener(this.#run);
    return () => this.#runListeners.delete(listener);
  }

  /** Opens the lab as the learner left it, or a new one. */
  open(plan: LabPlan = {}): Promise<void> {
    this.#plan = plan;
    this.#transport.connect();
    this.watchdog.start();
    this.resume();
    if (plan.isFirstVisit) this.#begin();
    const early = this.#run;
    return (this.#opened = this.autosave.load().then((saved) => {
      // A saved lab that turns up late is still opened, unless the learner has begun to work in the new one.
      if (this.phase.is === 'closed' || this.#run !== early || early?.hasWork) return;
      const fits = saved && isSameLab(saved.header, this.header) && saved.lines.some(isByLearner);
      if (!fits || plan.accepts?.(saved) === false) return early ? undefined : this.#begin();
      this.autosave.adopt(saved);
      this.#replay('restore', saved);
    }));
  }

  /** Starts over. The current lab becomes an earlier lab. */
  restart(): void {
    if (this.phase.is === 'opening') return void this.#opened?.then(() => this.restart());
    if (this.phase.is === 'closed') return;
    void this.save();
    this.autosave.retire();
    this.#begin();
  }

  /** Replaces the script with its first lines, and replays them up to a time. A copy becomes an earlier lab. */
  rewind(lineCount: number, until: Micros, { keepsCopy = false } = {}): void {
    if (!this.#run || this.phase.is === 'closed') return;
    void this.save();
    const lines = this.lines.slice(0, lineCount);
    // If no work is left, saving keeps the copy.
    if (keepsCopy && lines.some(isByLearner)) this.autosave.keepCopy();
    this.queue.dropSeeks();
    this.#replay('rewind', { header: this.header, lines, now: until });
    void this.save();
  }

  /** Continues the lab in a new emulator. A preparation that was under way begins again. */
  replaceEmulator(): void {
    const run = this.#run;
    if (!run || this.phase.is === 'closed') return;
    const lab = this.#preparing ? this.#preparing.before : this.#asSaved(run);
    this.#transport.disconnect();
    if (lab) this.#replay('rewind', lab);
    else this.#begin();
  }

  /** Opens an earlier lab. The current lab becomes an earlier lab. */
  switchTo(earlier: EarlierLab): void {
    if (!this.#run || this.phase.is === 'closed') return;
    void this.save();
    this.autosave.switchTo(earlier);
    this.queue.dropSeeks();
    this.#replay('switch', earlier.lab);
  }

  /** Shows a lab that is not saved here, as it was at the end of its script. */
  show(lab: SavedLab): void {
    this.#replay('restore', lab);
  }

  /** Continues the lab that `show` has started with the lines that were added to it since. */
  follow(lines: readonly ScriptLine[], until: Micros): void {
    this.#transport.post({ type: 'follow', lines, until });
  }

  /** Runs the page's own commands in a lab that is ready. If one fails or never ends, `onFailure` is called. */
  prepare(walkthrough: (view: View) => Walkthrough<unknown>, onFailure: () => void): void {
    if (!this.#run || !this.isReady) return;
    this.#branch(this.#run);
    this.queue.dropSeeks();
    this.#prepare(this.#run, walkthrough, onFailure, this.#asSaved(this.#run));
  }

  /** Sends an input as soon as the lab is ready for it. Returns false if the lab refuses it. */
  send(input: Input): boolean {
    return isInput(input) && this.#enqueue({ type: 'input', input });
  }

  /** Sends an input or a query, and waits for its answer. Resolves to undefined if the run ends before that. */
  ask<T extends FromLab>(message: ToLab, isAnswer: (message: FromLab) => message is T): Promise<T | undefined> {
    return new Promise((resolve) => {
      const reply: Reply = { isAnswer, resolve: resolve as Reply['resolve'] };
      const isAccepted =
        message.type === 'input'
          ? isInput(message.input) && this.#enqueue({ type: 'input', input: message.input, reply })
          : this.#enqueue({ type: 'query', message, reply });
      if (!isAccepted) resolve(undefined);
    });
  }

  /**
   * Asks why something is as it is at the moment that the lab shows, as soon as the lab is ready. A run's first question
   * costs a replay of its script. Resolves to undefined if that fails, or if the run ends first.
   */
  async explain(question: WhyQuestion): Promise<Chain | undefined> {
    const id = ++this.#questionCount;
    const isAnswer = (message: FromLab): message is Extract<FromLab, { type: 'explain.done' }> =>
      message.type === 'explain.done' && message.id === id;
    return (await this.ask({ type: 'explain', id, question }, isAnswer))?.chain;
  }

  /** Tests an answer of `explain` by replaying the lab without what it blames. It fails as that does. */
  async counterfactuals(claim: Claim): Promise<readonly Counterfactual[] | undefined> {
    const id = ++this.#questionCount;
    const isAnswer = (message: FromLab): message is Extract<FromLab, { type: 'experiment.done' }> =>
      message.type === 'experiment.done' && message.id === id;
    return (await this.ask({ type: 'experiment', id, claim }, isAnswer))?.experiments;
  }

  /** Goes to a moment of the script, as soon as the lab can. Any moment from the script's end on is the present. */
  seek(moment: Micros): void {
    this.#visitedFrom.value = undefined;
    this.#enqueue({ type: 'seek', moment });
  }

  /** Goes to an earlier moment only to look at it. An input doesn't branch there, but ends the visit first. */
  visit(moment: Micros): void {
    const { phase } = this;
    const shown = phase.is === 'replaying' ? phase.until : this.#run?.now;
    this.#visitedFrom.value ??= this.queue.lastMoment ?? (scriptEnd(phase) === undefined ? Infinity : shown);
    this.#enqueue({ type: 'seek', moment });
  }

  get isVisiting(): boolean {
    return this.#visitedFrom.value !== undefined;
  }

  /** Returns to where the lab was before `visit`. */
  endVisit(): void {
    const moment = this.#visitedFrom.peek();
    if (moment !== undefined) this.seek(moment);
  }

  /** Resolves once the lab has carried out what is queued: to false if it has failed, or was sent elsewhere. */
  async arrived(): Promise<boolean> {
    return (await this.ask({ type: 'clock.get' }, (message) => message.type === 'clock')) !== undefined;
  }

  /** Pauses, and runs one event. */
  step(): void {
    this.time.setPaused(true);
    if (this.isReady) this.#transport.post({ type: 'step' });
  }

  /** Runs a live lab up to a time as fast as possible, even while it is paused. */
  advanceTo(until: Micros): void {
    if (this.#phase.peek().is === 'live') this.#transport.post({ type: 'advance', until });
  }

  /** Saves the lab now. The promise resolves when storage has taken it, or has refused. */
  save(): Promise<void> {
    clearTimeout(this.#saveTimer);
    this.#saveTimer = undefined;
    const run = this.#run;
    if (run && !this.isReadOnly && this.#phase.peek().is !== 'closed') {
      // Without any work, there is nothing to come back to. The learner may have undone all of it.
      if (!run.hasWork) this.autosave.retire();
      else this.autosave.save(this.#preparing?.before ?? this.#asSaved(run), run.events);
    }
    this.#revision.value = this.#revision.peek() + 1;
    return this.autosave.flushed();
  }

  /** The page is going away, and may never run again. Keeps everything without waiting for the database. */
  suspend(): void {
    this.#crashGuard.disarm();
    void this.save();
    this.autosave.suspend(this.queue.drain().filter((input) => isByLearner({ input })));
  }

  /** The page is back, or new. Takes over the input that an earlier page could not deliver. */
  resume(): void {
    this.queue.prepend(this.autosave.resume());
    this.#deliver();
  }

  close(): void {
    this.suspend();
    this.#dispatch({ type: 'close' });
    this.#run?.end();
    this.watchdog.stop();
    this.#transport.disconnect();
  }

  #dispatch(event: PhaseEvent): void {
    const before = this.#phase.peek();
    const after = nextPhase(before, event);
    if (after === before) return;
    if (after.is === 'live') this.#run!.recording = this.#preparing = undefined;
    if (scriptEnd(after) === undefined && this.queue.lastMoment === undefined) this.#visitedFrom.value = undefined;
    this.#phase.value = after;
    // Time stands still at a moment that the learner has picked, and runs again when the lab leaves the past.
    if (event.type === 'replay' && event.end !== undefined) this.time.setPaused(true);
    // Someone else's lab must not run ahead of its script.
    else if (scriptEnd(before) !== undefined && scriptEnd(after) === undefined) this.time.setPaused(this.isReadOnly);
  }

  #begin(): void {
    const { start, startAt } = this.#options;
    this.queue.dropSeeks();
    if (start) return this.#replay('restore', start, startAt);
    this.#header.value = this.#options.header;
    this.#hosts.value = this.header.topology.hosts;
    // The clock waits for the set-up, so that the speed of the page has no effect on the cluster.
    const run = this.#startRun('new', undefined, () => ({ type: 'create', header: this.header, rate: 0 }));
    const setUp = this.#plan.setUp ?? function* (): Walkthrough {};
    this.#prepare(run, setUp, () => this.#fail({ kind: 'endless-setup' }));
    this.#announce(run);
  }

  /** Replays a lab up to its end, or up to an earlier moment. */
  #replay(origin: RunOrigin, lab: SavedLab, moment = Infinity): void {
    const recording = { ...lab, lines: lab.lines.filter(isLine) };
    const { header } = this.#options;
    this.#header.value = sameHeader(lab.header, header) ? header : { ...header, topology: lab.header.topology };
    const script = { header: this.header, lines: recording.lines };
    const last = endOf(recording);
    const [until, end] = moment < last ? [moment, last] : [last, undefined];
    const goesOn = end !== undefined;
    const reached = recording.lines.filter(({ at }) => at <= until);
    this.#hosts.value = hostsAfter(this.header.topology.hosts, reached);
    const message = () => ({ type: 'replay', script, until, goesOn, rate: goesOn ? 0 : this.time.rate }) as const;
    const crash = this.#crashGuard.takeEarlier();
    const isHeldBack = crash !== undefined && origin === 'restore';
    if (!isHeldBack) this.#crashGuard.arm();
    const run = this.#startRun(origin, recording, isHeldBack ? undefined : message);
    this.#dispatch({ type: 'replay', until, end });
    this.#announce(run);
    if (!isHeldBack) return;
    run.suspect = crash.suspect;
    this.#fail({ kind: 'page-died' });
  }

  #startRun(origin: RunOrigin, recording: SavedLab | undefined, message?: () => Parameters<Transport['start']>[0]) {
    // A worker that failed before its first message may never send one, and the watchdog would wait for its download.
    const isDead = this.watchdog.isSilent.value || (this.phase.is === 'failed' && this.#transport.messageCount === 0);
    if (isDead) this.#transport.disconnect();
    this.watchdog.clear();
    this.#run?.end();
    this.#preparing = undefined;
    this.time.setFastForwarding(false);
    this.#run = new LabRun(this.header, origin, (toLab) => this.#transport.post(toLab), recording);
    this.clock.value = this.download.value = undefined;
    this.hasDiverged.value = recording !== undefined && isOfOtherVersion(recording.header);
    this.#retry = message && (() => this.#transport.start(message()));
    if (this.#retry) this.#retry();
    else this.#transport.disconnect();
    return this.#run;
  }

  #announce(run: LabRun): void {
    for (const listener of this.#runListeners) listener(run);
  }

  #prepare(run: LabRun, walkthrough: (view: View) => Walkthrough<unknown>, onFailure: () => void, before?: SavedLab) {
    const options = { isStrict: before !== undefined, resumeClock: () => this.#sendRate() };
    this.#preparing = { preparation: new Preparation(run, walkthrough, options), onFailure, ...(before && { before }) };
    this.#dispatch({ type: 'prepare' });
    this.#advancePreparation();
  }

  #advancePreparation(message?: FromLab): void {
    if (this.phase.is !== 'preparing' || !this.#preparing) return;
    const { preparation, onFailure } = this.#preparing;
    const outcome = preparation.advance(message);
    if (outcome === 'done') this.#arrive({ type: 'prepared' });
    else if (outcome !== undefined) onFailure();
  }

  /** Dispatches an event, and tells the run's listeners if it has brought the lab to a new phase. */
  #arrive(event: PhaseEvent): void {
    const before = this.phase;
    this.#dispatch(event);
    if (this.phase === before) return;
    this.#saveSoon();
    this.#run?.emit('ready');
  }

  #receive(message: FromLab): void {
    if (message.type === 'failed')
      return this.#fail(message.missing ? { kind: 'not-loaded' } : { kind: 'crash', message: message.message });
    const run = this.#run;
    if (message.type === 'suspect') {
      if (run) run.suspect = message.suspect;
      return this.#crashGuard.note(message.suspect);
    }
    if (message.type === 'script.line') this.#hosts.value = hostsAfter(this.#hosts.peek(), [message.line]);
    run?.receive(message);
    // A listener may have started another run.
    if (!run || run !== this.#run) return;
    if (message.type === 'diverged') this.hasDiverged.value = true;
    if (message.type === 'script.line' && !run.recording) this.#saveSoon();
    if (message.type === 'clock') {
      const { now, rate } = message;
      this.download.value = message.download;
      const before = this.clock.peek();
      if (before?.now !== now || before.rate !== rate) this.clock.value = { now, rate };
      this.#arrive({ type: 'tick', now, hasPlayedAll: run.lines.length >= (run.recording?.lines.length ?? 0) });
    }
    if (run === this.#run) this.#advancePreparation(message);
    this.#deliver();
  }

  #fail(failure: Failure): void {
    // There is no run yet that could fail. It will try again with a new worker.
    if (this.phase.is === 'opening') return this.#transport.disconnect();
    this.#dispatch({ type: 'fail', failure });
    this.#run?.abandonAnswers();
    this.queue.abandonAnswers();
    this.#sendRate();
  }

  #enqueue(request: Request): boolean {
    const { is } = this.#phase.peek();
    if (is === 'failed' || is === 'closed' || (this.isReadOnly && request.type === 'input')) return false;
    if (request.type === 'input') this.endVisit();
    this.queue.add(request);
    this.#deliver();
    return true;
  }

  /** Carries out queued requests for as long as the lab is ready for the next one. */
  #deliver(): void {
    for (let request = this.queue.first; request && isReady(this.#phase.peek()); request = this.queue.first) {
      const run = this.#run!;
      if (request.type === 'input' && this.phase.is === 'past') {
        this.#branch(run);
        run.emit('ready');
        continue;
      }
      if (request.type === 'input' && !this.#canTake(run, request.input)) return;
      this.queue.removeFirst();
      if (request.type === 'seek') this.#goTo(run, request.moment);
      else if (request.type === 'query') this.#transport.post(request.message);
      else {
        run.hasWork ||= isByLearner(request);
        run.send(request.input);
      }
      if (request.type !== 'seek' && request.reply) run.await(request.reply.isAnswer, request.reply.resolve);
    }
  }

  /** Keys need a terminal whose shell has started. This opens one if there is none. */
  #canTake(run: LabRun, input: Input): boolean {
    if (input.type !== 'terminal.input') return true;
    const { terminal } = input;
    if (!run.sizeOf(terminal))
      run.send({ type: 'terminal.open', terminal, host: hostOf(terminal), ...defaultTerminalSize });
    return run.takesKeys(terminal);
  }

  #goTo(run: LabRun, moment: Micros): void {
    const lab = this.#asSaved(run);
    if (this.phase.is === 'live' && moment >= endOf(lab)) return;
    void this.save();
    this.#replay('rewind', lab, Math.max(moment, this.header.start));
  }

  /** Makes the moment that the lab shows the end of its script. What came after it is kept as an earlier lab. */
  #branch(run: LabRun): void {
    if (this.phase.is !== 'past') return;
    if (run.recording?.lines.slice(run.lines.length).some(isByLearner)) this.autosave.keepCopy();
    this.#transport.post({ type: 'branch' });
    this.#dispatch({ type: 'branch' });
  }

  #asSaved(run: LabRun): SavedLab {
    return (
      run.recording ?? { header: this.header, lines: [...this.lines], now: run.now, picture: this.#plan.snapshot?.() }
    );
  }

  #saveSoon(): void {
    this.#saveTimer ??= setTimeout(() => void this.save(), saveDelay);
  }

  #sendRate(): void {
    const stage = this.#preparing?.preparation.stage;
    if (this.#phase.peek().is === 'failed' || stage === 'waiting') this.#transport.post({ type: 'rate', rate: 0 });
    else if (stage === 'running') this.#transport.post({ type: 'rate', rate: preparationRate, stopAfterExec: true });
    else this.#transport.post({ type: 'rate', rate: this.time.rate });
  }

  #ping() {
    this.#transport.post({ type: 'clock.get' });
    if (this.isReady) this.#crashGuard.tick();
    const { is } = this.phase;
    const isOnItsWay = is === 'replaying' || (is === 'preparing' && !this.#preparing?.preparation.isProbing);
    return {
      messageCount: this.#transport.messageCount,
      now: this.#run?.now ?? 0,
      isBusy: isOnItsWay && !this.download.peek(),
      isExcused: this.time.isHidden || is === 'failed' || is === 'opening',
    };
  }

  /** A worker that is still busy with the previous run never starts the current one. A new worker can. */
  #retryStart(): boolean {
    const retry = this.#retry;
    if (!retry || !this.#transport.isStarting) return false;
    this.#retry = undefined;
    this.#transport.disconnect();
    retry();
    return true;
  }
}
