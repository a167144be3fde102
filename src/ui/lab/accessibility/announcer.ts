import { effect, signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import type { LessonRunner, StepResults } from '../../../client/lesson-runner.ts';
import type { View } from '../../../lab/index.ts';
import { changesBetween } from './announced-changes.ts';
import { fill, type Messages } from '../../words/index.ts';

/** Announcements within this many milliseconds are read out together. */
const interval = 1000;

/** Tells screen readers what changes in the cluster and in the step's goal. */
export class Announcer {
  /** The text of the page's live region. */
  readonly text = signal('');
  readonly #t: () => Messages;
  #pending: string[] = [];
  #isScheduled = false;
  /** The view whose changes were announced last, and the newest one. */
  #views: { announced: View; latest: View } | undefined;

  /** The sentence of the diagram that is shown, and the one that was announced last. */
  #sentence: { shown?: string | undefined; announced?: string | undefined } = {};

  constructor(lab: LabController, lesson: LessonRunner | undefined, t: () => Messages, isMapClosed = () => false) {
    this.#t = t;
    lab.eachRun((run) => {
      this.#views = undefined;
      run.on('view', (view) => lab.isReplaying || isMapClosed() || this.#noteView(view));
      run.on('ready', () => run.view && !isMapClosed() && this.#noteView(run.view));
    });
    let before: StepResults | undefined;
    if (lesson)
      effect(() => {
        const { results } = lesson;
        if (before && results && countMet(results) > countMet(before)) this.#sayProgress(results);
        before = results;
      });
  }

  /** Announces a text, together with other changes within the same second. */
  say(text: string): void {
    this.#pending = [...this.#pending.filter((each) => each !== text), text];
    this.#schedule();
  }

  /** Announces a diagram's sentence in place of the changes of the cluster, until the returned function is called. */
  describe(sentence: string): () => void {
    const text = sentence.replace(/\.$/, '');
    // The first one describes how things are rather than a change.
    this.#sentence = { shown: text, announced: this.#sentence.announced ?? text };
    this.#schedule();
    return () => {
      if (this.#sentence.shown === text) this.#sentence.shown = undefined;
    };
  }

  #changes(): string[] {
    const [views, { shown, announced }] = [this.#views, this.#sentence];
    if (shown === undefined) return views ? changesBetween(views.announced, views.latest, this.#t()) : [];
    this.#sentence.announced = shown;
    return shown === announced ? [] : [shown];
  }

  #sayProgress(results: StepResults): void {
    const { allMet, goals } = this.#t().said;
    this.say(results.met ? allMet : fill(goals, { done: countMet(results), all: results.verdicts.length }));
  }

  #noteView(view: View): void {
    const views = (this.#views ??= { announced: view, latest: view });
    if (views.latest.swarm === view.swarm && views.latest.hosts === view.hosts) return;
    views.latest = view;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => {
      const views = this.#views;
      const all = [...this.#changes(), ...this.#pending];
      if (views) views.announced = views.latest;
      this.#pending = [];
      this.#isScheduled = false;
      // If nothing changed, the last announcement stays, so that it can be read again.
      if (all.length === 0) return;
      // A live region is read only when it changes, so a repeated announcement must differ from the last one.
      const text = all.join('. ');
      this.text.value = text === this.text.peek() ? `${text}\u00a0` : text;
    }, interval);
  }
}

const countMet = ({ verdicts }: StepResults): number => verdicts.filter(({ met }) => met).length;
