import { solutionKey } from '../../../client/storage/saved-lab.ts';
import { createLab, Pace, type Lab } from '../../../lab/index.ts';
import { settleHolds } from '../../../lab/run/pace.ts';
import { asCommand, asInput, fillLine } from '../../../lessons/model/actions.ts';
import { rightAnswerMarks } from '../../../lessons/model/answers.ts';
import { LocalLab } from '../../../lessons/run/local-lab.ts';
import { hostAt } from '../../../lessons/model/places.ts';
import type { Action, Lesson, Step } from '../../../lessons/model/schema.ts';
import { headerFor, startOf } from '../../../lessons/model/starts.ts';
import { begin, walkthroughTo } from '../../../lessons/run/walkthrough.ts';
import { toText } from '../../../sharing/index.ts';
import type { TeacherAction, JoinAnswer, LearnerProgress } from './protocol.ts';
import { Sender } from './sender.ts';
import { connectToClass } from './server-connection.ts';
import { labBody, type WorkEntry } from './work/entries.ts';

/*
 * Simulated learners, with whom a teacher can practise: each types a lesson's solutions into a lab of their own, some slowly,
 * some into a dead end until they get a hint.
 */

/** Milliseconds: between two keys, and to read a step. Each learner has a pace of their own between these. */
const [typing, reading] = [
  [60, 260],
  [4_000, 40_000],
] as const;
/** One in so many learners gets stuck in the middle of the lesson, and waits for a hint. */
const everyStuck = 5;

const sleep = (time: number): Promise<void> => new Promise((done) => setTimeout(done, time));

class SimulatedLearner {
  readonly #lesson: Lesson;
  readonly #lab: Lab;
  readonly #local: LocalLab;
  readonly #sender: Sender;
  readonly #store: (entry: WorkEntry) => Promise<unknown>;
  /** Between 0 (quick) and 1. */
  readonly #slowness: number;
  readonly #getsStuck: boolean;
  #step: Step | undefined;
  #solved: string[] = [];
  #command: string | undefined;
  #commandId = 0;
  #hand = false;
  #paused = false;
  #hinted = false;
  #ended = false;

  constructor(lesson: Lesson, { token, last }: JoinAnswer, root: string, i: number) {
    this.#lesson = lesson;
    this.#lab = createLab(headerFor(lesson));
    this.#local = new LocalLab(this.#lab);
    this.#slowness = ((i * 7) % 11) / 10;
    this.#getsStuck = i % everyStuck === everyStuck - 1;
    const { post } = connectToClass(root);
    this.#store = (entry) => post('store-work', { token, entries: [entry] });
    this.#sender = new Sender({
      token,
      heard: last,
      post,
      state: () => {
        const { header, lines } = this.#lab.script();
        return {
          lab: 1,
          header,
          lines,
          now: this.#lab.now,
          standing: this.#standing(),
          hand: this.#hand,
          agreed: false,
        };
      },
      onActions: (actions) => actions.forEach(({ deed: action }) => this.#hear(action)),
      onEnded: () => (this.#ended = true),
    });
  }

  #hear(action: TeacherAction): void {
    if (action.type === 'pause') this.#paused = action.paused;
    if (action.type === 'hint') this.#hinted = true;
    if (action.type === 'hint' || action.type === 'lower') this.#hand = false;
    if (action.type === 'fault') this.#lab.input(action.input);
  }

  #standing(): LearnerProgress | undefined {
    if (!this.#step) return undefined;
    const { verdicts } = this.#local.tracker.standing;
    const missing = verdicts.findIndex(({ met }) => !met);
    const text = verdicts[missing]?.message;
    return {
      lesson: this.#lesson.id,
      step: this.#step.id,
      solved: this.#solved,
      ...(text ? { unmet: { name: this.#step.checks[missing]!.name, text } } : {}),
      hints: this.#hinted ? 1 : 0,
      ...(this.#command === undefined ? {} : { command: this.#command, commandId: this.#commandId }),
    };
  }

  /** Works through the lesson, in real time. */
  async work(): Promise<void> {
    const [first] = this.#lesson.steps;
    for (const lab of this.#local.run(walkthroughTo(this.#lesson, first!.id, this.#local.view))) await settleHolds(lab);
    const pace = new Pace(
      this.#lab,
      () => undefined,
      () => (this.#ended = true),
    );
    const sending = setInterval(() => void this.#sender.send(), 1_000);
    const middle = Math.floor(this.#lesson.steps.length / 2);
    for (const [i, step] of this.#lesson.steps.entries()) {
      if (i > 0) for (const lab of this.#local.run(begin(this.#lesson, step, this.#local.view))) await settleHolds(lab);
      this.#step = step;
      await this.#wait(reading);
      if (this.#getsStuck && i === middle) await this.#beStuck();
      for (const action of step.solution) await this.#do(action, pace);
      while (!this.#local.tracker.settled() && !this.#ended) {
        await sleep(500);
        for (const lab of this.#local.probe()) await settleHolds(lab);
      }
      if (this.#ended) break;
      for (const answer of rightAnswerMarks(step.checks, this.#local.view)) this.#lab.input(answer);
      await this.#handIn(step);
      this.#solved = [...this.#solved, step.id];
    }
    // A learner who has finished stays connected until the class ends.
    while (!this.#ended) await sleep(1_000);
    clearInterval(sending);
    pace.dispose();
  }

  /** Sends the lab as a learner's page does, so that the teacher can try the gradebook too. */
  async #handIn({ id }: Step): Promise<void> {
    const lab = await toText({ script: this.#lab.script(), until: this.#lab.now });
    // The teacher may have removed the learner, or ended the class.
    await this.#store({ name: solutionKey(this.#lesson.id, id), version: 0, body: labBody(1, lab) }).catch(
      () => undefined,
    );
  }

  get #firstHost(): string {
    return startOf(this.#lesson.start).hosts[0]!.name;
  }

  /** Tries a command again and again as if stuck, and raises a hand after a while. */
  async #beStuck(): Promise<void> {
    this.#hinted = false;
    for (let tries = 0; !this.#hinted && !this.#ended; tries++) {
      await this.#type(this.#firstHost, 'docker service ls');
      this.#hand = tries > 2;
      await this.#wait(reading);
    }
    this.#hand = false;
  }

  async #wait([low, high]: readonly [number, number]): Promise<void> {
    await sleep(low + this.#slowness * (high - low));
    while (this.#paused && !this.#ended) await sleep(500);
  }

  async #do(action: Action, pace: Pace): Promise<void> {
    if (this.#ended) return;
    if (typeof action === 'object' && 'until' in action) return;
    const { view } = this.#local;
    const command = asCommand(this.#lesson, action);
    if (command) {
      const host = hostAt(command.host, view) ?? this.#firstHost;
      await this.#type(host, fillLine(command.line, view));
    } else {
      this.#lab.input(asInput(this.#lesson, action, view, ''));
      pace.wake();
    }
  }

  async #type(host: string, line: string): Promise<void> {
    const terminal = `tab:${host}`;
    if (!this.#lab.view().terminals[terminal]) {
      this.#lab.input({ type: 'terminal.open', terminal, host, cols: 135, rows: 24 });
      await sleep(500);
    }
    for (const data of `${line}\r`) {
      await this.#wait(typing);
      this.#lab.input({ type: 'terminal.input', terminal, data });
    }
    this.#command = line;
    this.#commandId++;
    do await sleep(200);
    while (this.#lab.view().terminals[terminal]?.idle === false && !this.#ended);
  }
}

/** Opens a class on a server and fills it with simulated learners, who join one after another. */
export async function simulateClass(
  lesson: Lesson,
  learners: number,
  root: string,
  password?: string,
): Promise<{ code: string; key: string }> {
  const { post } = connectToClass(root);
  const opened = await post<{ code: string; key: string }>('create', { lesson: lesson.id, password });
  const enter = async (): Promise<void> => {
    for (let i = 0; i < learners; i++) {
      const joined = await post<JoinAnswer>('join', { code: opened.code, language: 'en' });
      void new SimulatedLearner(lesson, joined, root, i).work();
      await sleep(300);
    }
  };
  void enter();
  return opened;
}
