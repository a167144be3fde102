import { signal } from '@preact/signals';
import { needsNewLab, stepAfterEdit } from './changes.ts';
import type { FromPreview, ToPreview } from './protocol.ts';

export type PreviewContent = Omit<ToPreview, 'step'>;

/**
 * Decides which frame shows a draft. New words go to the running lab. Any other change gets a new frame, which opens at
 * the same step and replaces the old one once it is drawn. Frames are numbered.
 */
export class PreviewFrames {
  /** The frame that the author sees; undefined until the first is drawn. */
  readonly shown = signal<number | undefined>(undefined);
  /** The frame with the latest version; undefined until there is one. */
  readonly latest = signal<number | undefined>(undefined);
  readonly hasFailed = signal(false);
  #content: PreviewContent | undefined;
  #step: string | undefined;
  #post: ((message: ToPreview) => void) | undefined;

  show(content: PreviewContent): void {
    const before = this.#content?.data;
    const startsAlike = String(this.#content?.exercise?.run) === String(content.exercise?.run);
    this.#content = content;
    if (before && startsAlike && !needsNewLab(before, content.data, this.#step)) return this.#send();
    if (before) this.#step = stepAfterEdit(before, content.data, this.#step);
    this.reload();
  }

  reload(): void {
    this.#post = undefined;
    this.hasFailed.value = false;
    this.latest.value = (this.latest.peek() ?? 0) + 1;
  }

  /** Stops waiting for the latest frame. It is still shown if it is drawn after all. */
  giveUp(): void {
    this.hasFailed.value = true;
  }

  /** @param post sends a message to the frame that this one came from */
  receive(frame: number, message: FromPreview, post: (message: ToPreview) => void): void {
    if (frame !== this.latest.peek()) return;
    if (message.preview === 'step') this.#step = message.step;
    else if (message.preview === 'waiting') {
      this.#post = post;
      this.#send();
    } else {
      this.hasFailed.value = message.preview === 'failed';
      if (message.preview === 'drawn') this.shown.value = frame;
    }
  }

  #send(): void {
    this.#post?.({ ...this.#content!, step: this.#step });
  }
}
