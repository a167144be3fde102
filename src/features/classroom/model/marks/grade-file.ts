import { allRevisions } from '../../../../lessons/model/revisions.ts';
import { SharingError } from '../../../../sharing/index.ts';
import type { ShiftHandIn } from '../../../on-call/model/shift/hand-in.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import type { ReceivedFile } from '../hand-in-file.ts';
import { shiftItem, type ReplayResult } from './assignments.ts';
import { labsOfLesson } from './file-labs.ts';
import { gradeSubmission, type GradingTools } from './grade-submission.ts';

/* Grades hand-in files without a class server, which stores each of a file's labs as a submission instead. */

/** What became of a lesson's file. Each state is also the key of its message in `classWords`. */
export type FileState =
  | 'checked'
  /** The replay didn't solve every step that the file claims. */
  | 'differs'
  /** A claimed step was solved by an edited set-up, not by the learner. */
  | 'changedSetup'
  | 'damaged'
  | 'tooLarge'
  | 'newer'
  /** The lesson couldn't be loaded, or the replay failed or ran out of time. */
  | 'failed'
  /** Claimed steps are missing, but the replay didn't match the recording, so the learner may have solved them. */
  | 'diverged';

export interface FileGrade {
  readonly state: FileState;
  /** The steps of the file's revision that earn a mark. Only the first three states have marks. */
  readonly checked?: readonly string[];
  /** Those of its labs: see `fingerprintOf`. */
  readonly fingerprints?: readonly string[];
}

/** The state that a lab's verdict gives its file. The first that applies counts. */
const states = [
  { verdict: 'failed', state: 'failed', hasMarks: false },
  { verdict: 'damaged', state: 'damaged', hasMarks: false },
  { verdict: 'tooLarge', state: 'tooLarge', hasMarks: false },
  { verdict: 'otherEmulator', state: 'diverged', hasMarks: false },
  { verdict: 'changedSetup', state: 'changedSetup', hasMarks: true },
  { verdict: 'notReached', state: 'differs', hasMarks: true },
] as const;

/** Never rejects. */
export async function gradeLessonFile(file: ReceivedFile, tools: GradingTools): Promise<FileGrade> {
  if (file.fault) return { state: file.fault };
  try {
    const claims = await labsOfLesson(file);
    const lesson = await tools.loadLesson(file.lesson);
    if (!lesson) return { state: 'damaged' };
    const steps = allRevisions(lesson)[(file.revision ?? 1) - 1];
    if (!steps) return { state: 'newer' };
    const results: ReplayResult[] = [];
    // One lab usually proves several steps.
    for (const text of new Set(claims.map(({ lab }) => lab))) {
      const parts = claims.filter(({ lab }) => lab === text).map(({ part }) => part);
      results.push(await gradeSubmission({ item: file.lesson, parts, lab: { claim: 'resolved', lab: text } }, tools));
    }
    const { state = 'checked', hasMarks = true } =
      states.find(({ verdict }) => results.some((result) => result.verdict === verdict)) ?? {};
    const checked = steps.filter((id) => results.some(({ solved }) => solved.includes(id)));
    return {
      state,
      ...(hasMarks && { checked }),
      fingerprints: results.flatMap(({ fingerprint }) => fingerprint ?? []),
    };
  } catch (error) {
    if (!(error instanceof SharingError)) return { state: 'failed' };
    return { state: error.fault === 'large' ? 'tooLarge' : error.fault };
  }
}

/** Grades the incident at an index of a shift's file. Never rejects. */
export const gradeShiftSection = (
  { shift, sections }: ShiftHandIn,
  index: number,
  tools: GradingTools,
): Promise<ReplayResult> =>
  gradeSubmission({ item: shiftItem(formatShiftId(shift)), parts: [String(index)], lab: sections[index] }, tools);

/** The other files that have a lab with the same fingerprint as one of this file's. */
export const withSameWork = <T extends Pick<FileGrade, 'fingerprints'>>(own: T, all: readonly T[]): T[] =>
  all.filter((other) => other !== own && other.fingerprints?.some((each) => own.fingerprints?.includes(each)));
