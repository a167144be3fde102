import type { Micros } from '../../emulator/sim/index.ts';
import { Lab, type LabOptions, type Replayable } from '../lab.ts';
import { DetailFeed, stillOf } from './detail-feed.ts';
import { probeInSlices } from './pace.ts';
import type { FromLab, LabHeader, Script, ToLab } from '../port.ts';
import { QuestionQueue } from './question-queue.ts';
import { Run } from './run.ts';
import { reportSuspects } from './suspects.ts';
import { WatchedScripts } from './watched-scripts.ts';
import { workOf } from './work.ts';

/** Inputs of a set-up that leave a stopped clock stopped. At full speed, it would run on until the next message. */
const timeless: ReadonlySet<string> = new Set([
  'mark',
  'file.write',
  'traffic',
  'visitors',
  'skip',
  'nic',
  'link.quality',
]);

/** Characters of output that may be on their way to the page. `yes` prints far more than a slow page can take in. */
const maxBacklog = 50_000;

/** Keeps labs at earlier moments, so that going back there takes less time: see checkpoint-pool.ts. */
export interface Checkpoints {
  /** There was an input to the lab that the user sees. */
  follow: (run: Run) => void;
  /** A lab has done a slice of work. */
  worked: (run: Run) => void;
  /** Takes over a lab that the user has left. */
  keep: (run: Run) => void;
  /** Gives up a lab that has failed. */
  drop: (run: Run) => void;
  /** Returns the lab that has come furthest on the way to a moment of a script, if any waits there. */
  take: (script: Script, until: Micros) => Run | undefined;
}

/**
 * The lab's end of a LabPort: handles messages and sends outputs. The outputs of a slice of work are sent together, in
 * order. Patches are not merged, so that a check sees every state of the cluster, however fast time runs.
 */
export class LabSession {
  checkpoints: Checkpoints | undefined;
  readonly #send: (message: FromLab) => void;
  readonly #createLab: (header: LabHeader) => Lab;
  readonly #details: DetailFeed;
  readonly #watched: WatchedScripts;
  #run: Run | undefined;
  /**
   * Each belongs to the lab that was last asked, so its recorded copy outlasts a visit to the past. A page goes on asking
   * its own lab while it plays a replay.
   */
  #questions: { own?: QuestionQueue; watched?: QuestionQueue } = {};
  /** A lab that waits at its start for the first request. */
  #anticipated: Run | undefined;
  /** Whether time stops when a command of an `exec` is done. */
  #stopsAfterExec = false;
  /** The ID of the latest `exec`, until its command is done. */
  #runningExec: string | undefined;
  /** The number that the latest `create` or `replay` has given its lab. */
  #id: { run?: number } = {};
  /** Characters of terminal output that were sent, and that the page has taken in if it reports them. */
  readonly #output = { sent: 0, shown: Infinity };

  constructor(
    options: LabOptions,
    send: (message: FromLab) => void,
    createLab = (header: LabHeader) => new Lab(header, options),
  ) {
    this.#createLab = createLab;
    this.#details = new DetailFeed(send);
    this.#watched = new WatchedScripts(options);
    this.#send = (message) => {
      if (message.type === 'terminal.output') this.#output.sent += message.data.length;
      send(message);
    };
  }

  /** Handles a message. An error is answered by `failed`, and the lab goes on. */
  receive(message: ToLab): void {
    try {
      this.#handle(message);
    } catch (error) {
      this.#send({ type: 'failed', message: describe(error), ...this.#id });
    }
  }

  #handle(message: ToLab): void {
    if (message.type === 'create' || message.type === 'replay')
      this.#id = message.run === undefined ? {} : { run: message.run };
    switch (message.type) {
      case 'create':
        this.#show(this.#newRun(message.header), message.rate);
        return;
      case 'replay': {
        const { script } = message;
        const until = message.until ?? script.lines.at(-1)?.at ?? script.header.start;
        const run = this.checkpoints?.take(script, until) ?? this.#newRun(script.header);
        const rest = script.lines.slice(run.lab.script().lines.length);
        run.lab.replay(message.goesOn ? rest : rest.filter(({ at }) => at <= until));
        run.pace.runTo(until);
        this.#show(run, message.rate);
        return;
      }
      case 'branch':
        this.#run?.lab.forget();
        return;
      case 'follow':
        this.#run?.lab.replay(message.lines);
        this.#run?.pace.runTo(message.until);
        return;
      case 'input':
        if (message.input.type === 'exec') this.#runningExec = message.input.id;
        if (message.input.type === 'drill.request') this.#watched.forget();
        this.#run?.lab.input(message.input);
        this.#updateRush();
        if (!this.#stopsAfterExec || !timeless.has(message.input.type)) this.#run?.pace.wake();
        this.#flush();
        if (this.#run) this.checkpoints?.follow(this.#run);
        return;
      case 'rate':
        this.#stopsAfterExec = message.stopAfterExec ?? false;
        this.#updateRush();
        this.#run?.setRate(message.rate, message.until);
        this.#flush();
        return;
      case 'rest':
        this.#run?.allowRests(message.isAllowed, message.isAwaited);
        this.#flush();
        return;
      case 'output.shown':
        this.#output.shown = message.characters;
        this.#throttle();
        return;
      case 'step':
        this.#run?.lab.step();
        this.#flush();
        return;
      case 'clock.get':
        this.#flush();
        return;
      case 'advance':
        this.#run?.pace.runTo(message.until);
        return;
      case 'file.get':
        this.#send({ ...message, type: 'file', content: this.#run?.lab.file(message.host, message.path) });
        return;
      case 'folder.get':
        this.#send({ ...message, type: 'folder', names: this.#run?.lab.folder(message.host, message.path) });
        return;
      case 'work.get': {
        const run = this.#run;
        const isWanted = (): boolean => this.#run === run;
        if (!run) return;
        void workOf(run.lab, message.folder, message.at, isWanted).then((work) => {
          if (isWanted()) this.#send({ type: 'work', id: message.id, work });
        });
        return;
      }
      case 'probe': {
        const run = this.#run;
        const isWanted = (): boolean => this.#run === run;
        if (!run) return;
        void probeInSlices(run.lab, message, isWanted).then((results) => {
          if (isWanted()) this.#send({ type: 'probe.done', id: message.id, results });
        });
        return;
      }
      case 'drill.run':
        void this.#watched
          .drill(message.script, message.drill)
          .then((result) => this.#send({ type: 'drill.done', result }));
        return;
      case 'explain':
      case 'experiment': {
        const lab = message.at ? this.#watched.labAt(message.at) : this.#run?.lab;
        if (lab) this.#answer(lab, message);
        return;
      }
      case 'explain.stop':
        for (const questions of Object.values(this.#questions)) questions.stop();
        return;
      case 'recording.get': {
        const run = this.#run;
        void this.#watched.nextPart(message.id, message.start).then((part) => {
          if (this.#run === run) this.#send({ type: 'recording', id: message.id, part });
        });
        return;
      }
      case 'watch':
        void this.#details.watch(message.diagram).then(() => this.receive({ type: 'clock.get' }));
        return;
      case 'still.get': {
        const run = this.#run;
        const isWanted = (): boolean => this.#run === run;
        if (!run) return;
        void stillOf(run.lab, message.diagram, message.at, isWanted).then((still) => {
          if (isWanted()) this.#send({ type: 'still', id: message.id, still });
        });
        return;
      }
      case 'script.get':
        if (this.#run) this.#send({ type: 'script', script: this.#run.lab.script() });
        return;
    }
  }

  #answer(lab: Replayable, message: Extract<ToLab, { type: 'explain' | 'experiment' }>): void {
    const whose = message.at ? 'watched' : 'own';
    if (this.#questions[whose]?.lab !== lab) this.#questions[whose] = new QuestionQueue(lab);
    const [questions, shown] = [this.#questions[whose], this.#run?.lab];
    const isWanted = (): boolean => this.#questions[whose] === questions && this.#run?.lab === shown;
    const { id } = message;
    const send = (answer: FromLab): void => void (isWanted() && this.#send(answer));
    if (message.type === 'explain')
      void questions
        .ask(message.question, isWanted, (share) => send({ type: 'explain.progress', share }))
        .then((chain) => send({ type: 'explain.done', id, chain }));
    else
      void questions
        .test(message.claim, isWanted)
        .then((experiments) => send({ type: 'experiment.done', id, experiments }));
  }

  /** Stops the lab for good, even in the middle of a replay. */
  close(): void {
    this.#questions = {};
    this.#watched.forget();
    this.#run?.pace.dispose();
  }

  /** Creates a lab ahead of time. The next `create` or `replay` uses it if it has the same header. */
  anticipate(header: LabHeader): void {
    this.#anticipated = this.create(header);
    this.#anticipated.pace.setRate(0);
  }

  #newRun(header: LabHeader): Run {
    const run = this.#anticipated;
    this.#anticipated = undefined;
    if (run && JSON.stringify(run.lab.header) === JSON.stringify(header)) return run;
    run?.pace.dispose();
    return this.create(header);
  }

  /** Makes a lab that nobody sees yet. */
  create(header: LabHeader): Run {
    const run = new Run(
      this.#createLab(header),
      (worked) => {
        if (worked === this.#run) this.#flush();
        this.checkpoints?.worked(worked);
      },
      (failed, error) => {
        if (failed === this.#run) this.#send({ type: 'failed', message: describe(error), ...this.#id });
        else this.checkpoints?.drop(failed);
      },
    );
    reportSuspects(run.lab, (suspect) => run === this.#run && this.#send({ type: 'suspect', suspect }));
    run.lab.output.subscribe((message) => {
      if (message.type !== 'exec.done' || run !== this.#run) return;
      if (message.id === this.#runningExec) this.#runningExec = undefined;
      this.#updateRush();
      if (this.#stopsAfterExec) run.pace.stop();
    });
    return run;
  }

  /** A lab that will stop after its command can't get ahead of its page, so it needn't keep to a rate. */
  #updateRush(): void {
    if (this.#run) this.#run.pace.isRushing = this.#stopsAfterExec && this.#runningExec !== undefined;
  }

  /** Makes a lab the one that the user sees. */
  #show(run: Run, rate = 1): void {
    const before = this.#run;
    this.#run = run;
    this.#watched.forget();
    if (before && this.checkpoints) this.checkpoints.keep(before);
    else before?.pace.dispose();
    this.#stopsAfterExec = false;
    this.#runningExec = undefined;
    this.#updateRush();
    run.allowRests(false);
    run.pace.setRate(rate);
    this.#send({ type: 'ready', ...this.#id });
    run.send(this.#send, true);
    this.#details.report(run);
    this.#throttle();
  }

  #flush(): void {
    this.#run?.send(this.#send);
    if (this.#run) this.#details.report(this.#run);
    this.#throttle();
  }

  #throttle(): void {
    this.#run?.pace.setBlocked(this.#output.sent - this.#output.shown > maxBacklog);
  }
}

const describe = (error: unknown): string => (error instanceof Error ? error.message : String(error));
