import { failure, gradeLab } from '../../../../client/grading/grade-lab.ts';
import { judgeSteps } from '../../../../client/grading/judge-steps.ts';
import type { LabPort } from '../../../../lab/index.ts';
import type { Lesson } from '../../../../lessons/model/schema.ts';
import { fromText } from '../../../../sharing/index.ts';
import type { Section } from '../../../on-call/model/shift/hand-in.ts';
import { parseShiftId } from '../../../on-call/model/shift/id.ts';
import type { UploadedAttempt } from '../../../on-call/model/shift/upload.ts';
import { shiftOf, type ReplayResult } from './assignments.ts';

/** A lab, and what it's meant to prove. */
export interface SubmittedWork {
  /** A lesson's ID, or a shift as `shiftItem` names it. */
  readonly item: string;
  /** The IDs of steps, or the position of one incident. */
  readonly parts: readonly string[];
  /** Undefined if a file lacks it. */
  readonly lab: Section | UploadedAttempt | undefined;
}

/** All that differs between the places where work is graded. */
export interface GradingTools {
  readonly openLab: () => LabPort;
  /** Resolves to undefined if the course has no such lesson. */
  readonly loadLesson: (id: string) => Promise<Lesson | undefined>;
}

/**
 * Grades a lab by replaying it, for the class server, the board without a server and `swarmbox grade` alike. Never rejects:
 * whatever goes wrong on the grader's side gives the verdict `failed`, which means "try again".
 */
export async function gradeSubmission(work: SubmittedWork, tools: GradingTools): Promise<ReplayResult> {
  const shift = shiftOf(work.item);
  const grading = shift === undefined ? gradeSteps(work, tools) : gradeShiftPart(shift, work, tools);
  return grading.catch((error: unknown) => ({ ...failure(error), solved: [] }));
}

async function gradeSteps({ item, parts, lab }: SubmittedWork, tools: GradingTools): Promise<ReplayResult> {
  const lesson = await tools.loadLesson(item);
  if (!lesson) throw new Error(`The course has no lesson "${item}".`);
  const grade = await gradeLab(
    () => fromText(lab && 'lab' in lab ? lab.lab : ''),
    (shared, port) => judgeSteps(lesson, parts, shared, port),
    tools.openLab,
  );
  return { solved: [], ...grade };
}

async function gradeShiftPart(id: string, { parts, lab }: SubmittedWork, tools: GradingTools): Promise<ReplayResult> {
  const shift = parseShiftId(id);
  if (typeof shift === 'string') throw new Error(`This release doesn't have the shift ${id}.`);
  // It brings the incident generator with it.
  const { gradeIncident } = await import('../../../on-call/model/shift/grader.ts');
  const grade = await gradeIncident(shift, Number(parts[0]), lab, tools.openLab);
  return { ...grade, solved: grade.verdict === 'resolved' ? parts.slice(0, 1) : [] };
}
