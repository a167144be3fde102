import { signal } from '@preact/signals-core';
import { allRevisions, furthestRevision } from '../lessons/model/revisions.ts';
import { hintLevels } from '../lessons/model/hints.ts';
import {
  whyHintOf,
  withAnswer,
  withExplain,
  withHint,
  withPrediction,
  withStep,
  type Answer,
  type Progress,
} from '../lessons/model/progress.ts';
import type { Question } from '../lessons/model/question.ts';
import type { Lesson } from '../lessons/model/schema.ts';
import type { ProgressStore } from './storage/progress-store.ts';

/** What the learner has achieved in a lesson. Every change is stored at once. */
export class LessonProgress {
  readonly store: ProgressStore;
  readonly #lesson: Lesson;
  readonly #current;

  constructor(lesson: Lesson, store: ProgressStore) {
    this.store = store;
    this.#lesson = lesson;
    this.#current = signal(store.read(lesson));
  }

  get current(): Progress {
    return this.#current.value;
  }

  /** Whether the learner has never begun the lesson in this browser. */
  get isFirstVisit(): boolean {
    return Object.keys(this.current.steps).length === 0 && !this.store.problem.value;
  }

  /** Whether a step was ever solved, with or without its solution. */
  isSolved(step: string): boolean {
    const state = this.current.steps[step];
    return state === 'solved' || state === 'shown';
  }

  /** The revision of the lesson in which the learner got furthest, with its steps. */
  get furthestRevision(): { revision: number; steps: readonly string[] } {
    const revisions = allRevisions(this.#lesson);
    const solved = revisions.flat().filter((step) => this.isSolved(step));
    const revision = furthestRevision(revisions, solved, this.current.revision ?? 1);
    return { revision, steps: revisions[revision - 1]! };
  }

  /** The number of a step's hints that are open. The last one is the solution. */
  hintLevel(step: string): number {
    return this.current.hints[step] ?? 0;
  }

  /** Whether a challenge may be asked "Why?", which is its last hint before the solution. */
  isWhyOpen(step: string): boolean {
    return this.hintLevel(whyHintOf(step)) > 0 || this.hintLevel(step) >= hintLevels || this.isSolved(step);
  }

  openWhy(step: string): void {
    this.openHint(whyHintOf(step), 1);
  }

  answerTo(question: Question): Answer | undefined {
    const place = this.questions().find((each) => each.question === question);
    return place && this.current.answers?.[`${place.step}/${place.check}`];
  }

  /** The questions among the checks of a step, or of all steps. */
  questions(ofStep?: string): { question: Question; step: string; check: number }[] {
    return this.#lesson.steps
      .filter(({ id }) => ofStep === undefined || id === ofStep)
      .flatMap(({ id: step, checks }) =>
        checks.flatMap(({ question }, check) => (question ? [{ question, step, check }] : [])),
      );
  }

  openHint(step: string, level: number): void {
    this.#update((progress) => withHint(progress, step, level));
  }

  predict(step: string, prediction: string, option: string): void {
    this.#update((progress) => withPrediction(progress, step, prediction, option));
  }

  explain(step: string, explain: string, option: string): void {
    this.#update((progress) => withExplain(progress, step, explain, option));
  }

  recordAnswer(question: Question, answer: Answer): void {
    const place = this.questions().find((each) => each.question === question);
    if (place) this.#update((progress) => withAnswer(progress, place.step, place.check, answer));
  }

  /** Forgets the answers to the questions of a step, or of all steps. */
  forgetAnswers(ofStep?: string): void {
    for (const { step, check } of this.questions(ofStep))
      this.#update((progress) => withAnswer(progress, step, check, undefined));
  }

  recordStep(step: string, state: 'begun' | 'skipped' | 'solved'): void {
    const wasShown = state === 'solved' && this.hintLevel(step) >= hintLevels;
    this.#update((progress) => withStep(progress, step, wasShown ? 'shown' : state));
  }

  recordFault(step: string, fault: string): void {
    this.#update((progress) => ({ ...progress, faults: { ...progress.faults, [step]: fault } }));
  }

  /** Remembers the step at which the lesson opens next time. */
  recordPlace(step: string): void {
    if (this.#lesson.steps.length > 1) this.#update((progress) => ({ ...progress, at: step }));
  }

  setEndUnread(isEndUnread: boolean): void {
    if (isEndUnread !== (this.current.isEndUnread ?? false)) this.#update((progress) => ({ ...progress, isEndUnread }));
  }

  #update(change: (progress: Progress) => Progress): void {
    this.#current.value = change(this.#current.peek());
    this.store.write(this.#current.peek(), !this.#lesson.kind);
  }
}
