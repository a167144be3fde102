import type { LabPort } from '../../lab/index.ts';
import { formerIds, gradedStep } from '../../lessons/model/revisions.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { checkScript } from './check-script.ts';
import { isSolvedBySetup } from './edited-setup.ts';

export interface StepsGrade {
  /** `resolved` if every claimed step is confirmed, or else why one isn't. */
  readonly verdict: 'resolved' | 'changedSetup' | 'notReached' | 'otherEmulator';
  /** The confirmed steps, under each ID that they have had. */
  readonly solved: readonly string[];
}

/**
 * Decides which of the claimed steps the learner solved in a lab.
 *
 * @param claimed step IDs of any revision
 * @throws Error if the emulator fails
 */
export async function judgeSteps(
  lesson: Lesson,
  claimed: readonly string[],
  lab: SharedLab,
  port: LabPort,
): Promise<StepsGrade> {
  const ids = claimed.flatMap((part) => gradedStep(lesson, part)?.id ?? []);
  const { solved: reached, diverged } = await checkScript(lesson, lab, port, ids);
  const solved: string[] = [];
  let verdict: StepsGrade['verdict'] = 'resolved';
  for (const part of claimed) {
    const id = gradedStep(lesson, part)?.id;
    const current = lesson.steps.find((step) => step.id === id);
    if (id === undefined || !reached.includes(id)) {
      if (verdict === 'resolved') verdict = diverged && id !== undefined ? 'otherEmulator' : 'notReached';
    } else if (current && (await isSolvedBySetup(lesson, current, lab, port))) verdict = 'changedSetup';
    // The lesson may have been assigned before this step was renamed, or took the place of others.
    else solved.push(id, ...(current ? formerIds(lesson, current) : []));
  }
  return { verdict, solved };
}
