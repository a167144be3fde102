import { batch, signal } from '@preact/signals';
import type { Micros } from '../../../client/phase.ts';
import type { LabRun } from '../../../client/run.ts';
import type { DiagramName, Script } from '../../../lab/index.ts';
import type { Illustration } from '../../../lab/why/illustration.ts';
import type { Chain, Claim, Counterfactual, WhyQuestion } from '../../../lab/why/types.ts';
import type { Player } from '../../player/player.ts';
import { AnswerProgress, type Explaining } from './answer-progress.ts';

type Emulator = Explaining & Pick<LabRun, 'explainAt' | 'testAt'>;

interface Inquiry {
  /** Counts the questions. */
  readonly id: number;
  readonly question: WhyQuestion;
  /** The moment that it's about, and the subject of the picture then. */
  readonly at: Micros;
  readonly subject: string | undefined;
  readonly answer: Chain | 'pending' | 'failed';
}

interface ShownEvent {
  readonly index: number;
  readonly diagram: DiagramName | undefined;
  /** The player's position and number of seeks, which tell when the viewer has moved on. */
  readonly at: Micros;
  readonly layoutKey: number;
}

/** The question that was asked about a moment of a replay, and its answer. Only a question makes the emulator replay. */
export class ReplayWhy {
  readonly player: Player;
  /** Undefined while the panel is closed. */
  readonly inquiry = signal<Inquiry | undefined>(undefined);
  readonly progress = new AnswerProgress();
  readonly #script: Script;
  readonly #emulator: () => Emulator;
  readonly #event = signal<ShownEvent | undefined>(undefined);
  #count = 0;

  constructor(player: Player, script: Script, emulator: () => Emulator) {
    this.player = player;
    this.#script = script;
    this.#emulator = emulator;
  }

  /** The event of the answer that the player shows. */
  get shownEvent(): ShownEvent | undefined {
    const [event, { at, layoutKey }] = [this.#event.value, this.player];
    return event?.at === at && event.layoutKey === layoutKey ? event : undefined;
  }

  /** Pauses the player, and asks about the moment that it shows. */
  async ask(question: WhyQuestion, at = Math.min(this.player.at, this.player.run.recordedUntil)): Promise<void> {
    const asked = { id: ++this.#count, question, at, subject: this.player.subject.value };
    batch(() => {
      this.player.pause();
      this.#event.value = undefined;
      this.inquiry.value = { ...asked, answer: 'pending' };
    });
    const emulator = this.#emulator();
    this.progress.follow(emulator);
    const chain = await emulator.explainAt({ script: this.#script, until: at }, question);
    if (this.inquiry.peek()?.id === asked.id) this.inquiry.value = { ...asked, answer: chain ?? 'failed' };
  }

  test(claim: Claim): Promise<readonly Counterfactual[] | undefined> {
    return this.#emulator().testAt({ script: this.#script, until: claim.at }, claim);
  }

  showEvent(index: number, at: Micros, { diagram, subject }: Partial<Illustration> = {}): void {
    const { player } = this;
    batch(() => {
      player.pause();
      player.seek(at);
      player.subject.value = subject;
      this.#event.value = { index, diagram, at: player.at, layoutKey: player.layoutKey };
    });
  }

  /** The player stays at the event's moment, but no longer in its diagram. */
  leaveEvent(): void {
    this.#event.value = undefined;
  }

  /** From one of the answer's events, the player returns to the moment of the question. */
  close(): void {
    const inquiry = this.inquiry.value;
    this.progress.stop();
    batch(() => {
      if (inquiry && this.shownEvent) this.player.seek(inquiry.at);
      if (inquiry && this.#event.value) this.player.subject.value = inquiry.subject;
      this.inquiry.value = this.#event.value = undefined;
    });
  }
}
