import type { Lesson } from '../../../lessons/model/schema.ts';
import { commandWithoutValues } from '../../../sharing/private/masks.ts';
import { isByLearner } from '../../../client/script.ts';
import type { LabHeader, ScriptLine } from '../../../lab/index.ts';
import { progressLimits, type Action, type Batch, type BatchAnswer, type LearnerProgress } from './protocol.ts';
import { RefusedByServer } from './server-connection.ts';
import { Upload } from './upload.ts';

/** The most batches that one call sends while the server's answers ask for another at once. */
const maxTries = 3;
/** Milliseconds without news after which a batch is sent anyway, to show that the page is still open. */
const signOfLife = 20_000;

/** The present state of a learner's page. */
export interface LearnerState {
  /** Any value that changes (by `===`) whenever the lab is a new one or was rewound. It never leaves the page. */
  readonly lab: unknown;
  readonly header: LabHeader;
  readonly lines: readonly ScriptLine[];
  /** The lab's time. */
  readonly now: number;
  readonly standing: LearnerProgress | undefined;
  /** The lesson that the standing is in. The board may show its values. */
  readonly lesson?: Lesson | undefined;
  readonly hand: boolean;
  readonly agreed: boolean;
}

interface Options {
  readonly token: string;
  /** The number of the last action that the page received before this sender started. */
  readonly heard: number;
  readonly post: <T>(name: string, body: object) => Promise<T>;
  /** Undefined while there is nothing to send, as during a replay. */
  readonly state: () => LearnerState | undefined;
  readonly onActions: (actions: readonly Action[]) => void;
  /** `heard` has gone back, because the server has lost its latest actions and will use their numbers again. */
  readonly onRewound?: () => void;
  /** The class has ended, or the learner was removed. */
  readonly onEnded: () => void;
  /** Milliseconds since 1970. It may jump in either direction. */
  readonly clock?: () => number;
}

/**
 * Sends what a learner does to the class server, batch after batch. Lines that the server has not acknowledged stay in
 * the page's script and are sent again, however long the connection was lost.
 */
export class Sender {
  readonly #options: Options;
  readonly #clock: () => number;
  #batch = 0;
  #current: { readonly lab: unknown; readonly upload: Upload } | undefined;
  /** The progress, hand and consent that the server last acknowledged, as JSON, and when. */
  #sent = { status: '', at: 0 };
  /** What the learner had done when the server last had all of this lab. */
  #activity: string | undefined;
  /** The board shows another of the learner's tabs or devices. */
  #isDisplaced = false;
  #heard: number;
  #sending: Promise<boolean> | undefined;

  constructor(options: Options) {
    this.#options = options;
    this.#clock = options.clock ?? Date.now;
    this.#heard = options.heard;
  }

  /** Carries out actions that arrived by the stream instead of with an answer; skips known ones. */
  hear(actions: readonly Action[]): void {
    const fresh = actions.filter(({ n }) => n > this.#heard);
    if (fresh.length === 0) return;
    this.#heard = Math.max(...fresh.map(({ n }) => n));
    this.#options.onActions(fresh);
  }

  get heard(): number {
    return this.#heard;
  }

  /** Whether the server has acknowledged everything that the learner did, or knows that the lab is too large. */
  get isUpToDate(): boolean {
    const state = this.#options.state();
    return !state || this.#isStandingBy(state) || this.#uploadOf(state).isComplete(state.lines);
  }

  /** Sends the next batch, unless one is on its way. Resolves to false where the server could not be reached. */
  send(): Promise<boolean> {
    return (this.#sending ??= this.#sendNext().finally(() => (this.#sending = undefined)));
  }

  /** The learner has turned to this page, so the board should show it rather than another of their tabs or devices. */
  claim(): void {
    this.#activity = undefined;
    this.#sent = { status: '', at: 0 };
  }

  /** A displaced page waits until the learner uses it. Otherwise two pages would take turns sending their whole labs. */
  #isStandingBy(state: LearnerState): boolean {
    return this.#isDisplaced && this.#current?.lab === state.lab && this.#activity === activityIn(state);
  }

  #uploadOf({ lab, header }: LearnerState): Upload {
    if (!this.#current || this.#current.lab !== lab) {
      this.#current = { lab, upload: new Upload(header) };
      this.#activity = undefined;
    }
    return this.#current.upload;
  }

  async #sendNext(): Promise<boolean> {
    for (let tries = 0; tries < maxTries; tries++) {
      const outcome = await this.#sendOnce();
      if (outcome !== 'again') return outcome === 'done';
    }
    return true;
  }

  async #sendOnce(): Promise<'done' | 'failed' | 'again'> {
    const state = this.#options.state();
    if (!state || this.#isStandingBy(state)) return 'done';
    const { standing, hand, agreed, lines, now } = state;
    const upload = this.#uploadOf(state);
    const status = JSON.stringify({ standing, hand, agreed });
    const isNew = !upload.isComplete(lines) || status !== this.#sent.status;
    if (!isNew && Math.abs(this.#clock() - this.#sent.at) < signOfLife) return 'done';
    // After a reload, the clock is only a first guess at a number above all earlier ones. The server corrects it.
    this.#batch = Math.max(this.#batch + 1, Math.floor(this.#clock()));
    const slice = upload.next(lines, this.#batch);
    const activity = activityIn(state);
    const batch: Batch = {
      batch: this.#batch,
      ...slice.fields,
      now,
      ...(standing ? { standing: shortened(standing, state.lesson) } : {}),
      hand,
      agreed,
    };
    const { token, post, onEnded } = this.#options;
    let answer: BatchAnswer;
    try {
      answer = await post<BatchAnswer>('save', { token, heard: this.#heard, ...batch });
    } catch (error) {
      const reason = error instanceof RefusedByServer ? error.reason : undefined;
      if (reason === 'too large' && !batch.tooLarge) {
        upload.giveUp();
        return 'again';
      }
      if (reason === 'no such learner' || reason === 'class ended') onEnded();
      upload.failed(slice);
      return 'failed';
    }
    if (answer.ignored) this.#batch = answer.batch;
    else {
      upload.answered(slice, answer.resend);
      this.#isDisplaced = answer.resend === 0;
      if (upload.isComplete(lines)) this.#activity = activity;
      this.#sent = { status: answer.resend === undefined ? status : '', at: this.#clock() };
    }
    if (answer.rewoundTo !== undefined) {
      this.#heard = answer.rewoundTo;
      this.#options.onRewound?.();
    }
    this.hear(answer.actions);
    return answer.ignored ? 'again' : 'done';
  }
}

/** Changes when the learner does something, but not while a lab merely runs. */
const activityIn = ({ lines, hand, agreed, standing }: LearnerState): string =>
  JSON.stringify([
    lines.findLastIndex(isByLearner),
    hand,
    agreed,
    standing?.step,
    standing?.solved,
    standing?.hints,
    standing?.guesses,
  ]);

/**
 * Cuts progress down to what the server accepts. A condition's text can quote anything that the learner has made,
 * and the command shows on a board that others may see.
 */
function shortened({ unmet, command, hints, ...rest }: LearnerProgress, lesson?: Lesson): LearnerProgress {
  const cut = (text: string): string => text.slice(0, progressLimits.text);
  return {
    ...rest,
    hints: Math.min(hints, progressLimits.hints),
    ...(command === undefined ? {} : { command: cut(commandWithoutValues(cut(command), lesson)) }),
    ...(unmet && {
      unmet: {
        name: unmet.name.slice(0, progressLimits.name),
        text: { ko: cut(unmet.text.ko), en: cut(unmet.text.en) },
      },
    }),
  };
}
