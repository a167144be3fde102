import { signal } from '@preact/signals-core';
import type { FromLab, Input, ToLab } from '../lab/index.ts';
import type { Micros } from './phase.ts';

/** Someone who waits for the emulator's answer. `resolve` gets undefined if no answer will come. */
export interface Reply {
  readonly isAnswer: (message: FromLab) => boolean;
  readonly resolve: (message: FromLab | undefined) => void;
}

/** Something that was asked of a lab. */
export type Request =
  | { readonly type: 'input'; readonly input: Input; readonly reply?: Reply }
  /** Reads something, and leaves no line in the script. */
  | { readonly type: 'query'; readonly message: ToLab; readonly reply: Reply }
  /** Goes to a moment of the timeline. */
  | { readonly type: 'seek'; readonly moment: Micros };

/** The one place where requests wait until the lab is ready for them. They leave in the order in which they came. */
export class InputQueue {
  readonly #requests = signal<readonly Request[]>([]);

  get first(): Request | undefined {
    return this.#requests.peek()[0];
  }

  /** The moment that the lab will go to last; undefined if it is asked for none. */
  get lastMoment(): Micros | undefined {
    return this.#requests.value.findLast((request) => request.type === 'seek')?.moment;
  }

  /** The keys that wait for a terminal. */
  keysFor(terminal: string): string {
    return inputsOf(this.#requests.value)
      .map((input) => (input.type === 'terminal.input' && input.terminal === terminal ? input.data : ''))
      .join('');
  }

  add(request: Request): void {
    const before = this.#requests.peek();
    // While someone drags along the timeline, only the latest position matters, unless an input was made in between.
    const since = before.findLastIndex(({ type }) => type === 'input');
    const kept = request.type === 'seek' ? before.filter(({ type }, i) => type !== 'seek' || i < since) : before;
    this.#requests.value = [...kept, request];
  }

  /** Puts inputs before all others, because they were made before the page was reloaded. */
  prepend(inputs: readonly Input[]): void {
    this.#requests.value = [...inputs.map((input) => ({ type: 'input', input }) as const), ...this.#requests.peek()];
  }

  removeFirst(): void {
    this.#requests.value = this.#requests.peek().slice(1);
  }

  /** Removes the requests for moments, which mean nothing in another lab. */
  dropSeeks(): void {
    this.#requests.value = this.#requests.peek().filter(({ type }) => type !== 'seek');
  }

  /** Tells everyone who waits that no answer will come. Only the inputs stay in the queue. */
  abandonAnswers(): void {
    this.prepend(this.drain());
  }

  /** Empties the queue, tells everyone who waits that no answer will come, and returns the inputs. */
  drain(): Input[] {
    const requests = this.#requests.peek();
    this.#requests.value = [];
    for (const request of requests) if (request.type !== 'seek') request.reply?.resolve(undefined);
    return inputsOf(requests);
  }
}

const inputsOf = (requests: readonly Request[]): Input[] =>
  requests.flatMap((request) => (request.type === 'input' ? [request.input] : []));
