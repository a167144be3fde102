import { effect } from '@preact/signals-core';
import { LabController } from '../../../src/client/controller.ts';
import { LessonRunner } from '../../../src/client/lesson-runner.ts';
import type { Micros } from '../../../src/client/phase.ts';
import type { LabRun } from '../../../src/client/run.ts';
import { markedStep, stepsIn } from '../../../src/client/script.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { ProgressStore } from '../../../src/client/storage/progress-store.ts';
import type { EarlierLab } from '../../../src/client/storage/saved-lab.ts';
import { Terminals } from '../../../src/client/terminals.ts';
import { Timeline } from '../../../src/client/timeline.ts';
import type { Input, LabPort, ToLab } from '../../../src/lab/index.ts';
import { replayedVolumes, volumesIn } from './replay.ts';
import type { Browser } from './browser.ts';
import { Health } from './health.ts';
import { header, hosts, isGoalMet, lesson, numberOf, numbersIn } from './lesson.ts';

/** The numbered inputs that a lab must consist of. */
interface ExpectedLab {
  readonly numbers: number[];
  /** Cut off by a branch, or sent to a broken worker. The worker may have applied some of them anyway. */
  readonly optional: Set<number>;
}

/** What one page must find of the pages before it. */
export interface Handover {
  /** Accepted inputs that closed pages had not sent to their workers yet. */
  readonly unsent: Input[];
  /** The lab that the next page must open, and its time; undefined if several tabs competed for it. */
  left: (ExpectedLab & { readonly now: Micros }) | undefined;
}

const labOf = (numbers: number[]): ExpectedLab => ({ numbers, optional: new Set() });

/** One page with a lesson, wired as `LabPage` does it, and a model of what its lab must contain. */
export class Tab {
  readonly lab: LabController;
  readonly terminals: Terminals;
  readonly timeline: Timeline;
  readonly runner: LessonRunner;
  readonly health: Health;
  /** Whether no other tab has been open at the same time. */
  isAlone = true;
  /** The last moment that was asked for, until the learner does something else. Infinity is the present. */
  wanted: { readonly moment: Micros; readonly mayBeGone: boolean } | undefined;
  readonly #browser: Browser;
  readonly #handover: Handover;
  /** Accepted inputs that have yet to be sent to the worker. */
  #pending: Input[];
  #expected = labOf([]);
  #previousRun: LabRun | undefined;
  #resets = 0;
  #isUndoing = false;
  #isAlive = true;
  #hasLoadFailed = false;
  readonly #screens = new Map<string, { text: string }>();
  readonly #promises = new Set<{ name: string }>();
  readonly #solved: Set<string>;

  constructor(browser: Browser, handover: Handover) {
    this.#browser = browser;
    this.#handover = handover;
    this.#pending = handover.unsent.splice(0);
    const store = new LabStore(browser.backend(() => this.#isAlive));
    const connect = (): LabPort => this.health.startWorker((message) => this.#checkPost(message));
    const lab = (this.lab = new LabController({ header, name: lesson.id, store, tabs: browser.channel(), connect }));
    lab.eachRun((run) => this.#checkRun(run));
    this.health = new Health(browser, lab, () => this.#giveUpInFlight());
    this.terminals = new Terminals(lab);
    this.timeline = new Timeline(lab);
    const progress = new ProgressStore(store.values);
    const { at } = progress.read(lesson);
    const first =
      at === undefined ? ({ id: 'one', from: 'default' } as const) : ({ id: at, from: 'progress' } as const);
    const runner = (this.runner = new LessonRunner(lab, lesson, progress, first));
    this.#solved = new Set(lesson.steps.map(({ id }) => id).filter((id) => runner.progress.isSolved(id)));
    effect(() => this.#checkSteps());
    this.track('open', lab.open({ accepts: (saved) => runner.accepts(saved), setUp: (view) => runner.setUp(view) }));
    for (const host of hosts) setTimeout(() => this.#attach(host), browser.random.pick([0, 0, 400, 3000]));
  }

  /** Whether an input or a step change is still waiting, which may cut off the end of the script or replace the lab. */
  get mayChangeScript(): boolean {
    const { lab, runner } = this;
    const { phase, lines } = lab;
    const reached = stepsIn(lines.filter(({ at }) => phase.is !== 'replaying' || at <= phase.until)).at(-1);
    return this.#pending.length > 0 || runner.indexOf(runner.shownStep) > runner.indexOf(reached);
  }

  /** What the page is still busy with; empty if it has come to rest. */
  get unfinished(): string[] {
    const { isReady, phase, run, queue } = this.lab;
    return [
      ...(isReady ? [] : [`phase ${JSON.stringify(phase)}`]),
      ...this.health.unfinished,
      ...(queue.first ? [`queued ${queue.first.type}`] : []),
      ...(run?.isInSync ? [] : ['inputs in flight']),
      ...this.#pending.map((input) => `accepted input ${JSON.stringify(input)}`),
      ...[...this.#promises].map(({ name }) => `promise of ${name}`),
    ];
  }

  track(name: string, promise: Promise<unknown>): void {
    const entry = { name };
    this.#promises.add(entry);
    void promise.then(
      () => this.#promises.delete(entry),
      (error: unknown) => this.#browser.check(false, `${name} was rejected: ${String(error)}`),
    );
  }

  /** @param send passes the input to the page, and returns whether it was accepted */
  input(input: Input, send: () => boolean): void {
    const isFailed = this.lab.phase.is === 'failed';
    if (!isFailed) this.#pending.push(input);
    else this.#browser.expendable.add(numberOf(input) ?? 0);
    this.#browser.check(send() !== isFailed, `${JSON.stringify(input)} was ${isFailed ? 'accepted' : 'refused'}`);
  }

  /** Starts over with the lesson's button, or with that of an error message. */
  reset(restart = () => this.runner.restartStep()): void {
    this.#resets++;
    restart();
  }

  undo(): void {
    const before = numbersIn(this.lab.lines);
    this.#isUndoing = true;
    const moment = this.timeline.undo();
    this.#isUndoing = false;
    if (!moment) return;
    const after = numbersIn(this.lab.lines);
    this.#browser.check(
      after.every((n, i) => n === before[i]),
      `undo has turned ${before.join()} into ${after.join()}`,
    );
    for (const n of before.slice(after.length)) this.#browser.expendable.add(n);
    const { numbers, optional } = this.#expected;
    this.#expected = { numbers: numbers.filter((n) => after.includes(n) || !before.includes(n)), optional };
  }

  switchTo(earlier: EarlierLab): void {
    this.#expected = labOf(numbersIn(earlier.lab.lines));
    this.lab.switchTo(earlier);
  }

  /** The browser puts the page into its back/forward cache, and brings it back. */
  leaveAndReturn(): void {
    this.#suspend();
    this.#pending.unshift(...this.#handover.unsent.splice(0));
    this.lab.resume();
  }

  close(): void {
    const { run, phase } = this.lab;
    this.#suspend();
    this.#isAlive = false;
    this.#handover.unsent.push(...this.#pending);
    const hasWork = this.#expected.numbers.some((n) => !this.#expected.optional.has(n));
    // A page that could not read the stored lab, and has none of its own, leaves that lab in place.
    if (!this.isAlone || (this.#hasLoadFailed && !hasWork)) this.#handover.left = undefined;
    else if (run) this.#handover.left = { ...this.#expected, now: hasWork && phase.is === 'live' ? run.now : 0 };
    // This only stops the page's timers: storage no longer hears from it.
    this.lab.close();
  }

  /** The invariants of a page that has come to rest. */
  checkAtRest(): void {
    const { lab, runner, wanted } = this;
    const [browser, run, isLive] = [this.#browser, lab.run!, lab.phase.is === 'live'];
    this.#checkLab(numbersIn(isLive ? run.lines : lab.lines), this.#expected, 'the lab');
    if (wanted) {
      const isThere = isLive ? wanted.moment === Infinity || wanted.mayBeGone : run.now === wanted.moment;
      browser.check(isThere, `the lab is ${lab.phase.is} at ${run.now}, but ${wanted.moment} was requested last`);
    }
    const { shownStep, labStep } = runner;
    browser.check(
      runner.indexOf(shownStep) <= runner.indexOf(labStep),
      `the lab stays at ${labStep}, not ${shownStep}`,
    );
    if (isLive && labStep !== undefined && isGoalMet(labStep, run.view))
      browser.check(runner.progress.isSolved(labStep), `the goal of ${labStep} is met, but the step is not solved`);
    for (const [host, { text }] of this.#screens)
      browser.check(text === run.outputOf(`tab:${host}`), `the screen of ${host} differs from its terminal`);
    browser.check(replayedVolumes(browser, run) === volumesIn(run.view!), 'a replay differs from what the page shows');
  }

  #suspend(): void {
    this.lab.suspend();
  }

  #attach(host: string): void {
    if (!this.#isAlive) return;
    const screen = { text: '' };
    this.#screens.set(host, screen);
    this.terminals.attach(host, {
      write: (data) => void (screen.text += data),
      clear: () => void (screen.text = ''),
      size: () => ({ cols: 100, rows: 20 }),
      setColumns: () => undefined,
      hold: () => undefined,
      follow: () => undefined,
    });
  }

  /** Every accepted input goes to the worker exactly once, and in order. */
  #checkPost(message: ToLab): void {
    if (message.type === 'branch') {
      const reached = numbersIn(this.lab.run!.lines);
      const { numbers, optional } = this.#expected;
      for (const n of numbers) if (!reached.includes(n)) optional.add(n);
      this.#expected = { numbers: numbers.filter((n) => reached.includes(n)), optional };
    }
    if (message.type !== 'input') return;
    const { input } = message;
    const goal = markedStep(input, 'goal');
    if (goal !== undefined) this.#checkGoal(goal, 'marked as solved');
    if (!['terminal.input', 'clock', 'power'].includes(input.type)) return;
    const [sent, next] = [JSON.stringify(input), JSON.stringify(this.#pending.shift())];
    this.#browser.check(sent === next, `${sent} was sent, but ${next} was next`);
    const number = numberOf(input);
    if (number !== undefined) this.#expected.numbers.push(number);
    if (this.health.isBroken) this.#giveUpInFlight();
  }

  /** Input that a broken worker has not confirmed may be lost. */
  #giveUpInFlight(): void {
    const { lines = [], recording } = this.lab.run ?? {};
    const confirmed = numbersIn(recording?.lines ?? lines);
    for (const n of this.#expected.numbers.filter((each) => !confirmed.includes(each))) {
      this.#expected.optional.add(n);
      this.#browser.expendable.add(n);
    }
  }

  #checkRun(run: LabRun): void {
    const previous = this.#previousRun;
    const numbers = numbersIn(run.recording?.lines ?? []);
    this.#previousRun = run;
    if (!previous) return this.#checkOpened(run, numbers);
    if (run.origin !== 'new') return void (this.#isUndoing || this.#checkLab(numbers, this.#expected, 'the replay'));
    this.#expected = labOf([]);
    if (this.#resets > 0) return void this.#resets--;
    const step = stepsIn(previous.lines).at(-1);
    const isNext = this.runner.indexOf(this.runner.shownStep) <= this.runner.indexOf(step) + 1;
    // The set-up of the next step fails on a host that is off.
    const isConflict = Object.values(previous.view?.hosts ?? {}).some(({ powered }) => !powered);
    const mustStay =
      step !== undefined && isGoalMet(step, previous.view) && isNext && !isConflict && !this.health.hasRunFailed;
    this.#browser.check(!mustStay, `the cluster was replaced although step ${step} was solved`);
  }

  /** After a reload, the lab is the one that was left, unless the page reports that storage has failed. */
  #checkOpened(run: LabRun, numbers: number[]): void {
    const { left } = this.#handover;
    this.#hasLoadFailed = this.lab.autosave.problem.value !== undefined;
    if (this.#hasLoadFailed && this.#browser.stored.size > 0) this.#browser.reach('stored lab not read');
    this.#expected = labOf(numbers);
    if (!left || !this.isAlone || this.#hasLoadFailed) return;
    this.#checkLab(numbers, left, 'the reopened lab');
    const now = run.recording?.now ?? 0;
    this.#browser.check(now >= left.now, `the reopened lab ends at ${now}, but was left at ${left.now}`);
  }

  #checkLab(actual: readonly number[], { numbers, optional }: ExpectedLab, what: string): void {
    const found = actual.filter((n) => !optional.has(n)).join();
    const isRight = found === numbers.filter((n) => !optional.has(n)).join() && new Set(actual).size === actual.length;
    this.#browser.check(isRight, `${what} has the inputs [${actual.join()}] instead of [${numbers.join()}]`);
  }

  /** A step counts as solved only if its own goal is met. */
  #checkSteps(): void {
    const { results, progress } = this.runner;
    if (results?.met) this.#checkGoal(results.step, 'shown as met');
    for (const { id } of lesson.steps)
      if (progress.isSolved(id) && !this.#solved.has(id)) {
        this.#solved.add(id);
        this.#checkGoal(id, 'recorded as solved');
      }
  }

  #checkGoal(step: string, claim: string): void {
    const { run } = this.lab;
    const holds = isGoalMet(step, run?.view) && stepsIn(run?.lines ?? []).at(-1) === step;
    this.#browser.check(holds, `step ${step} is ${claim}, but its checks do not hold`);
  }
}
