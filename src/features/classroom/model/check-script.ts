import { isOfOtherVersion } from '../../../lab/header.ts';
import type { Input, LabPort, View } from '../../../lab/index.ts';
import { apply } from '../../../lab/patch.ts';
import { gradedStep } from '../../../lessons/model/revisions.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import type { Text } from '../../../lessons/model/text.ts';
import { createTracker, type Tracker } from '../../../lessons/run/tracker.ts';
import type { SharedLab } from '../../../sharing/index.ts';
import { probeScript, type ProbedStep } from './probe-script.ts';

/** What a replayed script shows of a learner's way through a lesson. */
export interface CheckedScript {
  /** The steps, current or removed, whose goals were met by what the learner did. */
  readonly solved: readonly string[];
  /** The step that the lab was at in the end, and its condition that did not hold. */
  readonly step?: string;
  readonly unmet?: { readonly name: string; readonly text: Text };
  readonly view: View;
  /** The replay led to another state than the one recorded, or may have, because the emulator's rules have changed. */
  readonly diverged: boolean;
}

/** Inputs that the page adds by itself, such as opening a terminal: they are not the learner's work. */
const isByPage = ({ type }: Input): boolean => /^(exec|mark|terminal\.(open|resize|close))$/.test(type);

/**
 * Replays a lab's script and checks the goals of its lesson on the way, without trusting what the learner's page
 * reported. Answers to questions are not in a script, so they count as right.
 *
 * @param port of a lab that has no other user
 * @throws Error where the emulator fails
 */
export async function checkScript(lesson: Lesson, lab: SharedLab, port: LabPort): Promise<CheckedScript> {
  const { script, until } = lab;
  const probedSteps = await probeScript(lesson, lab, port);
  /** Set for a step that has probes: it is judged only at their moment. */
  let probed: ProbedStep | undefined;
  let lineCount = 0;
  let view: View | undefined;
  let tracker: Tracker | undefined;
  let step: string | undefined;
  /** Whether the learner has done anything since the step began. */
  let isOwn = false;
  let diverged = isOfOtherVersion(script.header);
  const solved = new Set<string>();

  const judge = (): void => {
    if (tracker && step !== undefined && isOwn && tracker.settled()) solved.add(step);
  };
  const look = (now: View): void => {
    view = now;
    tracker?.update(now);
    if (!probed) judge();
  };
  const judgeProbed = (): void => {
    if (!view || probed?.at.lines !== lineCount) return;
    tracker?.update({ ...view, clock: { ...view.clock, now: probed.at.now } });
    judge();
  };
  const begin = (mark: string): void => {
    const next = gradedStep(lesson, /^step (.*)/.exec(mark)?.[1]);
    if (!next || !view) return;
    step = next.id;
    probed = probedSteps.get(lineCount);
    tracker = createTracker(next, view, probed?.resultOf);
    isOwn = false;
  };
  const note = (input: Input): void => {
    if (input.type === 'mark') begin(input.name);
    else if (!isByPage(input)) isOwn = true;
    // To skip a step, the page runs its solution with `exec`.
    else if (input.type === 'exec') [tracker, step] = [undefined, undefined];
  };

  return new Promise((done, failed) => {
    const stop = port.listen((message) => {
      switch (message.type) {
        case 'view':
          return look(message.view);
        case 'patch':
          return view && look(apply(view, message.patches));
        case 'script.line':
          judgeProbed();
          note(message.line.input);
          lineCount++;
          return;
        case 'diverged':
          diverged = true;
          return;
        case 'failed':
          stop();
          return failed(new Error(message.message));
        case 'clock': {
          if (!view || message.now < until) return;
          stop();
          judgeProbed();
          const standing = tracker?.standing;
          const missing = standing?.verdicts.findIndex((verdict) => !verdict.met) ?? -1;
          const text = standing?.verdicts[missing]?.message;
          const check = gradedStep(lesson, step)?.checks[missing];
          return done({
            solved: [...lesson.steps, ...(lesson.removed ?? [])].map(({ id }) => id).filter((id) => solved.has(id)),
            ...(step === undefined ? {} : { step }),
            ...(text && check ? { unmet: { name: check.name, text } } : {}),
            view,
            diverged,
          });
        }
        default:
      }
    });
    port.post({ type: 'replay', script, until });
    port.post({ type: 'rate', rate: 0 });
  });
}
