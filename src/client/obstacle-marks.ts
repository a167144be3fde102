import type { Input, ScriptLine, View } from '../lab/index.ts';
import { unsettled } from '../lab/view/settling.ts';
import type { Standing } from '../lessons/run/tracker.ts';
import { isByLearner } from './script.ts';

const obstacleMark = { type: 'mark', name: 'obstacle changed' } as const satisfies Input;
/** A crash loop would go on forever. */
const mostAfterInput = 8;

/**
 * A lab is saved and sent to a class when its script grows, and a teacher's replay ends there. But what stands in the
 * learner's way often changes well after their last key, as tasks start or fail. So a mark records each such change.
 */
export class ObstacleMarks {
  #left = 0;
  #situation: string | undefined;

  noteLine(line: ScriptLine): void {
    if (isByLearner(line)) this.#left = mostAfterInput;
  }

  /** Call this with each new result of an unsolved step. Returns the mark to send, if one is due. */
  markFor({ verdicts }: Standing, view: View): Input | undefined {
    const before = this.#situation;
    this.#situation = [unsettled(view), ...verdicts.map(({ met }) => met)].join();
    return before !== undefined && before !== this.#situation && this.#left-- > 0 ? obstacleMark : undefined;
  }
}
