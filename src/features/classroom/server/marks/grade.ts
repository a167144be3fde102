import { checkScript } from '../../../../client/grading/check-script.ts';
import { isSolvedBySetup } from '../../../../client/grading/edited-setup.ts';
import type { LabPort } from '../../../../lab/index.ts';
import { openLocalLab } from '../../../../lab/local-port.ts';
import { formerIds, gradedStep } from '../../../../lessons/model/revisions.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { fromText, SharingError, type SharedLab } from '../../../../sharing/index.ts';
import { fingerprintOf } from '../../../on-call/model/shift/attempt.ts';
import { ShiftGrader } from '../../../on-call/model/shift/grader.ts';
import { parseShiftId } from '../../../on-call/model/shift/id.ts';
import { shiftOf, type ReplayResult } from '../../model/marks/assignments.ts';
import type { LessonFinder } from './assignments.ts';
import type { GradingJob } from './grading-queue.ts';
import type { SubmittedLab } from './submissions.ts';

/**
 * Replays a submission. This can keep a thread busy for minutes.
 * @throws Error if the emulator fails, or this release doesn't have the lesson or the shift
 */
export async function grade({ item, part, body }: GradingJob, findLesson: LessonFinder): Promise<ReplayResult> {
  const lab = JSON.parse(body) as SubmittedLab;
  const shift = shiftOf(item);
  if (shift !== undefined) return gradeIncident(shift, part, lab);
  const lesson = await findLesson(item);
  if (!lesson || !('lab' in lab)) throw new Error(`The course has no lesson "${item}".`);
  return fromText(lab.lab).then(
    (shared) => gradeStep(lesson, part, shared),
    (error: unknown) => ({
      verdict: error instanceof SharingError && error.fault === 'large' ? 'tooLarge' : 'damaged',
      solved: [],
    }),
  );
}

async function gradeIncident(id: string, part: string, lab: SubmittedLab): Promise<ReplayResult> {
  const [shift, index, grader] = [parseShiftId(id), Number(part), new ShiftGrader(openLocalLab)];
  if (typeof shift === 'string') throw new Error(`This release doesn't have the shift ${id}.`);
  const result = await ('lab' in lab
    ? grader.gradeSection(shift, index, lab)
    : grader.gradeUpload(shift, { index, outcome: lab.outcome }, lab));
  return { ...result, solved: result.verdict === 'resolved' ? [part] : [] };
}

function inNewLab<T>(work: (port: LabPort) => Promise<T>): Promise<T> {
  const port = openLocalLab();
  return work(port).finally(() => port.close());
}

async function gradeStep(lesson: Lesson, part: string, lab: SharedLab): Promise<ReplayResult> {
  const id = gradedStep(lesson, part)?.id;
  if (id === undefined) return { verdict: 'notReached', solved: [] };
  const { solved, diverged } = await inNewLab((port) => checkScript(lesson, lab, port));
  if (!solved.includes(id)) return { verdict: diverged ? 'otherEmulator' : 'notReached', solved: [] };
  const current = lesson.steps.find((step) => step.id === id);
  if (current && (await inNewLab((port) => isSolvedBySetup(lesson, current, lab, port))))
    return { verdict: 'changedSetup', solved: [] };
  const fingerprint = fingerprintOf(lab.script.lines);
  return {
    verdict: 'resolved',
    // The lesson may have been assigned before this step was renamed, or took the place of others.
    solved: [id, ...(current ? formerIds(lesson, current) : [])],
    ...(fingerprint !== undefined && { fingerprint }),
  };
}
