import { gradeLab } from '../../../../client/grading/grade-lab.ts';
import { mayLoseMarks } from '../../../../lab/script/header.ts';
import type { LabPort, Script } from '../../../../lab/index.ts';
import { fromText, linesFromText, type SharedLab } from '../../../../sharing/index.ts';
import { generateIncident } from '../generate.ts';
import type { IncidentId } from '../id.ts';
import { endedAttempt, type AttemptOutcome } from './attempt.ts';
import type { Section } from './hand-in.ts';
import type { ShiftId } from './id.ts';
import { incidentsOf } from './incidents.ts';
import { inspect } from './inspect.ts';
import type { UploadedAttempt } from './upload.ts';
import type { IncidentGrade } from './verdict.ts';
import { verifyAttempt } from './verify-attempt.ts';

/**
 * Grades an attempt at the incident at an index of a shift. It generates the incident itself, and takes only the learner's
 * inputs on trust.
 *
 * @param attempt undefined if the hand-in file has no section for this incident
 */
export async function gradeIncident(
  shift: ShiftId,
  index: number,
  attempt: Section | UploadedAttempt | undefined,
  openLab: () => LabPort,
): Promise<IncidentGrade> {
  if (!attempt) return { verdict: 'missing' };
  const claim = 'claim' in attempt ? attempt.claim : attempt.outcome;
  if (claim === 'unfinished' || claim === 'tooLarge') return { verdict: claim };
  const id = incidentsOf(shift)[index];
  if (!id) return { verdict: 'otherShift' };
  const judge = async ({ script }: SharedLab, port: LabPort): Promise<IncidentGrade> => {
    const grade = await judgeAttempt(id, claim, script, port);
    // An honest attempt can get these two if the emulator's rules have changed since it was recorded.
    const isInDoubt = mayLoseMarks(script.header) && ['changedSetup', 'notReached'].includes(grade.verdict);
    return isInDoubt ? { verdict: 'otherEmulator' } : grade;
  };
  return gradeLab(() => ('lab' in attempt ? fromText(attempt.lab) : labOf(attempt)), judge, openLab);
}

function labOf({ header, lines: text }: UploadedAttempt): SharedLab {
  const lines = linesFromText(text, header.start, 0);
  return { script: { header, lines }, until: lines.at(-1)?.at ?? header.start };
}

async function judgeAttempt(
  id: IncidentId,
  claim: AttemptOutcome,
  script: Script,
  port: LabPort,
): Promise<IncidentGrade> {
  const incident = generateIncident(id, script.header.emulator);
  const rejection = inspect(incident, script);
  if (rejection) return rejection;
  const attempt = endedAttempt(script.lines);
  if (claim === 'resolved' && attempt?.outcome !== claim) return { verdict: 'notReached' };
  if (!attempt) return { verdict: 'unfinished' };
  const { outcome, seconds, lines } = attempt;
  // Giving up earns nothing, so there is nothing to verify.
  if (outcome === 'gaveUp') return { verdict: outcome, seconds };
  return verifyAttempt(incident, { header: script.header, lines }, port);
}
