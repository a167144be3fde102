import type { FromLab, Input, ScriptLine, View } from '../../../../lab/index.ts';
import { apply } from '../../../../lab/patch.ts';
import { runWalkthrough, type WalkthroughRun } from '../../../../lessons/run/run-walkthrough.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { createTracker, type Tracker } from '../../../../lessons/run/tracker.ts';
import { walkthroughTo } from '../../../../lessons/run/walkthrough.ts';
import { incidentStep } from '../incident.ts';
import { isStart, outcomeOf } from './attempt.ts';
import { isSame } from './inspect.ts';
import type { Verdict } from './verdict.ts';

/** The most events that a replay may take, which is also the most that a page saves. */
const maxEvents = 5_000_000;

/**
 * Follows the replay of an attempt that claims to have resolved its incident, and decides whether it did.
 *
 * The judge runs the incident's set-up alongside the replay, and requires the script to have the same inputs in the same
 * order, each after the previous command has finished. Their exact times are the script's, because a delay can change the
 * IDs that the learner has typed, and no fault heals by waiting.
 */
export class ReplayJudge {
  readonly #lesson: Lesson;
  readonly #maxEvents: number;
  #view: View | undefined;
  #setup: WalkthroughRun | undefined;
  /** The inputs of the set-up that are due, but haven't appeared in the replay yet. */
  readonly #expected: Input[] = [];
  /** Undefined until the learner is paged. */
  #tracker: Tracker | undefined;
  #wasResolved = false;

  constructor(lesson: Lesson, eventLimit = maxEvents) {
    this.#lesson = lesson;
    this.#maxEvents = eventLimit;
  }

  /** Takes the next message of the lab. Returns the verdict as soon as there is one. */
  receive(message: FromLab): Verdict | undefined {
    switch (message.type) {
      case 'view':
        this.#view = message.view;
        this.#setup = runWalkthrough(walkthroughTo(this.#lesson, incidentStep, message.view), {
          view: message.view,
          send: (input) => this.#expected.push(input),
        });
        return undefined;
      case 'patch': {
        const view = apply(this.#view!, message.patches);
        // The conditions measure time, so they may have been met just before this change.
        this.#check(this.#viewAt(view.clock.now));
        this.#check((this.#view = view));
        return undefined;
      }
      case 'exec.done':
        if (!this.#tracker) this.#setup!.finished(message.id, this.#view!);
        return undefined;
      case 'script.line':
        return this.#tracker ? this.#readWork(message.line) : this.#readSetup(message.line);
      case 'clock':
        return message.events > this.#maxEvents ? 'tooLarge' : undefined;
      case 'failed':
        return 'failed';
      default:
        return undefined;
    }
  }

  #readSetup({ input, at }: ScriptLine): Verdict | undefined {
    if (input.type === 'terminal.open' || input.type === 'terminal.resize') return undefined;
    if (!isSame(input, this.#expected.shift())) return 'changedSetup';
    if (isStart(input)) this.#tracker = createTracker(this.#lesson.steps[0]!, this.#viewAt(at));
    return undefined;
  }

  #readWork({ input, at }: ScriptLine): Verdict | undefined {
    if (outcomeOf(input) !== 'resolved') return undefined;
    this.#check(this.#viewAt(at));
    // The page writes its mark a moment after it sees the conditions hold, and by then they may have stopped holding.
    return this.#wasResolved ? 'resolved' : 'notReached';
  }

  #check(view: View): void {
    this.#wasResolved ||= this.#tracker?.update(view).met ?? false;
  }

  #viewAt(now: number): View {
    return { ...this.#view!, clock: { ...this.#view!.clock, now } };
  }
}
