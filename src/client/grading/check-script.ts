import { second } from '../../emulator/sim/index.ts';
import { mayLoseMarks } from '../../lab/script/header.ts';
import type { Input, LabPort, ScriptLine, View } from '../../lab/index.ts';
import { questionsMark } from '../../lessons/model/answers.ts';
import { stepBegunAt } from '../../lessons/model/step-versions.ts';
import { gradedStep } from '../../lessons/model/revisions.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { Text } from '../../i18n/text.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { probeScript, type ProbedStep } from './probe-script.ts';
import { markedStep, sameInput } from '../script.ts';
import { replay, viewAt } from './replay.ts';
import { StepJudge, type JudgedStep } from './step-judge.ts';

/** What a replayed script shows of a learner's way through a lesson. */
export interface CheckedScript {
  /** The steps, current or removed, whose goals were met by what the learner did. */
  readonly solved: readonly string[];
  /** The step that the lab was at in the end, and its condition that did not hold. */
  readonly step?: string;
  readonly unmet?: { readonly name: string; readonly text: Text };
  /** The results of all checks of that step. */
  readonly last?: JudgedStep;
  readonly view: View;
  /** The replay led to another state than the one recorded, or may have, because the emulator's rules have changed. */
  readonly diverged: boolean;
}

/** Inputs that the page adds by itself, such as opening a terminal: they are not the learner's work. */
const isByPage = ({ type }: Input): boolean => /^(exec|mark|terminal\.(open|resize|close))$/.test(type);

/**
 * Replays a lab's script and checks the goals of its lesson on the way, without trusting what the learner's page
 * reported.
 *
 * @param port of a lab that has no other user
 * @param only the IDs of the steps that matter. The others aren't probed, which for a project takes most of the time
 * @throws Error where the emulator fails
 */
export async function checkScript(
  lesson: Lesson,
  lab: SharedLab,
  port: LabPort,
  only?: readonly string[],
): Promise<CheckedScript> {
  const { script, until } = lab;
  const probedSteps = await probeScript(lesson, lab, port, only);
  const judges: StepJudge[] = [];
  /** The judge of the step that the lab is at. */
  let judge: StepJudge | undefined;
  /** Set for a step that has probes: it is judged only at their moment. */
  let probed: ProbedStep | undefined;
  /** Whether the learner has done anything since the step began. */
  let isOwn = false;
  /** Whether the step that begins next has its answers in the script. */
  let hasAnswers = false;
  const replayed: ScriptLine[] = [];

  const judgeProbed = (view: View): void => {
    if (probed?.at.lines === replayed.length) judge?.look(viewAt(view, probed.at.now), isOwn);
  };
  /** Some steps take no input, such as a question or a wait. They count if the learner stayed until the goal was met. */
  const judgeUnattended = (view: View, now: number): void => judge?.look(viewAt(view, now), !probed);
  const note = ({ input, at }: ScriptLine, view: View): void => {
    judge?.hear(input);
    if (judge && gradedStep(lesson, markedStep(input, 'goal'))?.id === judge.step.id) judgeUnattended(view, at);
    const step = stepBegunAt(lesson, replayed, replayed.length - 1);
    if (step) {
      probed = probedSteps.get(replayed.length - 1);
      judge = new StepJudge(step, view, hasAnswers, probed?.resultOf);
      judges.push(judge);
      isOwn = false;
    } else if (!isByPage(input)) isOwn = true;
    // To skip a step, the page runs its solution with `exec`.
    else if (input.type === 'exec') judge = undefined;
    if (markedStep(input, 'step') !== undefined) hasAnswers = false;
    else hasAnswers ||= sameInput(input, questionsMark);
  };

  const { result: view, diverged } = await replay(port, { script, until }, (message, now, before) => {
    if (message.type === 'view' || message.type === 'patch') {
      // Some checks wait for a quiet spell, during which a replay has no views.
      if (now.clock.now - before.clock.now >= second) judge?.look(viewAt(before, now.clock.now), isOwn && !probed);
      judge?.look(now, isOwn && !probed);
    } else if (message.type === 'script.line') {
      judgeProbed(now);
      replayed.push(message.line);
      note(message.line, now);
    }
    return message.type === 'clock' && message.now >= until ? now : undefined;
  });
  judgeProbed(view);
  judgeUnattended(view, until);
  const solved = new Set(judges.filter(({ isSolved }) => isSolved).map(({ step }) => step.id));
  const unmet = judge?.unmet;
  return {
    solved: [...lesson.steps, ...(lesson.removed ?? [])].map(({ id }) => id).filter((id) => solved.has(id)),
    ...(judge && { step: judge.step.id, last: judge.results }),
    ...(unmet && { unmet }),
    view,
    diverged: diverged || mayLoseMarks(script.header),
  };
}
