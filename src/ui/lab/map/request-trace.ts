import { signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import { isByLearner } from '../../../client/script.ts';
import type { RequestView } from '../../../lab/index.ts';
import { RequestFilter } from './model/request-path.ts';

/** Milliseconds of real time: for a hop at 1×, for the complete path, and for its fading (see request-path.css). */
const [hopTime, shownFor, fadeTime] = [420, 8000, 1000];
/** Above this speed the whole path is drawn at once. */
const animatedUpTo = 10;

/** The request whose path the map draws: the latest one, hop by hop and for a few seconds, or a pinned one. */
export class RequestTrace {
  readonly request = signal<RequestView | undefined>(undefined);
  /** The number of the path's stops that are drawn so far. */
  readonly hopsShown = signal(0);
  /** Whether the path is about to disappear. */
  readonly isFading = signal(false);
  /** The number of a request that stays drawn. */
  readonly pinned = signal<number | undefined>(undefined);
  readonly #lab: LabController;
  #next: RequestView | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(lab: LabController) {
    this.#lab = lab;
    lab.eachRun((run) => {
      let last: number | undefined;
      const filter = new RequestFilter();
      this.pin();
      run.on('line', (line) => {
        const { input } = line;
        const isTyping = input.type === 'terminal.input' && !input.data.includes('\r');
        if (!lab.isReady || !isByLearner(line) || isTyping) return;
        filter.noteAction();
        if (this.pinned.peek() !== undefined) this.pin();
      });
      run.on('view', (view) => {
        const request = view.requests.at(-1);
        // Requests of a replay or a preparation are not the learner's doing.
        const isShown = lab.isReady && !lab.time.isFastForwarding;
        if (request && request.id !== last && isShown && filter.accepts(view, request)) this.#add(request);
        last = request?.id;
      });
    });
  }

  /** Keeps a request drawn until this is called without one, or the learner does something else. */
  pin(request?: RequestView): void {
    clearTimeout(this.#timer);
    this.#timer = this.#next = undefined;
    this.isFading.value = false;
    this.pinned.value = request?.id;
    this.request.value = request;
    this.hopsShown.value = request?.hops.length ?? 0;
  }

  #add(request: RequestView): void {
    if (this.pinned.value !== undefined) this.pin();
    // The current path is finished first. Of the requests in the meantime, the latest is drawn next.
    if (this.#timer && this.#hopsLeft() > 0) this.#next = request;
    else this.#draw(request);
  }

  #draw(request: RequestView): void {
    const isStill = this.#lab.time.speed > animatedUpTo || matchMedia('(prefers-reduced-motion: reduce)').matches;
    this.#next = undefined;
    this.isFading.value = false;
    this.request.value = request;
    this.hopsShown.value = isStill ? request.hops.length : 1;
    this.#wait(!isStill);
  }

  #advance(): void {
    if (this.#hopsLeft() > 0) {
      this.hopsShown.value++;
      this.#wait(this.#hopsLeft() > 0 || this.#next !== undefined);
    } else if (this.#next) this.#draw(this.#next);
    else this.#fade();
  }

  #fade(): void {
    this.isFading.value = true;
    this.#timer = setTimeout(() => this.pin(), fadeTime);
  }

  #wait(isMoving: boolean): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#advance(), isMoving ? hopTime / Math.max(1, this.#lab.time.speed) : shownFor);
  }

  #hopsLeft(): number {
    return (this.request.value?.hops.length ?? 0) - this.hopsShown.value;
  }
}
