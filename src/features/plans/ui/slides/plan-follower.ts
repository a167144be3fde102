import { signal } from '@preact/signals';
import { openSlides, turnPresentation, whenPresented, type FindLiveClass, type Presentation } from './presentation.ts';

/** Keeps a page of slides at the current item of a plan, whether the slides or the board move on. */
export class PlanFollower {
  readonly shown;
  readonly #findClass: FindLiveClass;
  #isTurning = false;

  constructor(shown: Presentation, findClass: FindLiveClass) {
    this.#findClass = findClass;
    this.shown = signal(shown);
    whenPresented((changed) => this.#show(changed));
  }

  /** Goes to the next or the previous item. Further keys are ignored meanwhile, so that none is skipped. */
  async turn(way: 'next' | 'back'): Promise<void> {
    if (this.#isTurning) return;
    this.#isTurning = true;
    const isLeaving = this.#show(await turnPresentation(this.shown.peek(), way === 'next' ? 1 : -1, this.#findClass));
    this.#isTurning = isLeaving;
    // The browser may bring this page back from its cache.
    if (isLeaving) addEventListener('pageshow', () => location.reload(), { once: true });
  }

  /** Returns whether the item is on another page. */
  #show(shown: Presentation): boolean {
    const isLeaving = openSlides(shown);
    if (!isLeaving) this.shown.value = shown;
    return isLeaving;
  }
}
