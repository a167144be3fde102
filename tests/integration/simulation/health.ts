import { effect, untracked } from '@preact/signals-core';
import type { LabController } from '../../../src/client/controller.ts';
import { readFile } from '../../../src/client/files.ts';
import type { Failure, Phase } from '../../../src/client/phase.ts';
import type { LabRun } from '../../../src/client/run.ts';
import type { ToLab } from '../../../src/lab/index.ts';
import type { Browser } from './browser.ts';
import type { Situation } from './situations.ts';
import { SimulatedWorker } from './worker.ts';

/** Compares the troubles that a page reports with those that its worker really has. */
export class Health {
  /** The page's latest worker. */
  worker: SimulatedWorker | undefined;
  /** Whether the latest run that was announced has failed. */
  hasRunFailed = false;
  /** The learner's last reaction to a trouble. It counts as reached once the lab works again. */
  recovery: Situation | undefined;
  readonly #browser: Browser;
  readonly #lab: LabController;
  readonly #queries = new Set<{ readonly isQueued: boolean }>();
  #announced: LabRun | undefined;
  /** The worker that the page has last reported as silent. */
  #reportedSilent: SimulatedWorker | undefined;
  #wasDownloading = false;
  #lastPhase: Phase['is'] = 'opening';

  /** @param onBreak called when the page reports that its worker has failed or is silent */
  constructor(browser: Browser, lab: LabController, onBreak: () => void) {
    this.#browser = browser;
    this.#lab = lab;
    lab.eachRun((run) => this.#follow(run));
    const watch = <T>(read: () => T, react: (value: T) => void): void =>
      void effect(() => {
        const value = read();
        untracked(() => react(value));
      });
    watch(
      () => lab.phase,
      (phase) => this.#checkPhase(phase),
    );
    watch(
      () => lab.watchdog.isSilent.value,
      (isSilent) => isSilent && this.#checkSilence(),
    );
    watch(
      () => lab.watchdog.isStuck.value,
      (isStuck) => {
        browser.check(!isStuck || !lab.download.value, 'a lab that waits for its code is reported as stuck');
        if (isStuck) browser.reach('replay stuck');
      },
    );
    watch(
      () => lab.download.value,
      (delay) => delay && browser.reach(`${delay} download while ${lab.phase.is === 'live' ? 'live' : 'not live'}`),
    );
    watch(
      () => this.isBroken,
      (isBroken) => isBroken && onBreak(),
    );
  }

  get isBroken(): boolean {
    return this.#lab.phase.is === 'failed' || this.#lab.watchdog.isSilent.value;
  }

  /** What the page's error message is about, if the learner has to react to it. */
  get trouble(): Failure['kind'] | 'stuck' | 'silent' | undefined {
    const { phase, watchdog } = this.#lab;
    if (phase.is === 'failed') return phase.failure.kind;
    return watchdog.isStuck.value ? 'stuck' : watchdog.isSilent.value ? 'silent' : undefined;
  }

  /** A page has not come to rest while its worker is broken: it must notice that. */
  get unfinished(): string[] {
    const { isSilent, hasFailed } = this.worker ?? {};
    const isDownloading = this.#lab.download.value !== undefined || Date.now() < this.#browser.outage.until;
    return [
      ...(isSilent ? ['a silent worker'] : []),
      ...(hasFailed ? ['a failed worker'] : []),
      ...(isDownloading ? ['a download'] : []),
    ];
  }

  startWorker(onPost: (message: ToLab) => void): SimulatedWorker {
    const old = this.worker;
    this.#browser.check(old?.isClosed !== false, 'a worker was replaced, but not ended');
    this.worker = new SimulatedWorker(this.#browser, (message) => {
      const isSameRun = message.type === 'replay' && this.#lab.run === this.#announced;
      if (isSameRun && old?.isSilent) this.#browser.reach('silent worker replaced unasked');
      onPost(message);
    });
    return this.worker;
  }

  /** Asks the emulator something. */
  async ask(): Promise<void> {
    const query = { isQueued: !this.#lab.isReady };
    this.#queries.add(query);
    await readFile(this.#lab, 'left', '/a');
    this.#queries.delete(query);
  }

  #follow(run: LabRun): void {
    this.#announced = run;
    this.hasRunFailed = false;
    if (this.#wasDownloading) this.#browser.reach('new run during a download');
    this.#wasDownloading = false;
    const recorded = run.recording?.lines;
    run.on('line', (line) => {
      const index = run.lines.length - 1;
      const isOwn = line.seq === index && (!run.recording || line.at === recorded?.[index]?.at);
      this.#browser.check(isOwn, `line ${index} of a run is ${JSON.stringify(line)}, which belongs to another run`);
    });
    run.on('message', (message) => {
      if (message.type === 'clock') this.#wasDownloading = message.download !== undefined;
      if (this.#wasDownloading && !run.isInSync) this.#browser.reach('input during a download');
      if (this.recovery && this.#lab.isReady) this.#browser.reach(this.recovery);
      if (this.#reportedSilent === this.worker) this.#browser.reach('silence ends');
    });
  }

  #checkPhase(phase: Phase): void {
    const [browser, before] = [this.#browser, this.#lastPhase];
    this.#lastPhase = phase.is;
    if (phase.is !== 'failed' || before === 'failed' || before === 'closed') return;
    const { failure } = phase;
    this.hasRunFailed = true;
    this.recovery = undefined;
    browser.check(this.worker!.hasFailed, `a run has failed without a cause of its own: ${JSON.stringify(failure)}`);
    const isSimulated = failure.kind !== 'crash' || /^(simulated crash|uncaught)$/.test(failure.message);
    browser.check(isSimulated, `the emulator has really crashed: ${JSON.stringify(failure)}`);
    browser.reach(failure.kind === 'not-loaded' ? 'worker not loaded' : `failure while ${before}`);
    if (!this.#lab.run?.isInSync && before === 'live') browser.reach('failure with input in flight');
    const queries = [...this.#queries];
    for (const { isQueued } of queries) {
      if (isQueued && this.#lab.queue.first) browser.reach('failure with a query in the queue');
      if (!isQueued) browser.reach('failure with a query in flight');
    }
    // The next run would settle them too, but the learner may never start one.
    setTimeout(() => {
      browser.check(!queries.some((query) => this.#queries.has(query)), 'a query is still pending after a failure');
    });
  }

  #checkSilence(): void {
    const worker = (this.#reportedSilent = this.worker!);
    // The first messages after a silence take a while to arrive.
    const hasJustWoken = Date.now() - worker.awakeSince <= this.#browser.delays.message;
    this.#browser.check(worker.isSilent || hasJustWoken, 'a worker that answers is reported as silent');
    this.#browser.reach('silence reported');
  }
}
