import { viewAt, type ReplayObserver } from '../../../../client/grading/replay.ts';
import { StepJudge } from '../../../../client/grading/step-judge.ts';
import type { Input, ScriptLine, View } from '../../../../lab/index.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { runWalkthrough, type WalkthroughRun } from '../../../../lessons/run/run-walkthrough.ts';
import { walkthroughTo } from '../../../../lessons/run/walkthrough.ts';
import { incidentStep } from '../incident.ts';
import { isStart, outcomeOf } from './attempt.ts';
import { isSame } from './inspect.ts';
import type { Verdict } from './verdict.ts';

/** The most events that a replay may take, which is also the most that a page saves. */
const defaultMaxEvents = 5_000_000;

/**
 * Follows the replay of an attempt that claims to have resolved its incident, and decides whether it did.
 *
 * The incident's set-up runs alongside the replay, and the script must have the same inputs in the same order, each after
 * the previous command has finished. Their exact times are the script's, because a delay can change the IDs that the
 * learner has typed, and no fault heals by waiting.
 */
export function verifyAttempt(lesson: Lesson, maxEvents = defaultMaxEvents): ReplayObserver<Verdict> {
  let setup: WalkthroughRun | undefined;
  /** The inputs of the set-up that are due, but haven't appeared in the replay yet. */
  const expected: Input[] = [];
  /** Undefined until the learner is paged. */
  let judge: StepJudge | undefined;

  const readLine = ({ input, at }: ScriptLine, view: View): Verdict | undefined => {
    if (judge) {
      if (outcomeOf(input) !== 'resolved') return undefined;
      judge.look(viewAt(view, at));
      return judge.isSolved ? 'resolved' : 'notReached';
    }
    if (input.type === 'terminal.open' || input.type === 'terminal.resize') return undefined;
    if (!isSame(input, expected.shift())) return 'changedSetup';
    if (isStart(input)) judge = new StepJudge(lesson.steps[0]!, viewAt(view, at));
    return undefined;
  };

  return (message, view, before) => {
    if (message.type === 'script.line') return readLine(message.line, view);
    if (message.type === 'view')
      setup = runWalkthrough(walkthroughTo(lesson, incidentStep, view), {
        view,
        send: (input) => expected.push(input),
      });
    else if (message.type === 'exec.done' && !judge) setup!.finished(message.id, view);
    else if (message.type === 'patch') {
      // The conditions measure time, so they may have been met just before this change.
      judge?.look(viewAt(before, view.clock.now));
      judge?.look(view);
    }
    return message.type === 'clock' && message.events > maxEvents ? 'tooLarge' : undefined;
  };
}
