import { ask, replay, viewAt, type ReplayObserver } from '../../../../client/grading/replay.ts';
import { StepJudge } from '../../../../client/grading/step-judge.ts';
import { second } from '../../../../emulator/sim/time.ts';
import type { Input, LabPort, Script, ScriptLine, View } from '../../../../lab/index.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { createTracker } from '../../../../lessons/run/tracker.ts';
import { runWalkthrough, type WalkthroughRun } from '../../../../lessons/run/run-walkthrough.ts';
import { walkthroughTo } from '../../../../lessons/run/walkthrough.ts';
import { ActivityLog } from '../debrief/activity-log.ts';
import { debriefOf } from '../debrief/debrief.ts';
import { findSideEffects, sideEffectCount } from '../debrief/side-effects.ts';
import { resolvedAt } from '../end-time.ts';
import { incidentStep, type Incident } from '../incident.ts';
import { isStart, outcomeOf } from './attempt.ts';
import { isSame } from './inspect.ts';
import type { IncidentGrade, AttemptVerdict } from './verdict.ts';

/**
 * Grades an attempt that claims to have resolved its incident.
 *
 * @param script up to the mark that ends the attempt
 * @throws Error if the emulator fails
 */
export async function verifyAttempt(incident: Incident, script: Script, port: LabPort): Promise<IncidentGrade> {
  const log = new ActivityLog(incident.faults);
  const follow = followAttempt(incident.lesson);
  const { result } = await replay(port, { script }, (message, view, before) => {
    log.receive(message);
    const solved = follow(message, view, before);
    return solved && { solved, last: view };
  });
  const { solved, last } = result;
  if (typeof solved === 'string') return { verdict: solved };
  if (!(await passesTest(incident.lesson, solved, port))) return { verdict: 'notReached' };
  const debrief = debriefOf(incident, log.record, last.traffic!, resolvedAt(incident, script, last))!;
  const seconds = Math.floor((debrief.endedAt - debrief.pagedAt) / second);
  // The mark is earned even if this check fails.
  const found = await findSideEffects(debrief, script, port).catch(() => undefined);
  return { verdict: 'resolved', seconds, ...(found && { sideEffects: sideEffectCount(found) }) };
}

/** Tests the repair in a copy of the lab that `port` has just replayed. Version 1 has no such test. */
async function passesTest(lesson: Lesson, solved: View, port: LabPort): Promise<boolean> {
  const checks = lesson.steps[0]!.checks.filter(({ probe }) => probe);
  const probes = checks.map(({ probe }) => probe!);
  if (probes.length === 0) return true;
  const { results } = await ask(port, { type: 'probe', id: 0, probes }, (reply) =>
    reply.type === 'probe.done' ? reply : undefined,
  );
  if (!results) throw new Error("The repair couldn't be tested.");
  return createTracker({ checks }, solved, (probe) => results[probes.indexOf(probe)]).standing.met;
}

/**
 * Follows a replay. The result is a rejection, or the first view in which the conditions that need no probe held.
 *
 * The incident's set-up runs alongside the replay, and the script must have the same inputs in the same order, each after
 * the previous command has finished. Their exact times are the script's, because a delay can change the IDs that the
 * learner has typed, and no fault heals by waiting.
 */
function followAttempt(lesson: Lesson): ReplayObserver<AttemptVerdict | View> {
  const checks = lesson.steps[0]!.checks.filter(({ probe }) => !probe);
  let setup: WalkthroughRun | undefined;
  /** The inputs of the set-up that are due, but haven't appeared in the replay yet. */
  const expected: Input[] = [];
  /** Undefined until the learner is paged. */
  let judge: StepJudge | undefined;
  let solved: View | undefined;
  const look = (view: View): void => {
    judge?.look(view);
    if (judge?.isSolved) solved ??= view;
  };

  const readLine = ({ input, at }: ScriptLine, view: View): AttemptVerdict | View | undefined => {
    if (judge) {
      if (outcomeOf(input) !== 'resolved') return undefined;
      look(viewAt(view, at));
      return solved ?? 'notReached';
    }
    if (input.type === 'terminal.open' || input.type === 'terminal.resize') return undefined;
    if (!isSame(input, expected.shift())) return 'changedSetup';
    if (isStart(input)) judge = new StepJudge({ id: incidentStep, checks }, viewAt(view, at), false);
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
      look(viewAt(before, view.clock.now));
      look(view);
    }
    return undefined;
  };
}
