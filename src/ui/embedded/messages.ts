/*
 * The messages between a page and a lab embedded in it: plain objects with `swarmbox: 1`, the version. A frame sends
 * `hello` to its parent. The parent answers `connect` with one end of a MessageChannel, which carries all other
 * messages. Sandboxed frames have the origin "null", so both ends check `event.source` instead. docs/reference/embedding-api.md
 * describes the messages.
 */

export const version = 1;

/** Events that a lab sends to its page. */
export type LabEvent =
  /** The terminal has a prompt. */
  | { type: 'ready' }
  /** The height in pixels at which the poster needs no scrolling, or with `height=auto` the lab. An experiment also needs room for its table on paper. */
  | { type: 'size'; height: number; printHeight?: number }
  /** The reader wants the frame to fill the window, or no longer does. Only where its address has `expands`. */
  | { type: 'expand'; expanded: boolean }
  /** A step is shown. */
  | { type: 'step'; step: string; index: number; steps: number }
  /** A condition of the step holds, or no longer holds. */
  | { type: 'check'; step: string; met: readonly boolean[] }
  /**
   * All conditions of a step hold. `left`: the number of steps that are not solved yet; `shown`: whether the reader had
   * seen the solution.
   */
  | ({ type: 'complete'; step: string; left: number; shown: boolean } & ReaderProgress)
  /** The score or an answer has changed. */
  | ({ type: 'progress' } & ReaderProgress)
  /** The cluster and the progress, for the page to store. Only where the frame's address has `remember`. */
  | { type: 'state'; state: string }
  | { type: 'error'; message: string };

/** Requests that a page sends to its lab. */
export type LabRequest =
  /** Starts the lab. `line`: types this command into its terminal. */
  | { type: 'run'; line?: string }
  | { type: 'reset' }
  | { type: 'goto'; step: string }
  | { type: 'theme'; theme: Theme }
  | { type: 'lang'; lang: string }
  /** A lab's script as in an address, after `#lab=`. The reader is asked before it runs. */
  | { type: 'script'; script: string }
  /** The last `state`, or an empty text. A frame whose address has `remember` waits for it. Answered with whether it was in time. */
  | { type: 'restore'; state: string }
  /** The page couldn't store a `state`. The lab warns the reader. */
  | { type: 'unsaved' }
  /** An exercise of the page's own, as JSON text. */
  | { type: 'exercise'; exercise: string }
  /** Runs a command beside the terminal, where the reader does not see it; answered with a CommandResult. */
  | { type: 'exec'; line: string; host?: string }
  /** Answered with the text of a file; without `result` where there is none. */
  | { type: 'read'; path: string; host?: string }
  | { type: 'write'; path: string; content: string; host?: string }
  /** Answered with a SolvedStep once all conditions of a step hold, by default of the one that is shown. */
  | { type: 'goal'; step?: string };

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface SolvedStep {
  readonly step: string;
  /** The number of steps that are not solved yet. */
  readonly left: number;
}

/** What the reader has achieved since the lab started. */
export interface ReaderProgress {
  /** 0 to 100: the percentage of solved steps. A step counts half if its solution was shown before it was solved. */
  readonly score: number;
  /** The latest answer to each question and prediction that has one, in the order of the steps. */
  readonly answers: readonly ReaderAnswer[];
}

interface ChosenOption {
  readonly step: string;
  /** The ID of the option that the reader chose. */
  readonly option: string;
  /** Null until the lab can tell. A prediction is judged when its step is solved. */
  readonly correct: boolean | null;
}

export type ReaderAnswer =
  /** `check`: the question's position among the step's checks, from 0. */
  | (ChosenOption & { readonly kind: 'question'; readonly check: number })
  | (ChosenOption & { readonly kind: 'prediction'; readonly id: string });

export type Theme = 'auto' | 'light' | 'dark';

/** The answer to the request with this ID. */
export type LabAnswer =
  | { type: 'done'; id: number; result?: unknown }
  | { type: 'failed'; id: number; message: string };

/** The longest text that a request may contain: an exercise of this length has hundreds of steps. */
export const textLimit = 256 * 1024;

/** The object in a message of this version; undefined for any other message that reaches the window. */
export function readEnvelope(data: unknown): Readonly<Record<string, unknown>> | undefined {
  const message = data as Readonly<Record<string, unknown>> | null;
  return typeof message === 'object' && message?.['swarmbox'] === version ? message : undefined;
}
