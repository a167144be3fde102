import { generateIncident } from '../generate.ts';
import type { Incident } from '../incident.ts';
import { endedAttempt, fingerprintOf, type AttemptOutcome } from './attempt.ts';
import type { Section } from './hand-in.ts';
import type { ShiftId } from './id.ts';
import { incidentsOf } from './incidents.ts';
import { inspect } from './inspect.ts';
import { verifyAttempt } from './verify-attempt.ts';
import type { IncidentGrade, Verdict } from './verdict.ts';
import { isOfOtherVersion } from '../../../../lab/header.ts';
import type { LabPort, Script } from '../../../../lab/index.ts';
import { fromText, linesFromText, SharingError } from '../../../../sharing/index.ts';
import type { HandedInLab, HandInClaim } from './upload.ts';

/** Why a lab can't be read. The file's version has been checked by then, so a lab in an unknown format is damaged too. */
const verdictOf = (error: unknown): Verdict =>
  error instanceof SharingError && error.fault === 'large' ? 'tooLarge' : 'damaged';

/** The rejections that an honest attempt can get when the emulator's rules have changed since it was recorded. */
const versionDependent: readonly Verdict[] = ['changedSetup', 'notReached', 'failed'];

interface Limits {
  /** The most events in one replay. */
  readonly events?: number;
  /** The most real time for one replay. Without a limit, one file could hold up all the others. */
  readonly milliseconds?: number;
}

/**
 * Grades attempts at the incidents of a shift by replaying them. It generates each incident itself, and takes only the learner's
 * inputs on trust. The command line and the pages differ only in where the lab runs.
 */
export class ShiftGrader {
  readonly #openLab: () => LabPort;
  readonly #limits: Limits;

  /** @param openLab starts a lab that nobody else uses; in a page, in a worker */
  constructor(openLab: () => LabPort, limits: Limits = {}) {
    this.#openLab = openLab;
    this.#limits = limits;
  }

  /** Grades the section of a hand-in file for the incident at an index. */
  async gradeSection(shift: ShiftId, index: number, section: Section | undefined): Promise<IncidentGrade> {
    if (!section) return { verdict: 'missing' };
    if (section.claim === 'unfinished' || section.claim === 'tooLarge') return { verdict: section.claim };
    const { claim, lab } = section;
    return fromText(lab).then(
      ({ script }) => this.#grade(shift, index, claim, script),
      (error: unknown) => ({ verdict: verdictOf(error) }),
    );
  }

  /** Grades an attempt that came through the class server. */
  async gradeUpload(
    shift: ShiftId,
    { index, outcome }: Pick<HandInClaim, 'index' | 'outcome'>,
    lab: HandedInLab,
  ): Promise<IncidentGrade> {
    let script: Script;
    try {
      script = { header: lab.header, lines: linesFromText(lab.lines, lab.header.start, 0) };
    } catch (error) {
      return { verdict: verdictOf(error) };
    }
    return this.#grade(shift, index, outcome, script);
  }

  async #grade(shift: ShiftId, index: number, claim: AttemptOutcome, script: Script): Promise<IncidentGrade> {
    const id = incidentsOf(shift)[index];
    if (!id) return { verdict: 'otherShift' };
    const grade = await this.#judge(generateIncident(id), claim, script);
    const fingerprint = fingerprintOf(script.lines);
    const known = { ...grade, ...(fingerprint !== undefined && { fingerprint }) };
    if (!isOfOtherVersion(script.header)) return known;
    const verdict = versionDependent.includes(grade.verdict) ? 'otherEmulator' : grade.verdict;
    return { ...known, verdict, emulator: script.header.emulator.slice(0, 20) };
  }

  async #judge(incident: Incident, claim: AttemptOutcome, script: Script): Promise<IncidentGrade> {
    const rejection = inspect(incident, script);
    if (rejection) return rejection;
    const attempt = endedAttempt(script.lines);
    if (claim === 'resolved' && attempt?.outcome !== claim) return { verdict: 'notReached' };
    if (!attempt) return { verdict: 'unfinished' };
    const { outcome, seconds, lines } = attempt;
    // Giving up earns nothing, so there is nothing to verify.
    const verdict = outcome === 'gaveUp' ? outcome : await this.#replay(incident, { header: script.header, lines });
    return verdict === outcome ? { verdict, seconds } : { verdict };
  }

  async #replay({ lesson }: Incident, script: Script): Promise<Verdict> {
    const { events, milliseconds = 300_000 } = this.#limits;
    const port = this.#openLab();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const timeout = new Promise<Verdict>((resolve) => (timer = setTimeout(resolve, milliseconds, 'tooLarge')));
    try {
      return await Promise.race([verifyAttempt(lesson, script, port, events), timeout]);
    } catch {
      return 'failed';
    } finally {
      clearTimeout(timer);
      port.close();
    }
  }
}
