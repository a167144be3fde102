import { computed, signal, type Signal } from '@preact/signals-core';
import type { FromLab, HostSpec, Input, LabHeader, LabPort, ScriptLine, ToLab, View } from '../lab/index.ts';
import { isLine } from '../lab/script/valid-input.ts';
import type { Walkthrough } from '../lessons/run/walkthrough.ts';
import { InputQueue } from './input-queue.ts';
import type { LabOptions, LabPlan } from './lab-options.ts';
import { isReady, nextPhase, scriptEnd, type Failure, type Micros, type Phase, type PhaseEvent } from './phase.ts';
import { Preparation } from './preparation.ts';
import { RequestDelivery } from './request-delivery.ts';
import { RunSupervisor } from './run-supervisor.ts';
import type { LabRun, RunOrigin } from './run.ts';
import { isByLearner, isSameLab, sameHeader } from './script.ts';
import { Autosave } from './storage/autosave.ts';
import { endOf, type EarlierLab, type SavedLab, type Snapshot } from './storage/saved-lab.ts';
import { TimeControl } from './time-control.ts';
import { WhyQuestions } from './why-questions.ts';

/** The speed of time during a preparation. */
const preparationRate = 1000;
/** Milliseconds from an input until the lab is saved. */
const saveDelay = 500;

/**
 * Owns a lab: its emulator, phase, queued input, history and storage. Every page that shows a lab constructs one. Its
 * getters read signals, so a component that uses them is redrawn when they change.
 */
export class LabController {
  readonly time = new TimeControl(
    () => this.#sendRate(),
    () => this.#sendRest(),
  );
  readonly queue = new InputQueue();
  readonly autosave: Autosave;
  readonly watchdog: RunSupervisor['watchdog'];
  readonly clock: RunSupervisor['clock'];
  readonly hasDiverged: RunSupervisor['hasDiverged'];
  readonly download: RunSupervisor['download'];
  readonly requests: RequestDelivery;
  readonly why = new WhyQuestions(this);

  readonly #options: LabOptions;
  readonly #runs: RunSupervisor;
  readonly #header: Signal<LabHeader>;
  readonly #phase = signal<Phase>({ is: 'opening' });
  readonly #isStopped = computed(() => this.clock.value?.rate === 0 && !this.clock.value.isResting);
  readonly #isResting = computed(() => this.clock.value?.isResting === true);
  /** Counts changes of the script, at most one per `saveDelay`. */
  readonly #revision = signal(0);
  #plan: LabPlan = {};
  #opened: Promise<void> | undefined;
  /** `before` is the learner's lab as it was before the preparation; a new lab has none. */
  #preparing: { preparation: Preparation; before?: SavedLab; onFailure: () => void } | undefined;
  #saveTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: LabOptions) {
    this.#header = signal(options.header);
    this.#options = options;
    this.#runs = new RunSupervisor(options, {
      phase: this.#phase,
      time: this.time,
      isProbing: () => this.#preparing?.preparation.isProbing ?? false,
      onRunEnded: () => (this.#preparing = undefined),
      onMessage: (run, message) => this.#receive(run, message),
      onFailure: (failure) => this.#fail(failure),
    });
    this.watchdog = this.#runs.watchdog;
    this.clock = this.#runs.clock;
    this.hasDiverged = this.#runs.hasDiverged;
    this.download = this.#runs.download;
    this.requests = new RequestDelivery(this.queue, this.#runs, {
      phase: this.#phase,
      isReadOnly: this.isReadOnly,
      goTo: (run, moment) => this.#goTo(run, moment),
      branch: (run) => this.#branch(run),
    });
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
    return this.#runs.hosts.value;
  }

  get isReady(): boolean {
    return isReady(this.phase);
  }

  /** Whether the lab is on its way to a moment of a script. Nothing that happens on the way is shown. */
  get isReplaying(): boolean {
    return this.phase.is === 'replaying';
  }

  /** Whether the lab's clock stands still, for any reason but a rest. */
  get isStopped(): boolean {
    return this.#isStopped.value;
  }

  /** Whether the clock waits for the next input, because the learner has done nothing for a while. */
  get isResting(): boolean {
    return this.#isResting.value;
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
    return this.#runs.current;
  }

  /** The lab's whole script, including the part that a replay has yet to reach. */
  get lines(): readonly ScriptLine[] {
    // Reading both signals subscribes the caller to them.
    const [, phase] = [this.#revision.value, this.phase];
    const { run } = this;
    if (!run) return [];
    // Keys that a broken emulator never took must not hide the command that broke it.
    const isBroken = phase.is === 'failed' || this.watchdog.isSilent.value;
    return run.recording?.lines ?? (isBroken ? run.lines : run.linesWithInFlight());
  }

  /** What the lab will look like at the end of the current replay, if that is known. */
  get snapshot(): Snapshot | undefined {
    const { phase } = this;
    return phase.is === 'replaying' && phase.end === undefined ? this.run?.recording?.picture : undefined;
  }

  /** Calls the listener with the current run, if there is one, and with each later run before it starts. */
  eachRun(listener: (run: LabRun) => void): () => void {
    return this.#runs.eachRun(listener);
  }

  /** Opens the lab as the learner left it, or a new one. */
  open(plan: LabPlan = {}): Promise<void> {
    this.#plan = plan;
    this.#runs.open();
    this.resume();
    if (plan.isFirstVisit) this.#begin();
    const early = this.run;
    return (this.#opened = this.autosave.load().then((saved) => {
      // A saved lab that turns up late is still opened, unless the learner has begun to work in the new one.
      if (this.phase.is === 'closed' || this.run !== early || early?.hasWork) return;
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
    if (!this.run || this.phase.is === 'closed') return;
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
    const { run } = this;
    if (!run || this.phase.is === 'closed') return;
    const lab = this.#preparing ? this.#preparing.before : this.#asSaved(run);
    this.#runs.disconnect();
    if (lab) this.#replay('rewind', lab);
    else this.#begin();
  }

  /** Opens an earlier lab. The current lab becomes an earlier lab. */
  switchTo(earlier: EarlierLab): void {
    if (!this.run || this.phase.is === 'closed') return;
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
    this.#runs.post({ type: 'follow', lines, until });
  }

  /** Runs the page's own commands in a lab that is ready. If one fails or never ends, `onFailure` is called. */
  prepare(walkthrough: (view: View) => Walkthrough<unknown>, onFailure: () => void): void {
    if (!this.run || !this.isReady) return;
    this.#branch(this.run);
    this.queue.dropSeeks();
    this.#prepare(this.run, walkthrough, onFailure, this.#asSaved(this.run));
  }

  /** Sends an input as soon as the lab is ready for it. Returns false if the lab refuses it. */
  send(input: Input): boolean {
    return this.requests.send(input);
  }

  /** Sends an input or a query, and waits for its answer. Resolves to undefined if the run ends before that. */
  ask<T extends FromLab>(message: ToLab, isAnswer: (message: FromLab) => message is T): Promise<T | undefined> {
    return this.requests.ask(message, isAnswer);
  }

  /** Pauses, and runs one event. */
  step(): void {
    this.time.setPaused(true);
    if (this.isReady) this.#runs.post({ type: 'step' });
  }

  /** Runs a live lab up to a time as fast as possible, even while it is paused. */
  advanceTo(until: Micros): void {
    if (this.#phase.peek().is === 'live') this.#runs.post({ type: 'advance', until });
  }

  /** Saves the lab now. The promise resolves when storage has taken it, or has refused. */
  save(): Promise<void> {
    clearTimeout(this.#saveTimer);
    this.#saveTimer = undefined;
    const { run } = this;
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
    this.#runs.crashGuard.disarm();
    void this.save();
    this.autosave.suspend(this.queue.drain().filter((input) => isByLearner({ input })));
  }

  /** The page is back, or new. Takes over the input that an earlier page could not deliver. */
  resume(): void {
    this.queue.prepend(this.autosave.resume());
    this.requests.deliver();
  }

  close(): void {
    this.suspend();
    this.#dispatch({ type: 'close' });
    this.#runs.close();
  }

  #dispatch(event: PhaseEvent): void {
    const before = this.#phase.peek();
    const after = nextPhase(before, event);
    if (after === before) return;
    if (after.is === 'live') this.run!.recording = this.#preparing = undefined;
    this.requests.enter(after);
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
    // The clock waits for the set-up, so that the speed of the page has no effect on the cluster.
    const message = () => ({ type: 'create', header: this.header, rate: 0 }) as const;
    const run = this.#runs.start(this.header, 'new', undefined, message);
    const setUp = this.#plan.setUp ?? function* (): Walkthrough {};
    this.#prepare(run, setUp, () => this.#fail({ kind: 'endless-setup' }));
    this.#runs.announce(run);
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
    const message = () => ({ type: 'replay', script, until, goesOn, rate: goesOn ? 0 : this.time.rate }) as const;
    const crash = this.#runs.crashGuard.takeEarlier();
    const isHeldBack = crash !== undefined && origin === 'restore';
    if (!isHeldBack) this.#runs.crashGuard.arm();
    const run = this.#runs.start(this.header, origin, { recording, until }, isHeldBack ? undefined : message);
    this.#dispatch({ type: 'replay', until, end });
    this.#runs.announce(run);
    if (!isHeldBack) return;
    run.suspect = crash.suspect;
    this.#fail({ kind: 'page-died' });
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
    if (this.time.mayRest) this.#sendRest();
    this.run?.emit('ready');
  }

  #receive(run: LabRun, message: FromLab): void {
    if (message.type === 'script.line' && !run.recording) this.#saveSoon();
    const hasPlayedAll = run.lines.length >= (run.recording?.lines.length ?? 0);
    if (message.type === 'clock') this.#arrive({ type: 'tick', now: message.now, hasPlayedAll });
    if (run === this.run) this.#advancePreparation(message);
    this.requests.deliver();
  }

  #fail(failure: Failure): void {
    // There is no run yet that could fail. It will try again with a new worker.
    if (this.phase.is === 'opening') return this.#runs.disconnect();
    this.#dispatch({ type: 'fail', failure });
    this.run?.abandonAnswers();
    this.queue.abandonAnswers();
    this.#sendRate();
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
    this.#runs.post({ type: 'branch' });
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

  #sendRest(): void {
    this.#runs.post({ type: 'rest', isAllowed: this.time.mayRest, isAwaited: this.time.isAwaited });
  }

  #sendRate(): void {
    const stage = this.#preparing?.preparation.stage;
    if (this.#phase.peek().is === 'failed' || stage === 'waiting') this.#runs.post({ type: 'rate', rate: 0 });
    else if (stage === 'running') this.#runs.post({ type: 'rate', rate: preparationRate, stopAfterExec: true });
    else this.#runs.post({ type: 'rate', rate: this.time.rate, until: this.time.skipEnd });
  }
}
