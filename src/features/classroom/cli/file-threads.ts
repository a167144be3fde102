import { basename } from 'node:path';
import { threadsOf } from '../../../cli/threads.ts';
import { openLocalLab } from '../../../lab/run/local-port.ts';
import type { PublishedLesson } from '../../../lessons/formats/data.ts';
import { allRevisions } from '../../../lessons/model/revisions.ts';
import { cleanName } from '../../../text/clean-name.ts';
import type { ShiftHandIn } from '../../on-call/model/shift/hand-in.ts';
import { formatShiftId, type ShiftId } from '../../on-call/model/shift/id.ts';
import type { ShiftMarks } from '../../on-call/model/shift/marks.ts';
import type { IncidentGrade } from '../../on-call/model/shift/verdict.ts';
import type { ReceivedFile } from '../model/hand-in-file.ts';
import { gradeLessonFile, gradeShiftSection } from '../model/marks/grade-file.ts';
import type { GradingTools } from '../model/marks/grade-submission.ts';
import type { LessonMarks, Unreadable } from './grade-report.ts';
import { lessonFinder } from './lesson-finder.ts';

/** A file for `swarmbox grade`, with all that a thread needs to grade it. */
export interface FileJob {
  readonly file: string;
  readonly handIn: ShiftHandIn | ReceivedFile;
  /** The only shift that earns marks, if the teacher has named one. */
  readonly required: ShiftId | undefined;
  /** The lessons of an author's course; undefined for ours. */
  readonly published: ReadonlyMap<string, PublishedLesson> | undefined;
}

export type GradedFile = ShiftMarks | LessonMarks | Unreadable;

export function gradeFile({ file, handIn, required, published }: FileJob): Promise<GradedFile> {
  const tools: GradingTools = { openLab: openLocalLab, loadLesson: lessonFinder(published) };
  return 'shift' in handIn ? gradeShift(file, handIn, required, tools) : gradeLesson(file, handIn, tools);
}

export const fileThreads = threadsOf(import.meta.url, gradeFile);

async function gradeShift(
  file: string,
  handIn: ShiftHandIn,
  required: ShiftId | undefined,
  tools: GradingTools,
): Promise<ShiftMarks> {
  const { name, shift, sections } = handIn;
  const marks = { name: cleanName(name) || basename(file), file, shift: formatShiftId(required ?? shift) };
  if (required && formatShiftId(shift) !== marks.shift) {
    const rejection: IncidentGrade = { verdict: 'otherShift', detail: formatShiftId(shift) };
    return { ...marks, grades: Array.from({ length: required.length }, () => rejection) };
  }
  const grades: IncidentGrade[] = [];
  for (const index of sections.keys()) grades.push(await gradeShiftSection(handIn, index, tools));
  return { ...marks, grades };
}

async function gradeLesson(file: string, handIn: ReceivedFile, tools: GradingTools): Promise<LessonMarks | Unreadable> {
  const { name, lesson, revision = 1 } = handIn;
  const content = await tools.loadLesson(lesson);
  if (!content)
    return { file, error: `The course has no lesson "${lesson}". If it's from your own course, add --course FOLDER.` };
  const outOf = (allRevisions(content)[revision - 1] ?? content.steps).length;
  return { name: name || basename(file), file, lesson, outOf, ...(await gradeLessonFile(handIn, tools)) };
}
