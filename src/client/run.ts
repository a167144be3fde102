import type { DiagramName, FromLab, Input, LabHeader, LabPort, ScriptLine, ScriptMoment } from '../lab/index.ts';
import type { ProbeMoment, Still, ToLab, View, Work } from '../lab/index.ts';
import type { Suspect } from '../lab/port.ts';
import type { RecordingPart } from '../lab/recording/types.ts';
import type { Chain, Claim, Counterfactual, WhyQuestion } from '../lab/why/types.ts';
import { apply } from '../lab/view/patch.ts';
import type { ProbeRequest } from '../lessons/checks/predicate.ts';
import { second } from '../lab/time.ts';
import type { Micros } from './phase.ts';
import { isByLearner, sameInput } from './script.ts';
import { Scrollback, type Printed } from './scrollback.ts';
import type { SavedLab } from './storage/saved-lab.ts';

/**
 * Why a run was started. `new`: from nothing; `restore`: to bring back the lab that the page opens with; `switch`: to
 * open an earlier lab; `rewind`: to go to another moment of the current lab.
 */
export type RunOrigin = 'new' | 'restore' | 'switch' | 'rewind';

export interface TerminalSize {
  readonly cols: number;
  readonly rows: number;
}

/** The size of a terminal that has no screen yet. Its width fits a `docker swarm join` line. */
export const defaultTerminalSize: TerminalSize = { cols: 135, rows: 24 };

interface RunEvents {
  /** The first view, each change of it, and its clock once a virtual second. */
  view: [view: View];
  /** An input has been applied, whether it was just sent or is replayed. */
  line: [line: ScriptLine];
  output: [terminal: string, data: string];
  /** Any message from the emulator, after the events above. */
  message: [message: FromLab];
  /** The replay or the preparation is over, or the lab has left the past. Queued input is sent right after this. */
  ready: [];
}

type Answer = Extract<FromLab, { id: number }>;

interface Terminal extends TerminalSize {
  /** Undefined until the emulator has opened the terminal. */
  openedAt: Micros | undefined;
  readonly output: Scrollback;
}

/** A terminal that has printed no prompt after this time takes keys anyway: its host may be off. */
const promptTimeout: Micros = 500_000;

/**
 * One run of a lab in the emulator, as the page knows it. Starting over, undo and the timeline each start a new run, so
 * everything that depends on a run is kept here or in its listeners, and nothing has to be reset.
 */
export class LabRun {
  readonly header: LabHeader;
  readonly origin: RunOrigin;
  /** The inputs that the emulator has applied. */
  readonly lines: ScriptLine[] = [];
  /** The whole lab that this run replays. Undefined from the moment at which the run goes its own way. */
  recording: SavedLab | undefined;
  /** The latest view. Undefined until the emulator has started the run. */
  view: View | undefined;
  now: Micros;
  /** The number of events that the emulator has run, which measures the work of a replay. */
  events = 0;
  /** What the emulator last said it was working for. */
  suspect: Suspect | undefined;
  /** Whether the learner has done anything that is worth saving. */
  hasWork: boolean;
  readonly #post: (message: ToLab) => void;
  #listeners: { [K in keyof RunEvents]?: readonly ((...values: RunEvents[K]) => void)[] } = {};
  /** Inputs that were sent, but have not come back as lines yet. */
  readonly #inFlight: Input[] = [];
  readonly #terminals = new Map<string, Terminal>();
  /** Each function takes a message, and returns whether it was waiting for it. Undefined means that the run is over. */
  readonly #waiting = new Set<(message: FromLab | undefined) => boolean>();
  readonly #recordingIds = new WeakMap<ScriptMoment, number>();
  #isStopped = false;
  #probeCount = 0;
  #hasEnded = false;

  constructor(header: LabHeader, origin: RunOrigin, post: (message: ToLab) => void, recording?: SavedLab) {
    this.header = header;
    this.origin = origin;
    this.#post = post;
    this.recording = recording;
    this.now = header.start;
    this.hasWork = recording?.lines.some(isByLearner) ?? false;
  }

  /** Adds a listener for as long as the run lasts. Returns a function that removes it earlier. */
  on<K extends keyof RunEvents>(type: K, listener: (...values: RunEvents[K]) => void): () => void {
    const others = () => this.#listeners[type]?.filter((other) => other !== listener) ?? [];
    this.#listeners = { ...this.#listeners, [type]: [...others(), listener] };
    return () => void (this.#listeners = { ...this.#listeners, [type]: others() });
  }

  emit<K extends keyof RunEvents>(type: K, ...values: RunEvents[K]): void {
    // A listener may start another run. The remaining listeners must then hear no more of this one.
    for (const listener of this.#listeners[type] ?? []) if (!this.#hasEnded) listener(...values);
  }

  /** Whether the emulator has applied every input that was sent. */
  get isInSync(): boolean {
    return this.#inFlight.length === 0;
  }

  /** The applied lines, followed by the inputs that are on their way, as if they had been applied at this moment. */
  linesWithInFlight(): readonly ScriptLine[] {
    const { lines, now } = this;
    if (this.isInSync) return lines;
    return [...lines, ...this.#inFlight.map((input, i) => ({ at: now, seq: lines.length + i, input }))];
  }

  /** Sends an input at once. The learner's input goes through the controller's queue instead. */
  send(input: Input): void {
    this.#inFlight.push(input);
    this.#noteTerminal(input);
    this.#post({ type: 'input', input });
  }

  /** Calls back with the next message that passes a test, or with undefined if the run ends before that. */
  await(isAnswer: (message: FromLab) => boolean, onAnswer: (message: FromLab | undefined) => void): void {
    this.#waiting.add((message) => {
      if (message && !isAnswer(message)) return false;
      onAnswer(message);
      return true;
    });
  }

  /** Has the emulator carry out probes, resolves their request, and calls back unless the run has ended. */
  probe({ probes, resolve }: ProbeRequest, onDone: () => void): void {
    const id = ++this.#probeCount;
    this.await(
      (message) => message.type === 'probe.done' && message.id === id,
      (message) => {
        resolve(message?.type === 'probe.done' ? message.results : undefined);
        if (message) onDone();
      },
    );
    this.#post({ type: 'probe', id, probes });
  }

  /** Has the emulator send the details of a diagram, or stop sending any. */
  watch(diagram: DiagramName | undefined): void {
    this.#post({ type: 'watch', diagram });
  }

  /** A diagram at an earlier moment. Resolves to undefined if that fails, or if the run ends first. */
  async still(diagram: DiagramName, at: Micros): Promise<Still | undefined> {
    return (await this.#ask({ type: 'still.get', id: ++this.#probeCount, diagram, at }, 'still'))?.still;
  }

  /** The view, and the files in a folder of the first host. An earlier moment takes a replay. It fails like `still`. */
  async work(folder: string | undefined, at?: ProbeMoment): Promise<Work | undefined> {
    return (await this.#ask({ type: 'work.get', id: ++this.#probeCount, folder, at }, 'work'))?.work;
  }

  /** The next part of a drill's recording. The same `start` object continues the same recording. It fails like `still`. */
  async recordingPart(start: ScriptMoment): Promise<RecordingPart | undefined> {
    const id = this.#recordingIds.get(start) ?? ++this.#probeCount;
    this.#recordingIds.set(start, id);
    return (await this.#ask({ type: 'recording.get', id, start }, 'recording'))?.part;
  }

  /** Answers "Why?" about a moment of any script. It fails like `still`. A later question may leave it unanswered. */
  async explainAt(at: ScriptMoment, question: WhyQuestion): Promise<Chain | undefined> {
    return (await this.#ask({ type: 'explain', id: this.#questionId(), question, at }, 'explain.done'))?.chain;
  }

  /** Tests an answer of `explainAt`. */
  async testAt(at: ScriptMoment, claim: Claim): Promise<readonly Counterfactual[] | undefined> {
    return (await this.#ask({ type: 'experiment', id: this.#questionId(), claim, at }, 'experiment.done'))?.experiments;
  }

  /** Ends the work on all questions and tests of "Why?". */
  stopExplaining(): void {
    this.#post({ type: 'explain.stop' });
  }

  /** Negative, so that it can't clash with the IDs of `WhyQuestions`. */
  #questionId(): number {
    return -++this.#probeCount;
  }

  #ask<Type extends Answer['type']>(request: Extract<ToLab, { id: number }>, type: Type) {
    return new Promise<Extract<Answer, { type: Type }> | undefined>((resolve) => {
      if (this.#hasEnded) return resolve(undefined);
      this.await(
        (message) => message.type === type && message.id === request.id,
        (message) => resolve(message as Extract<Answer, { type: Type }> | undefined),
      );
      this.#post(request);
    });
  }

  /** The size of a terminal; undefined if it was never opened. */
  sizeOf(terminal: string): TerminalSize | undefined {
    return this.#terminals.get(terminal);
  }

  outputOf(terminal: string): string {
    return this.scrollbackOf(terminal).reduce((output, { text }) => output + text, '');
  }

  scrollbackOf(terminal: string): readonly Printed[] {
    return this.#terminals.get(terminal)?.output.parts ?? [];
  }

  /** Whether a terminal's shell is there to read keys. Earlier keys would be echoed twice. */
  takesKeys(id: string): boolean {
    if (this.scrollbackOf(id).length > 0) return true;
    const openedAt = this.#terminals.get(id)?.openedAt;
    return openedAt !== undefined && (this.#isStopped || this.now - openedAt >= promptTimeout);
  }

  receive(message: FromLab): void {
    if (message.type === 'view') this.#show(message.view);
    else if (message.type === 'patch' && this.view) this.#show(apply(this.view, message.patches));
    else if (message.type === 'clock') this.#tick(message);
    else if (message.type === 'script.line') this.#addLine(message.line);
    else if (message.type === 'terminal.output') this.#print(message.terminal, message.data);
    this.emit('message', message);
    for (const take of this.#waiting) if (take(message)) this.#waiting.delete(take);
  }

  /** Gives up waiting for answers, because the emulator will send none. */
  abandonAnswers(): void {
    for (const take of this.#waiting) take(undefined);
    this.#waiting.clear();
  }

  end(): void {
    this.#hasEnded = true;
    this.abandonAnswers();
  }

  #show(view: View): void {
    this.view = view;
    this.now = Math.max(this.now, view.clock.now);
    this.emit('view', view);
  }

  #tick({ now, events, rate, isResting }: Extract<FromLab, { type: 'clock' }>): void {
    this.now = Math.max(this.now, now);
    this.events = events;
    this.#isStopped = rate === 0 && !isResting;
    const { view } = this;
    // Some checks measure time, so they need a new view even when nothing else changes.
    if (view && now - view.clock.now >= second) this.#show({ ...view, clock: { ...view.clock, now } });
  }

  #addLine(line: ScriptLine): void {
    const { input } = line;
    if (this.#inFlight[0] && sameInput(this.#inFlight[0], input)) this.#inFlight.shift();
    else this.#noteTerminal(input);
    if (input.type === 'terminal.open') this.#terminals.get(input.terminal)!.openedAt ??= line.at;
    this.lines.push(line);
    this.now = Math.max(this.now, line.at);
    this.emit('line', line);
  }

  #noteTerminal(input: Input): void {
    if (input.type !== 'terminal.open' && input.type !== 'terminal.resize') return;
    const { terminal, cols, rows } = input;
    const known = this.#terminals.get(terminal);
    if (known || input.type === 'terminal.open')
      this.#terminals.set(terminal, { openedAt: undefined, output: new Scrollback(), ...known, cols, rows });
  }

  #print(id: string, data: string): void {
    const terminal = this.#terminals.get(id);
    terminal?.output.add(data, terminal.cols);
    this.emit('output', id, data);
  }
}

/** For a page that only has an emulator record and explain scripts. The run ends if that fails. */
export function runWithoutLab(header: LabHeader, port: Pick<LabPort, 'post' | 'listen'>): LabRun {
  const run = new LabRun(header, 'new', port.post);
  port.listen((message) => (message.type === 'failed' ? run.end() : run.receive(message)));
  return run;
}
