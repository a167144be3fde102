import type { Part } from '../../../src/emulator/sim/index.ts';
import type { FromLab, LabHeader, LabPort, ToLab } from '../../../src/lab/index.ts';
import type { Lab } from '../../../src/lab/lab.ts';
import type { Run } from '../../../src/lab/run/run.ts';
import { LabSession } from '../../../src/lab/run/session.ts';
import type { Browser } from './browser.ts';

/** Commands that break the emulator shortly after they are typed, and again in every replay. */
export const fatalCommands = ['#crash', '#hang'] as const;

/**
 * Ways in which a worker breaks once. `crash`: the emulator throws, which stops its lab; `bad message`: handling the next
 * message throws; `uncaught`: an error that belongs to no lab; `failing download` and `slow download`:
 * the lab needs code during an outage; `stuck`: a replay stops advancing; `busy`: the worker is silent for a while; `hang`: for good.
 */
export const workerFaults = [
  'crash',
  'crash',
  'bad message',
  'uncaught',
  'failing download',
  'failing download',
  'slow download',
  'stuck',
  'stuck',
  'busy',
  'busy',
  'hang',
] as const;

type WorkerFault = (typeof workerFaults)[number];

/** Microseconds from a fatal command until it takes effect. */
const fuse = 30_000;

/** The worker of a page. It may load late or not at all, and messages are delayed in both directions, in order. */
export class SimulatedWorker implements LabPort {
  /** The number of the last run that the page has asked for. */
  requestedRun: number | undefined;
  /** Whether a failure of that run, or of the whole worker, has reached the page. */
  hasFailed = false;
  /** The time at which its last silence ended. */
  awakeSince = 0;
  isClosed = false;
  /** What breaks as soon as the worker starts another run. */
  faultOfNextRun: WorkerFault | undefined;
  readonly #browser: Browser;
  readonly #session: LabSession;
  readonly #onPost: (message: ToLab) => void;
  readonly #toPage: (message: FromLab) => void;
  readonly #toWorker: (message: ToLab) => void;
  #listener: ((message: FromLab) => void) | undefined;
  #run: Run | undefined;
  /** The messages that wait for the end of a silence. */
  readonly #held = { output: [] as FromLab[], input: [] as ToLab[] };
  #state: 'awake' | 'busy' | 'hung' = 'awake';
  #isNextMessageBad = false;
  /** The code of each program that has run in this worker. */
  readonly #parts = new Map<string, Part<unknown>>();

  constructor(browser: Browser, onPost: (message: ToLab) => void) {
    this.#browser = browser;
    this.#onPost = onPost;
    const loadTime = browser.random.pick([0, 0, 300, 2000]);
    const loads = browser.failingLoads === 0;
    this.#toPage = this.#pipe<FromLab>(0, (message) => this.#deliver(message));
    this.#toWorker = this.#pipe<ToLab>(loadTime, (message) => loads && this.#handle(message));
    const send = (message: FromLab): void =>
      void (this.isSilent ? this.#held.output.push(message) : this.#toPage(message));
    this.#session = new LabSession({ images: [] }, send, (header) => this.#createLab(header));
    const create = this.#session.create.bind(this.#session);
    this.#session.create = (header) => (this.#run = create(header));
    if (loads) return;
    browser.failingLoads--;
    setTimeout(() => this.#toPage({ type: 'failed', message: 'no worker', missing: true }), loadTime);
  }

  get isSilent(): boolean {
    return this.#state !== 'awake';
  }

  post(message: ToLab): void {
    if (message.type === 'create' || message.type === 'replay')
      [this.requestedRun, this.hasFailed] = [message.run, false];
    this.#onPost(message);
    this.#toWorker(message.type === 'replay' ? structuredClone(message) : message);
  }

  listen(listener: (message: FromLab) => void): () => void {
    this.#listener = listener;
    return () => (this.#listener = undefined);
  }

  close(): void {
    this.isClosed = true;
    this.#session.close();
  }

  break(fault: WorkerFault): void {
    const { random } = this.#browser;
    const clock = this.#run?.lab.cluster.clock;
    if (fault === 'uncaught') this.#toPage({ type: 'failed', message: 'uncaught' });
    else if (fault === 'bad message') this.#isNextMessageBad = true;
    else if (fault === 'crash') clock?.soon(crash);
    else if (fault === 'failing download' || fault === 'slow download') {
      this.#browser.outage = { kind: fault === 'slow download' ? 'slow' : 'failing', until: Date.now() + 9000 };
      clock?.hold({ start: () => this.#browser.download(), resolve: () => undefined });
    } else if (fault === 'stuck') {
      // A lab that is waiting for its code isn't running, so it can't get stuck.
      if (!this.#run?.pace.isUnderway || this.#run.lab.holds.length > 0) return;
      // The hold ends the present slice, and no other follows.
      this.#run.pace.dispose();
      clock?.hold({ start: crash, resolve: () => undefined });
    } else if (clock) this.#silence(fault === 'hang' ? Infinity : random.pick([3000, 8000, 8000]));
    // Makes even a paused lab run what is due.
    if (!this.isSilent) this.#run?.pace.wake();
  }

  #createLab(header: LabHeader): Lab {
    const lab = this.#browser.createLab(header, (program) => {
      if (!this.#parts.has(program)) this.#parts.set(program, () => this.#browser.download());
      return this.#parts.get(program)!;
    });
    lab.output.subscribe((message) => {
      if (message.type !== 'script.line' || message.line.input.type !== 'terminal.input') return;
      const { data } = message.line.input;
      if (data.startsWith('#crash')) lab.cluster.clock.after(fuse, crash);
      if (data.startsWith('#hang')) lab.cluster.clock.after(fuse, () => this.#silence(Infinity));
    });
    const fault = this.faultOfNextRun;
    if (fault) lab.cluster.clock.soon(() => this.break(fault));
    this.faultOfNextRun = undefined;
    return lab;
  }

  #handle(message: ToLab): void {
    if (this.isSilent) return void this.#held.input.push(message);
    const isBad = this.#isNextMessageBad && message.type !== 'create' && message.type !== 'replay';
    if (isBad) this.#isNextMessageBad = false;
    this.#session.receive(isBad ? Object.defineProperty({} as ToLab, 'type', { get: crash }) : message);
  }

  #deliver(message: FromLab): void {
    if (message.type === 'failed') {
      const isOld = message.run !== undefined && message.run !== this.requestedRun;
      if (isOld) this.#browser.reach('crash of an old run');
      else this.hasFailed = true;
      if (this.hasFailed && this.requestedRun === undefined) this.#browser.reach('failure while opening');
    }
    this.#listener?.(message);
  }

  #silence(duration: number): void {
    if (duration === Infinity) this.#session.close();
    else if (this.isSilent) return;
    else setTimeout(() => this.#wake(), duration);
    this.#state = duration === Infinity ? 'hung' : 'busy';
  }

  #wake(): void {
    if (this.#state === 'hung' || this.isClosed) return;
    this.#state = 'awake';
    this.awakeSince = Date.now();
    for (const message of this.#held.output.splice(0)) this.#toPage(message);
    for (const message of this.#held.input.splice(0)) this.#handle(message);
  }

  #pipe<T>(opensIn: number, deliver: (message: T) => unknown): (message: T) => void {
    const { random, delays } = this.#browser;
    let last = { due: Date.now() + opensIn, messages: [] as T[] };
    return (message) => {
      const due = Math.max(last.due, Date.now() + random.below(delays.message));
      // Messages that arrive together share a timer, because fake timers are slow.
      if (due === last.due && last.messages.length > 0) return void last.messages.push(message);
      const messages = [message];
      last = { due, messages };
      setTimeout(() => {
        for (const each of messages.splice(0)) if (!this.isClosed) deliver(each);
      }, due - Date.now());
    };
  }
}

function crash(): never {
  throw new Error('simulated crash');
}
