import type { Lab, Replayable } from '../lab.ts';
import { chainFor } from './chain.ts';
import { LabRecording } from './lab-recording.ts';
import { outcomeOf } from './outcomes.ts';
import { Past } from './past.ts';
import { creationOf, subjectOf } from './subjects.ts';
import type { Chain, WhyQuestion } from './types.ts';

/**
 * Answers questions about a lab. The lab itself records nothing. A copy replays its script with recording switched on,
 * and only has to catch up for later questions.
 */
export class Explainer {
  readonly lab: Replayable;
  readonly #recording = new LabRecording();
  readonly copy: Lab;
  #replayed = 0;

  constructor(lab: Replayable) {
    this.lab = lab;
    this.copy = lab.blankCopy(this.#recording);
    this.#recording.watchCommands(this.copy);
  }

  /**
   * Answers a question about the lab's present moment. As with `runProbes`, the generator yields the copy whenever that
   * holds for an import or `shouldPause` returns true: settle its holds, then go on. Ask one question at a time.
   */
  *ask(question: WhyQuestion, shouldPause?: () => boolean): Generator<Lab, Chain> {
    const { copy } = this;
    const { now } = this.lab;
    const { lines } = this.lab.script();
    copy.replay(lines.slice(this.#replayed));
    this.#replayed = lines.length;
    while (copy.advance(now, shouldPause) !== 'reached') yield copy;
    const past = new Past(this.#recording, copy.cluster.machines);
    const chain = chainFor(past, question);
    const { blamed } = chain;
    // Outcomes only cover the swarm's state, not what happens inside or between running tasks.
    const subject = blamed.length > 0 && !chain.question.kind.startsWith('running.') && subjectOf(past, question);
    if (!subject) return chain;
    const extent = { at: now, lineCount: lines.length, cost: copy.cluster.clock.steps };
    return {
      ...chain,
      claim: { subject, outcome: outcomeOf(past, subject), creation: creationOf(past, subject), blamed, ...extent },
    };
  }
}
