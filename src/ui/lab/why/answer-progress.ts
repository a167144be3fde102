import { signal } from '@preact/signals';
import type { LabRun } from '../../../client/run.ts';

export type Explaining = Pick<LabRun, 'on' | 'stopExplaining'>;

/** Follows an emulator's work on a question, and ends it when nobody waits for the answer any more. */
export class AnswerProgress {
  /** From 0 to 1. Undefined until the emulator has reported any. */
  readonly share = signal<number | undefined>(undefined);
  #followed: { readonly run: Explaining; readonly stopListening: () => void } | undefined;

  /** Call this for each question. */
  follow(run: Explaining | undefined): void {
    this.#followed?.stopListening();
    this.share.value = undefined;
    this.#followed = run && {
      run,
      stopListening: run.on('message', (message) => {
        if (message.type === 'explain.progress') this.share.value = message.share;
      }),
    };
  }

  stop(): void {
    this.#followed?.run.stopExplaining();
    this.follow(undefined);
  }
}
