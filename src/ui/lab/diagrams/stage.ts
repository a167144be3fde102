import type { ReadonlySignal, Signal } from '@preact/signals';
import type { Micros } from '../../../client/phase.ts';
import type { WhyQuestion } from '../../../lab/why/types.ts';
import type { Locale, Messages } from '../../words/index.ts';
import type { Thing } from '../map/model/things.ts';
import type { Playback } from './playback.ts';

/** What the parts of a picture need from whatever shows it: a lab's page, or a player. */
export interface Stage {
  readonly locale: Locale;
  readonly t: Messages;
  readonly clock: ReadonlySignal<
    { readonly now: Micros; readonly rate: number; readonly isResting?: true } | undefined
  >;
  /** False on the way to another moment, which nobody watches. */
  readonly isReady: boolean;
  /** Changes when the picture may be rearranged: at a new step, or after a jump in time. */
  readonly layoutKey: unknown;
  /** See `Scene.subject`. */
  readonly subject: Signal<string | undefined>;
  /** What the learner is pointing at, in the picture or beside it. */
  readonly pointed: Signal<Thing | undefined>;
  readonly playback: Playback;
  /** Undefined where nobody answers. `prepare` says that a question is likely to come. */
  readonly why: { ask(question: WhyQuestion): unknown; prepare?(): void } | undefined;
  /**
   * Shows a service's replicas at an earlier moment.
   * @param label that moment as History tells it
   */
  showMoment(at: Micros, service: string, label: string): Promise<void> | void;
  /** Tells screen readers. */
  say?(text: string): void;
}
