import { vi } from 'vitest';
import { terminalOf } from '../../../src/lab/script/tabs.ts';
import type { Input } from '../../../src/lab/index.ts';
import { Browser, type StorageState } from './browser.ts';
import { hostOfStep, hosts, lesson } from './lesson.ts';
import { Random } from './random.ts';
import type { Situation } from './situations.ts';
import { Tab, type Handover } from './tab.ts';
import { fatalCommands, workerFaults } from './worker.ts';

/** Something that the learner or the browser does. It returns details for the event list. */
type Action = (tab: Tab) => unknown;

const eventsPerOrder = 30;
/** Milliseconds within which every page must come to rest. */
const patience = 60_000;
/** How often the learner reacts to an error before the page must work again, and how often that may be by undo. */
const [maxRecoveries, maxUndos] = [12, 4];
/** After these events, a moment that was requested earlier must still be reached. */
const keepsMoment = /^(drag|rest|save|query|storage|take over|second tab|close)$/;

/** One random order of events in one browser. It needs fake timers. */
export class Simulation {
  readonly events: string[] = [];
  readonly #random: Random;
  readonly #browser: Browser;
  readonly #handover: Handover = { unsent: [], left: undefined };
  readonly #began = Date.now();
  #tabs: Tab[] = [];
  /** The number of the last numbered input. */
  #inputs = 0;

  constructor(seed: number, hasRealHosts: boolean) {
    this.#random = new Random(seed);
    this.#browser = new Browser(this.#random, hasRealHosts);
  }

  get reached(): ReadonlySet<Situation> {
    return this.#browser.reached;
  }

  /** Resolves to the invariants that were broken first. */
  async run(): Promise<readonly string[]> {
    const [random, { violations, delays }] = [this.#random, this.#browser];
    // Each order leaves out some kinds of events, so that the others meet more often.
    const actions = this.#actions().flatMap(([name, weight, action]) =>
      name === 'keys' || random.percent(70) ? Array.from({ length: weight }, () => ({ name, action })) : [],
    );
    this.#log(`delays ${JSON.stringify(delays)}`);
    if (random.percent(10)) this.#browser.failingLoads = 1;
    this.#open();
    for (let i = 0; i < eventsPerOrder && violations.length === 0; i++) {
      const [{ name, action }, tab] = [random.pick(actions), random.pick(this.#tabs)];
      const line = this.#log(`tab ${this.#tabs.indexOf(tab)} (${tab.lab.phase.is}): ${name}`);
      if (!keepsMoment.test(name)) tab.wanted = undefined;
      const details: unknown = await action(tab);
      if (details !== undefined) this.events[line] = `${this.events[line]!} ${JSON.stringify(details)}`;
      if (random.percent(75)) await vi.advanceTimersByTimeAsync(random.below(random.pick([10, 200, 1200])));
      for (const each of this.#tabs) if (each.health.trouble && random.percent(40)) this.#recover(each, true);
    }
    if (violations.length === 0) await this.#finish();
    return violations;
  }

  #actions(): [name: string, weight: number, action: Action][] {
    const random = this.#random;
    const click = (tab: Tab, input: Input): Input => {
      tab.input(input, () => tab.lab.send(input));
      return input;
    };
    const navigate = (tab: Tab, go: () => void): string => {
      go();
      return tab.runner.shownStep;
    };
    const states: StorageState[] = ['working', 'flaky', 'flaky', 'full', 'unreadable', 'blocked'];
    return [
      ['keys', 10, (tab) => this.#type(tab, random.pick(hosts), '', random.pick(['\r', '\r', ' ']))],
      ['solve', 4, (tab) => this.#solve(tab)],
      ['fault', 2, (tab) => click(tab, { type: 'clock', host: random.pick(hosts), skew: ++this.#inputs })],
      ['power', 1, (tab) => click(tab, { type: 'power', host: 'right', on: random.percent(50) })],
      ['pause', 1, ({ lab }) => lab.time.setPaused(!lab.time.isPaused)],
      ['speed', 2, ({ lab }) => lab.time.setSpeed(random.pick([1, 10]))],
      ['save', 1, (tab) => tab.track('save', tab.lab.save())],
      ['query', 2, (tab) => tab.track('ask', tab.health.ask())],
      ['break', 3, (tab) => this.#break(tab)],
      ['fatal command', 1, (tab) => this.#type(tab, random.pick(hosts), random.pick(fatalCommands), '\r')],
      ['offline', 1, () => (this.#browser.failingLoads = 1 + random.below(2))],
      ['outage', 3, () => this.#startOutage()],
      ['undo', 2, (tab) => tab.undo()],
      ['reset', 1, (tab) => navigate(tab, () => tab.reset())],
      ['drag', 4, (tab) => this.#drag(tab)],
      ['next', 3, (tab) => navigate(tab, () => tab.runner.next())],
      ['previous', 1, (tab) => navigate(tab, () => tab.runner.previous())],
      ['jump', 1, (tab) => navigate(tab, () => tab.runner.goTo(random.pick(lesson.steps).id))],
      ['earlier lab', 2, (tab) => this.#openEarlier(tab)],
      ['storage', 3, () => (this.#browser.storage = random.pick(states))],
      ['reload', 3, (tab) => this.#reload(tab)],
      ['leave and return', 1, (tab) => tab.leaveAndReturn()],
      ['second tab', 1, () => void (this.#tabs.length < 2 && this.#open())],
      ['take over', 1, ({ lab }) => void (lab.autosave.isOpenElsewhere.value && lab.autosave.takeOver())],
      ['close', 1, (tab) => void (this.#tabs.length > 1 && this.#close(tab))],
      ['rest', 4, () => this.#rest()],
    ];
  }

  #type(tab: Tab, host: string, command: string, end: string): string {
    const data = `${command}#${++this.#inputs}${end}`;
    tab.input({ type: 'terminal.input', terminal: terminalOf(host), data }, () => tab.terminals.type(host, data));
    return `${host}: ${data}`;
  }

  /** Types the solution of the step that is shown, or sometimes that of another step. Ctrl-U clears the line first. */
  #solve(tab: Tab): string {
    const step = this.#random.percent(85) ? tab.runner.shownStep : this.#random.pick(lesson.steps).id;
    return this.#type(tab, hostOfStep(step), `\x15docker volume create ${step} `, '\r');
  }

  /** Breaks the worker, now or in its next run. Often, the learner does something before the page has noticed. */
  async #break(tab: Tab): Promise<string> {
    const random = this.#random;
    const [fault, when] = [random.pick(workerFaults), random.pick(['now', 'now', 'in the past', 'in the next run'])];
    const meanwhile = random.pick(['nothing', 'query', 'query', 'undo', 'undo and query', 'reset']);
    if (when === 'in the past') {
      await this.#drag(tab);
      await this.#rest();
      tab.wanted = undefined;
    }
    // The learner may have reloaded the page in the meantime.
    const { worker } = tab.health;
    if (!worker || !this.#tabs.includes(tab)) return 'nothing';
    if (when === 'in the next run') worker.faultOfNextRun = fault;
    else worker.break(fault);
    if (meanwhile.includes('undo')) tab.undo();
    if (meanwhile === 'reset') tab.reset();
    if (meanwhile.includes('query')) tab.track('ask', tab.health.ask());
    if (random.percent(fault === 'busy' ? 90 : 30)) await this.#rest();
    return `${fault} ${when}, then ${meanwhile}`;
  }

  #startOutage(): string {
    const [kind, duration] = [this.#random.pick(['slow', 'failing'] as const), this.#random.pick([1000, 3000, 8000])];
    this.#browser.outage = { kind, until: Date.now() + duration };
    return `${kind} for ${duration} ms`;
  }

  /** Takes one of the ways out that the page's error message offers. */
  #recover(tab: Tab, mayUndo: boolean): void {
    const { lab, timeline, health } = tab;
    const { trouble } = health;
    const ways = [
      trouble === 'not-loaded' ? 'reloading' : 'starting over',
      ...(mayUndo && timeline.undoTarget() ? (['undo', 'undo', 'undo'] as const) : []),
    ] as const;
    const waits = trouble === 'silent' && mayUndo && this.#random.percent(70);
    const way = waits ? 'waiting' : this.#random.pick(ways);
    this.#log(`tab ${this.#tabs.indexOf(tab)} (${trouble}): recover by ${way}`);
    tab.wanted = undefined;
    if (way === 'reloading') this.#reload(tab);
    else if (way === 'undo') tab.undo();
    else if (way === 'waiting') lab.watchdog.keepWaiting();
    else tab.reset(() => lab.restart());
    (way === 'reloading' ? this.#tabs.at(-1)! : tab).health.recovery = `recovery by ${way}`;
  }

  async #drag(tab: Tab): Promise<string> {
    const random = this.#random;
    const moments: number[] = [];
    for (let left = 1 + random.below(3); left > 0; left--) {
      const from = tab.lab.lines.find(({ input }) => input.type === 'terminal.open')?.at ?? Infinity;
      const { end } = tab.timeline;
      if (from >= end) break;
      const moment = random.percent(20) ? Infinity : from + random.below(end - from);
      tab.wanted = { moment, mayBeGone: tab.mayChangeScript };
      tab.timeline.goTo(moment);
      moments.push(moment - tab.lab.header.start);
      await vi.advanceTimersByTimeAsync(random.below(50));
    }
    if (random.percent(30)) await this.#rest();
    return moments.join();
  }

  #openEarlier(tab: Tab): string | undefined {
    const { earlierLabs } = tab.timeline;
    if (earlierLabs.length === 0 || !tab.lab.run) return undefined;
    const earlier = this.#random.pick(earlierLabs);
    tab.switchTo(earlier);
    return earlier.key;
  }

  #open(): void {
    this.#tabs.push(new Tab(this.#browser, this.#handover));
    if (this.#tabs.length > 1) for (const tab of this.#tabs) tab.isAlone = false;
  }

  #close(tab: Tab): void {
    tab.close();
    this.#tabs = this.#tabs.filter((other) => other !== tab);
  }

  #reload(tab: Tab): void {
    this.#close(tab);
    this.#open();
  }

  /** Waits until every page has finished what it was asked to do and has recovered, and checks the result. */
  async #rest(): Promise<void> {
    const unfinished = (): string[] => this.#tabs.flatMap((tab) => tab.unfinished);
    let [until, recoveries] = [Date.now() + patience, 0];
    while (unfinished().length > 0 && Date.now() < until && recoveries <= maxRecoveries) {
      await vi.advanceTimersByTimeAsync(100);
      for (const tab of this.#tabs.filter(({ health }) => health.trouble)) {
        this.#recover(tab, recoveries++ < maxUndos);
        until = Date.now() + patience;
      }
    }
    const left = unfinished();
    this.#browser.check(left.length === 0, `a page never finishes: ${left.join(', ')}`);
    if (left.length === 0) for (const tab of this.#tabs) tab.checkAtRest();
  }

  /** Once storage works again, it must end up with every input that was not given up on purpose. */
  async #finish(): Promise<void> {
    const browser = this.#browser;
    this.#log('rest, close all tabs, repair storage, open a tab, save');
    await this.#rest();
    for (const tab of this.#tabs) this.#close(tab);
    browser.storage = 'working';
    this.#open();
    await this.#rest();
    const tab = this.#tabs[0]!;
    tab.track('save', tab.lab.save());
    await this.#rest();
    const numbers = Array.from({ length: this.#inputs }, (_, i) => i + 1);
    const lost = numbers.filter((n) => !browser.stored.has(n) && !browser.expendable.has(n));
    browser.check(lost.length === 0, `accepted inputs are in no stored lab: ${lost.join()}`);
    browser.check(tab.lab.autosave.problem.value === undefined, 'a problem is reported although storage works');
  }

  /** Adds a line to the event list, and returns its index. */
  #log(text: string): number {
    return this.events.push(`${String(Date.now() - this.#began).padStart(6)} ms  ${text}`) - 1;
  }
}
