import type { KeyValueStore } from '../../client/storage/backend.ts';
import { likelyBeginning } from '../../lessons/model/revisions.ts';
import type { Scorm } from './api.ts';
import { Backup } from './backup.ts';
import { mergeProgress, readProgress, resultOf, stepToOpen, writeProgress, type SavedProgress } from './progress.ts';
import { Session } from './session.ts';

/** What the LMS's record of a lesson depends on. */
export interface ActivitySteps {
  readonly steps: readonly string[];
  /** Those of them that have no checks. They are done as soon as they are shown. */
  readonly unchecked: readonly string[];
  /** The step IDs of the lesson's earlier revisions, oldest first. */
  readonly revisions?: readonly (readonly string[])[];
  /** For each former step ID, the current step that it leads to. */
  readonly replacements?: Readonly<Record<string, string>>;
}

/** Where the latest progress is: in the LMS, only in the browser's storage, or only in this page. */
export type SaveState = 'saved' | 'kept' | 'unsaved';

interface Surroundings {
  readonly api: Scorm;
  readonly store: KeyValueStore;
  /** The path of the activity's page. */
  readonly path: string;
  /** Called after each attempt to save. */
  readonly onState: (state: SaveState) => void;
}

const [status, score] = ['cmi.core.lesson_status', 'cmi.core.score.raw'];

/** One lesson of a package: resumes it from the LMS's record, and keeps that record up to date. */
export class Activity {
  /** Undefined for a lesson that has not begun. */
  readonly stepToOpen: string | undefined;
  /** What earlier visits have achieved. `solved` counts the current revision's steps. */
  readonly atLaunch: { readonly solved: number; readonly isComplete: boolean };
  /** The step to open, if the learner has been there in this attempt without solving it. */
  readonly unsolvedStep: string | undefined;
  readonly session: Session;
  readonly #backup: Backup;
  readonly #unchecked: readonly string[];
  readonly #revisions: readonly (readonly string[])[];
  #progress: SavedProgress;

  constructor(
    { steps, unchecked, revisions = [], replacements = {} }: ActivitySteps,
    { api, store, path, onState }: Surroundings,
  ) {
    const session = new Session(
      api,
      (isSaved) => onState(this.#backUp(isSaved, api)),
      () => this.#merge(),
    );
    this.session = session;
    this.#unchecked = unchecked;
    this.#revisions = [...revisions, steps];
    const allSteps = [...new Set([...steps, ...revisions.flat()])];
    const isNew = /^(not attempted|browsed|)$/.test(session.read(status));
    this.#backup = new Backup(store, { learner: session.read('cmi.core.student_id'), path });
    const recovered = this.#backup.recover(allSteps, isNew);
    const recorded = readProgress(session.read('cmi.suspend_data'), allSteps);
    const saved = recovered.reduce(mergeProgress, recorded);
    const began = likelyBeginning(this.#revisions, saved.solved) ?? this.#revisions.length;
    this.#progress = revisions.length > 0 ? { began, ...saved } : saved;
    const solved = steps.filter((step) => saved.solved.includes(step));
    this.atLaunch = { solved: solved.length, isComplete: resultOf(this.#progress, this.#revisions).isComplete };
    // If the LMS has missed steps, its location is out of date too.
    const missed = solved.findLast((step) => !recorded.solved.includes(step));
    const place = missed ?? (session.read('cmi.core.lesson_location').trim() || (saved.solved.at(-1) ?? ''));
    this.stepToOpen = stepToOpen(replacements[place] ?? place, this.#progress, steps);
    this.unsolvedStep = isNew || solved.includes(this.stepToOpen!) ? undefined : this.stepToOpen;
    session.record({
      // Without it, learning systems begin anew at the next visit. Set it at once: a page may be closed at any time.
      'cmi.core.exit': 'suspend',
      ...(isNew && { [status]: 'incomplete', 'cmi.core.score.min': '0', 'cmi.core.score.max': '100' }),
      // The last visit may have ended before its result was saved.
      ...(recovered.length > 0 && { 'cmi.suspend_data': writeProgress(this.#progress) }),
      ...(missed && { 'cmi.core.lesson_location': missed }),
      ...this.#results({ repeats: recovered.length > 0 }),
    });
  }

  get progress(): SavedProgress {
    return this.#progress;
  }

  opened(step: string): void {
    this.session.record({ 'cmi.core.lesson_location': step });
    if (this.#unchecked.includes(step)) this.solved(step, false);
  }

  /** @param wasShown whether the learner has opened the solution. The better of several attempts counts */
  solved(step: string, wasShown: boolean): void {
    this.add({ solved: [step], shown: wasShown ? [step] : [] });
  }

  /** Adds progress, such as another window's, to the record. Its files replace the ones that were there. */
  add(progress: SavedProgress): void {
    this.#progress = { ...mergeProgress(this.#progress, progress), ...(progress.files && { files: progress.files }) };
    // First, because a server that doesn't answer can block the page until the learner closes it.
    this.#backup.keep(this.#progress, true);
    this.session.record({ 'cmi.suspend_data': writeProgress(this.#progress), ...this.#results({ repeats: false }) });
  }

  /** Adds what another computer has saved, and returns the values that lose nothing of either. */
  #merge(): Record<string, string> {
    const { session } = this;
    const recorded = readProgress(session.read('cmi.suspend_data'), [...new Set(this.#revisions.flat())]);
    this.#progress = mergeProgress(this.#progress, recorded);
    const [knownScore, knownStatus] = [session.read(score), session.read(status)];
    return {
      ...(recorded.solved.length > 0 && { 'cmi.suspend_data': writeProgress(this.#progress) }),
      ...(Number(knownScore) > 0 && { [score]: knownScore }),
      ...(/^(incomplete|completed|passed)$/.test(knownStatus) && { [status]: knownStatus }),
      ...this.#results({ repeats: false }),
    };
  }

  #backUp(isSaved: boolean, { confirmsCommits }: Scorm): SaveState {
    if (!isSaved) return this.#backup.keep(this.#progress, true) ? 'kept' : 'unsaved';
    this.#backup.clear();
    if (!confirmsCommits) this.#backup.keep(this.#progress, false);
    return 'saved';
  }

  /**
   * The score and the status, where the progress gives better ones than the LMS has.
   *
   * @param repeats includes equal ones too. Until the LMS's page is reloaded, it shows values that its server never got.
   */
  #results({ repeats }: { repeats: boolean }): Record<string, string> {
    const result = resultOf(this.#progress, this.#revisions);
    const [knownScore, knownStatus] = [Number(this.session.read(score)), this.session.read(status)];
    const sendsScore = result.score > knownScore || (repeats && result.score === knownScore && knownScore > 0);
    const sendsStatus = result.isComplete && knownStatus !== 'passed' && (repeats || knownStatus !== 'completed');
    return { ...(sendsScore && { [score]: String(result.score) }), ...(sendsStatus && { [status]: 'completed' }) };
  }
}
