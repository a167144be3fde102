import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import type { LabRun } from '../../../client/run.ts';
import type { Timeline } from '../../../client/timeline.ts';
import type { Chain, WhyQuestion } from '../../../lab/why/types.ts';
import { AnswerProgress } from './answer-progress.ts';

/**
 * Whether a lab answers "Why?". A lesson does except in its unaided steps, and a challenge only as its last hint. A lab
 * without either does.
 */
export type WhyAccess = boolean | 'as the lesson allows';

interface Inquiry {
  /** Counts the questions. */
  readonly id: number;
  readonly question: WhyQuestion;
  readonly answer: Chain | 'pending' | 'failed';
}

/** The question that the learner has asked, and its answer. */
export class WhyState {
  /** Begins as the capability `canExplain`. A page may change it later. */
  readonly access;
  /** Loads the panel's code. `WhySlot` sets it, so a page without a place for the panel has no buttons either. */
  readonly loadPanel = signal<(() => Promise<unknown>) | undefined>(undefined);
  /** Undefined while the panel is closed. */
  readonly inquiry = signal<Inquiry | undefined>(undefined);
  /** The index of the event that the learner is looking at. */
  readonly shownEvent = signal<number | undefined>(undefined);
  readonly progress = new AnswerProgress();
  readonly isOffered;
  readonly #lab: LabController;
  #count = 0;
  /** The run whose copy is catching up. After a failure it stays set, so only a real question tries again. */
  #preparing: LabRun | undefined;

  constructor(lab: LabController, timeline: Timeline, lesson: LessonRunner | undefined, access: WhyAccess) {
    this.#lab = lab;
    this.access = signal(access);
    this.isOffered = computed(() => {
      const { value } = this.access;
      return this.loadPanel.value !== undefined && (typeof value === 'boolean' ? value : !lesson || allowsWhy(lesson));
    });
    // After a reset or an undo, the answer would tell of things that never happened.
    lab.eachRun(({ origin }) => origin !== 'rewind' && this.#show(undefined));
    effect(() => {
      if (timeline.undone.value) untracked(() => this.#show(undefined));
    });
    // The panel must not cover the next step's text.
    effect(() => {
      if (lab.phase.is === 'preparing') untracked(() => this.#show(undefined));
    });
  }

  async ask(question: WhyQuestion): Promise<void> {
    const id = ++this.#count;
    this.progress.follow(this.#lab.run);
    this.#show({ id, question, answer: 'pending' });
    const answer = (await this.#lab.why.explain(question)) ?? 'failed';
    if (this.inquiry.peek()?.id === id) this.#show({ id, question, answer });
  }

  /** A question is likely to come. The first costs a replay and a download, which one about nothing starts now. */
  prepare(): void {
    const { run, isReady, requests } = this.#lab;
    if (this.#preparing === run || !isReady || requests.isVisiting) return;
    this.#preparing = run;
    void Promise.all([this.#lab.why.explain({ about: 'name', name: '' }), this.loadPanel.peek()?.()]).then(
      ([chain]) => chain && this.#preparing === run && (this.#preparing = undefined),
      () => undefined,
    );
  }

  close(): void {
    this.progress.stop();
    this.#lab.requests.endVisit();
    this.#show(undefined);
  }

  #show(inquiry: Inquiry | undefined): void {
    batch(() => {
      this.inquiry.value = inquiry;
      this.shownEvent.value = undefined;
    });
  }
}

function allowsWhy({ lesson, progress, labStep, shownStep }: LessonRunner): boolean {
  const step = labStep ?? shownStep;
  if (lesson.kind === 'challenge') return progress.isWhyOpen(step);
  return !lesson.steps.find(({ id }) => id === step)?.unaided;
}
