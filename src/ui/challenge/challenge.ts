import { effect, signal, untracked } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { markedStep } from '../../client/script.ts';
import { dayOf } from '../../client/storage/review-history.ts';
import type { View } from '../../lab/index.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import { asResult, resultKey, type ChallengeResult } from './challenge-result.ts';
import { withoutCauses } from '../lab/hidden-causes.ts';
import type { Transcript } from '../lab/terminal/transcript.ts';
import type { SafeStore } from '../storage/safe-store.ts';

/** A learner's work on a challenge: what they may see of it, and how they solved it. */
export class ChallengeAttempt {
  readonly content: Challenge;
  readonly result;
  readonly #store: SafeStore;
  readonly #key: string;
  /** The links that the learner has changed, and whose state the map may therefore show. */
  readonly #knownLinks = signal<ReadonlySet<string>>(new Set());

  /** @param store keeps the result. It's the lab's own, because an embedded lab must not touch the browser's storage. */
  constructor(
    challenge: Challenge,
    lab: LabController,
    lesson: LessonRunner,
    transcript: Transcript,
    store: SafeStore,
  ) {
    this.content = challenge;
    this.#store = store;
    this.#key = resultKey(lesson.lesson.id);
    this.result = signal<ChallengeResult | undefined>(store.readJson(this.#key, asResult));
    lab.eachRun((run) => {
      this.#knownLinks.value = new Set();
      run.on('line', ({ input }) => {
        // Links that are changed before the challenge begins are part of its set-up.
        if (input.type === 'link' && lesson.labStep !== undefined)
          this.#knownLinks.value = new Set(this.#knownLinks.peek()).add(linkKey(...input.between));
      });
    });
    let wasBroken = false;
    effect(() => {
      const isMet = lesson.results?.met;
      if (isMet && wasBroken) untracked(() => this.#saveResult(lab, transcript));
      wasBroken = isMet === false;
    });
  }

  isLinkKnown(one: string, other: string): boolean {
    return this.#knownLinks.value.has(linkKey(one, other));
  }

  /** Hides what the learner has to find out in the terminal: the state of links, and why tasks wait or have ended. */
  hideCauses(view: View): View {
    return withoutCauses(view, (one, other) => this.isLinkKnown(one, other));
  }

  #saveResult({ run }: LabController, transcript: Transcript): void {
    const now = run?.now ?? 0;
    const began = run?.lines.findLast(({ input }) => markedStep(input, 'step') !== undefined)?.at ?? now;
    const commands = transcript.commands.value.map(({ host, command }) => ({ host, command }));
    this.result.value = { took: now - began, commands, day: dayOf(new Date()) };
    // If storage doesn't work, the lesson reports that, and the result lasts as long as the page.
    this.#store.writeJson(this.#key, this.result.value);
  }
}

const linkKey = (one: string, other: string): string => [one, other].sort().join(' ');
