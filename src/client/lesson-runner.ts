import { batch, signal } from '@preact/signals-core';
import { endsTest } from '../lab/drill/requests.ts';
import type { ScriptLine, View } from '../lab/index.ts';
import type { Polling } from '../lessons/checks/predicate.ts';
import { rightAnswer } from '../lessons/model/answers.ts';
import { drillOf } from '../lessons/model/drills.ts';
import { faultsIn, withFaults } from '../lessons/model/faults.ts';
import { stepFor } from '../lessons/model/revisions.ts';
import type { Question } from '../lessons/model/question.ts';
import type { Lesson, Step } from '../lessons/model/schema.ts';
import { CaptionTracker, type CurrentCaption } from '../lessons/run/captions.ts';
import { later, settledView } from '../lessons/run/settled-view.ts';
import { timeNeedsOf } from '../lessons/run/time-needs.ts';
import { createTracker, type Standing, type Tracker } from '../lessons/run/tracker.ts';
import { begin, walkthroughTo, type Walkthrough } from '../lessons/run/walkthrough.ts';
import type { LabController } from './controller.ts';
import { DrillRunner } from './drills/drill-runner.ts';
import { LessonProgress } from './lesson-progress.ts';
import type { Moment } from './moments.ts';
import { ObstacleMarks } from './obstacle-marks.ts';
import type { Timeline } from './timeline.ts';
import type { LabRun } from './run.ts';
import { isByLearner, markedStep, stepsIn } from './script.ts';
import type { ProgressStore } from './storage/progress-store.ts';
import { solutionKey, type SavedLab } from './storage/saved-lab.ts';
import { StepAnswers } from './step-answers.ts';
import { ignoreMark, skippedCommand, type SkippedCommand } from './skipped-commands.ts';

/** The results of a step's checks. They carry the step's ID, so they can never be taken for those of another step. */
export interface StepResults extends Standing {
  readonly step: string;
  /** Whether or not it would give an answer away. */
  readonly caption?: CurrentCaption | undefined;
}

/** The step that the page shows first. */
export interface FirstStep {
  readonly id: string;
  /** `link`: an address names it; `progress`: the learner was there last; `default`: neither. */
  readonly from: 'link' | 'progress' | 'default';
}

/** Why the learner's cluster was replaced. `skipped`: a step was left unsolved; `conflict`: the next set-up failed. */
export type Rebuild = 'skipped' | 'conflict';

/** The step that a run has reached. */
interface Attempt {
  readonly step: Step;
  readonly tracker: Tracker;
  readonly captions: CaptionTracker;
  readonly answers: StepAnswers;
  readonly obstacles: ObstacleMarks;
  readonly needsTime: ReturnType<typeof timeNeedsOf>;
  /** Whether the step has been solved in this run. */
  isSolved: boolean;
  /** Whether one of its checks has ever failed. */
  hasFailed: boolean;
}

/** The page's clock may be this many microseconds behind the lab's. */
const clockDelay = 1_000_000;

/**
 * Runs a lesson in a lab, on the site and in embeds alike. The text may show any step. The lab is at the step whose mark
 * is the last in its script, and only that step's checks are evaluated. When the text is ahead, the lab catches up.
 */
export class LessonRunner {
  readonly progress: LessonProgress;
  readonly drills: DrillRunner;
  /** The number of steps that a teacher has opened; undefined if all are open. */
  readonly openSteps = signal<number | undefined>(undefined);
  /** Gives each step that begins from now on its nth fault, counted from 1 and round again, instead of drawing one. */
  faultNumber: number | undefined;
  /** Set when the learner's cluster was replaced to reach a step. It is then the newest of the earlier labs. */
  readonly rebuild = signal<Rebuild | undefined>(undefined);
  /** A command of an earlier step without checks, which the lab's step may rely on. */
  readonly skipped = signal<SkippedCommand | undefined>(undefined);
  readonly #timeline: Timeline | undefined;
  /** The moments for which `skipped` was computed. */
  #moments: readonly Moment[] | undefined;
  readonly #lab: LabController;
  readonly #lesson;
  readonly #shownStep;
  readonly #labStep = signal<string | undefined>(undefined);
  readonly #results = signal<StepResults | undefined>(undefined);
  #origin: FirstStep['from'];
  #attempt: Attempt | undefined;
  #isChosen = false;

  /** @param timeline without it, skipped commands go unnoticed */
  constructor(lab: LabController, lesson: Lesson, store: ProgressStore, first: FirstStep, timeline?: Timeline) {
    this.#timeline = timeline;
    this.progress = new LessonProgress(lesson, store);
    this.#lesson = signal(withFaults(lesson, this.progress.current.faults));
    this.#lab = lab;
    this.drills = new DrillRunner(lab);
    this.#shownStep = signal(first.id);
    this.#origin = first.from;
    lab.eachRun((run) => this.#follow(run));
  }

  /** Its steps have the faults that were drawn for them. */
  get lesson(): Lesson {
    return this.#lesson.value;
  }

  /** The step whose text is shown. */
  get shownStep(): string {
    return this.#shownStep.value;
  }

  /** Whether the learner went to the shown step, as opposed to the text following the lab through undo or a replay. */
  get isStepChosen(): boolean {
    return this.#isChosen;
  }

  /** The step that the lab is at; undefined until one has begun. */
  get labStep(): string | undefined {
    return this.#labStep.value;
  }

  /** The results of the lab's step; undefined during a replay or a preparation. */
  get results(): StepResults | undefined {
    return this.#results.value;
  }

  /** The results of a step, if the lab is at that step. */
  resultsOf(step: string): StepResults | undefined {
    return this.results?.step === step ? this.results : undefined;
  }

  /** The position of a step in the lesson; -1 if there is no such step. */
  indexOf(step: string | undefined): number {
    return this.lesson.steps.findIndex(({ id }) => id === step);
  }

  /** Continues with an edited lesson that has the same hosts, steps and checks. */
  revise(lesson: Lesson): void {
    // Answers and the running step refer to the checks by identity.
    const { steps } = this.lesson;
    this.#lesson.value = { ...lesson, steps: lesson.steps.map((step, i) => ({ ...step, checks: steps[i]!.checks })) };
    this.#useFaults({ ...this.progress.current.faults, ...faultsIn(this.#lab.lines) });
  }

  /** Whether a saved lab is continued. A link to a step that it never reached gets a new lab instead. */
  accepts(saved: SavedLab): boolean {
    return (
      this.#origin !== 'link' || stepsIn(saved.lines).some((id) => stepFor(this.lesson, id)?.id === this.shownStep)
    );
  }

  /**
   * Brings a new lab to the step that is shown.
   * @param ownSetup replaces the lesson's, unless steps are skipped, whose solutions may rely on the original
   */
  setUp(view: View, ownSetup?: Lesson['setup']): Walkthrough<View> {
    this.#drawFault();
    const isOwn = ownSetup && this.indexOf(this.shownStep) === 0;
    return walkthroughTo(isOwn ? { ...this.lesson, setup: ownSetup } : this.lesson, this.shownStep, view);
  }

  /** Goes to a step. The lab stays as it is if it has already been there, and continues if it has solved the one before. */
  goTo(step: string): void {
    const [from, to] = [this.shownStep, this.indexOf(step)];
    if (to < 0 || step === from || to >= (this.openSteps.value ?? Infinity)) return;
    if (to === this.indexOf(from) + 1 && !this.progress.isSolved(from)) this.progress.recordStep(from, 'skipped');
    this.#lab.requests.endVisit();
    this.#navigate(step);
    this.#catchUp();
  }

  next(): void {
    this.goTo(this.lesson.steps[this.indexOf(this.shownStep) + 1]?.id ?? '');
  }

  previous(): void {
    const step = this.lesson.steps[this.indexOf(this.shownStep) - 1];
    if (step) this.#navigate(step.id);
  }

  /** Starts the lab over at the beginning of a step. */
  restartStep(step = this.shownStep): void {
    this.progress.forgetAnswers(step);
    this.#navigate(step);
    this.rebuild.value = undefined;
    this.#lab.restart();
  }

  /** Starts over at the first step. Solved steps stay solved. */
  restartLesson(): void {
    this.progress.forgetAnswers();
    this.restartStep(this.lesson.steps[0]!.id);
  }

  /** Changes to a cluster on which the skipped commands have run. The learner's own becomes an earlier lab. */
  prepareSkipped(): void {
    this.#rebuild('skipped');
  }

  ignoreSkipped(): void {
    this.#lab.send({ type: 'mark', name: ignoreMark });
  }

  /** Records an answer, and judges it by the lab's current state. If the lab is not ready, it is judged when it is. */
  answer(question: Question, option: string): void {
    const view = this.#lab.isReady ? this.#lab.run?.view : undefined;
    this.progress.recordAnswer(question, { option, right: view && rightAnswer(question, view) === option });
    if (view) this.#attempt?.answers.give(question, option);
    this.#publish();
  }

  /** Whether the step's goal will be met without further input, as far as the page can tell. */
  canOnlyWait(): boolean {
    const view = this.#lab.run?.view;
    if (!view || !this.#attempt) return false;
    const settled = settledView(view);
    return this.#attempt.tracker.wouldHold([settled, later(settled)]);
  }

  #navigate(step: string): void {
    // A speed that suited one step would let hours pass in the next.
    if (step !== this.shownStep) this.#lab.time.resetSpeed();
    this.#origin = 'progress';
    this.#show(step, true);
  }

  #show(step: string, isChosen = false): void {
    if (step === this.shownStep) return;
    this.#isChosen = isChosen;
    this.#shownStep.value = step;
    this.progress.recordPlace(step);
  }

  #follow(run: LabRun): void {
    this.#attempt = this.#moments = undefined;
    batch(() => {
      this.#results.value = this.#labStep.value = this.skipped.value = undefined;
      if (run.origin === 'switch') this.rebuild.value = undefined;
    });
    // The text goes back with the lab. A lab that is reopened leads only if the page knows no better step.
    const { phase } = this.#lab;
    const replayed = phase.is === 'replaying' ? run.recording!.lines.filter(({ at }) => at <= phase.until) : [];
    const stepOf = ({ input }: ScriptLine): Step | undefined => this.#stepNamed(markedStep(input, 'step'));
    const lastMark = replayed.findLastIndex(stepOf);
    if (lastMark >= 0 && (run.origin !== 'restore' || this.#origin === 'default'))
      this.#show(stepOf(replayed[lastMark]!)!.id);
    // Only the step in which a replay ends ever has results, so the earlier ones needn't begin.
    run.on('line', (line) => {
      if (line.input.type === 'mark') this.#useFaults(faultsIn([line]));
      if (run.lines.length <= lastMark) return;
      for (const polling of this.#pollings()) polling.noteInput(line.input);
      this.#readMark(run, line);
      this.#attempt?.obstacles.noteLine(line);
      const isAnswer = this.#attempt?.answers.hear(line.input);
      this.#probe();
      const { input } = line;
      // The lesson reopens where the learner has worked, which the home page can only tell from the progress.
      if (
        this.#origin === 'link' &&
        this.#lab.isReady &&
        isByLearner(line) &&
        this.progress.current.at !== this.shownStep
      )
        this.progress.recordPlace(this.shownStep);
      if (isAnswer || endsTest(input) || (input.type === 'mark' && input.name === ignoreMark)) this.#publish();
    });
    run.on('view', (view) => {
      this.#attempt?.tracker.update(view);
      this.#attempt?.captions.update(view);
      if (this.#attempt?.tracker.standing.verdicts.some(({ met }) => !met)) this.#attempt.hasFailed = true;
      this.#publish();
    });
    run.on('ready', () => {
      const step = this.#attempt?.step.id;
      if (step !== undefined) this.progress.recordStep(step, 'begun');
      if (run.view) this.#attempt?.answers.reconcile(run.view);
      this.#publish();
      this.#catchUp();
    });
  }

  #readMark(run: LabRun, { input, at }: ScriptLine): void {
    if (this.#attempt && markedStep(input, 'goal') === this.#attempt.step.id) this.#attempt.isSolved = true;
    const name = markedStep(input, 'step');
    // A lab that reached a removed step is past the last step that still exists, and continues from there.
    if (this.#attempt && this.lesson.removed?.some(({ id }) => id === name)) this.#attempt.isSolved = true;
    const step = this.#stepNamed(name);
    if (!step || !run.view) return;
    const start = { ...run.view, clock: { ...run.view.clock, now: at } };
    const tracker = createTracker(step, start);
    this.#attempt = {
      step,
      tracker,
      captions: new CaptionTracker(step, start),
      answers: new StepAnswers(step, tracker, this.#lab, this.progress),
      obstacles: new ObstacleMarks(),
      needsTime: timeNeedsOf(step.checks),
      isSolved: false,
      hasFailed: false,
    };
    batch(() => {
      this.#results.value = undefined;
      this.#labStep.value = step.id;
    });
    // The past is being played back.
    if (!this.#lab.isReady) return;
    this.#show(step.id);
    this.#attempt.answers.reconcile(run.view);
  }

  #publish(): void {
    const attempt = this.#attempt;
    if (!attempt || !this.#lab.isReady) return;
    const { step, tracker } = attempt;
    batch(() => {
      this.#findSkipped();
      // A goal such as "has been removed" holds from the start for someone who never created anything.
      const isUnearned = this.skipped.peek() !== undefined && step.checks.length > 0 && !attempt.hasFailed;
      const met = tracker.standing.met && !isUnearned;
      const isMet = met && (tracker.polling?.isFresh ?? true);
      if (isMet && this.#lab.phase.is === 'live') this.#recordSolved(attempt);
      this.#results.value = { ...tracker.standing, met, step: step.id, caption: attempt.captions.current };
    });
    this.#markObstacle(attempt);
    this.#lab.time.setAwaited(!attempt.isSolved && attempt.needsTime(tracker.standing.verdicts));
    this.#probe();
  }

  #markObstacle({ obstacles, tracker, isSolved }: Attempt): void {
    const { run, phase, isReadOnly } = this.#lab;
    // An incident is only handed in once it's over.
    if (isSolved || isReadOnly || phase.is !== 'live' || !run?.view || this.lesson.kind === 'incident') return;
    const mark = obstacles.markFor(tracker.standing, run.view);
    if (mark) run.send(mark);
  }

  #findSkipped(): void {
    if (this.lesson.steps.every(({ checks }) => checks.length > 0)) return;
    const moments = this.#lab.phase.is === 'live' ? this.#timeline?.moments() : undefined;
    if (moments !== this.#moments)
      this.skipped.value = moments && skippedCommand(this.lesson, this.#lab.lines, moments);
    this.#moments = moments;
  }

  /** Asks the lab for the files and outputs that the step's checks and captions need. */
  #probe(): void {
    if (!this.#lab.isReady) return;
    const onResults = (): void => {
      const view = this.#lab.run?.view;
      if (view) this.#attempt?.captions.update(view);
      this.#publish();
    };
    const drillsAtOnce = this.drills.atOnce(this.#attempt?.step.checks.filter(drillOf).length ?? 0);
    for (const request of this.#pollings().flatMap((polling) => polling.due(drillsAtOnce))) {
      const [probe] = request.probes;
      if (probe?.type !== 'drill') this.#lab.run?.probe(request, onResults);
      else
        this.drills.run(probe.drill, (result) => {
          request.resolve(result && [result]);
          if (result) onResults();
        });
    }
  }

  #pollings(): Polling[] {
    return [this.#attempt?.tracker.polling, this.#attempt?.captions.polling].filter((each) => each !== undefined);
  }

  #recordSolved(attempt: Attempt): void {
    const { id } = attempt.step;
    const { header, autosave } = this.#lab;
    const run = this.#lab.run!;
    const hasGoal = attempt.step.checks.length > 0;
    const isGoalNew = hasGoal && !attempt.isSolved;
    if (isGoalNew) run.send({ type: 'mark', name: `goal ${id}` });
    attempt.isSolved = true;
    const isFirstTime = !this.progress.isSolved(id);
    if (isFirstTime) {
      // Without a place, the lesson would reopen at its first unsolved step, although this one may still be unread.
      if (!hasGoal && id === this.shownStep) this.progress.recordPlace(id);
      if (!hasGoal && id === this.lesson.steps.at(-1)!.id) this.progress.setEndUnread(true);
      this.progress.recordStep(id, 'solved');
    }
    // There is no end to incidents, and no hand-in contains their solutions.
    if (this.lesson.kind === 'incident') return;
    // An earlier solution may be too large to hand in, or may not replay in this release.
    if (isFirstTime || isGoalNew)
      autosave.saveAs(solutionKey(this.lesson.id, id), { header, lines: [...run.lines], now: run.now + clockDelay });
  }

  /** Brings the lab to the step that is shown, if that is a later one. A busy lab does so as soon as it is ready. */
  #catchUp(): void {
    const [shown, reached] = [this.indexOf(this.shownStep), this.indexOf(this.labStep)];
    const { isReady, phase } = this.#lab;
    if (shown <= reached || !(isReady || phase.is === 'failed')) return;
    const isSolved = this.#attempt !== undefined && (this.#attempt.isSolved || this.#attempt.tracker.standing.met);
    if (!isReady || !isSolved || shown > reached + 1) return this.#rebuild('skipped');
    batch(() => (this.#results.value = this.rebuild.value = undefined));
    this.#drawFault();
    const step = this.lesson.steps[shown]!;
    this.#lab.prepare(
      (view) => begin(this.lesson, step, view),
      () => this.#rebuild('conflict'),
    );
  }

  /** Gives the shown step a fault. It keeps the one that it had before, so that starting over doesn't change the task. */
  #drawFault(): void {
    const { id, faults } = this.lesson.steps[this.indexOf(this.shownStep)] ?? {};
    if (id === undefined || !faults) return;
    const earlier = faults.findIndex(({ fault }) => fault === this.progress.current.faults?.[id]) + 1;
    const number = this.faultNumber ?? (earlier || 1 + Math.floor(Math.random() * faults.length));
    const { fault } = faults[(number - 1) % faults.length]!;
    this.progress.recordFault(id, fault);
    this.#useFaults({ [id]: fault });
  }

  #useFaults(faults: Readonly<Record<string, string>>): void {
    this.#lesson.value = withFaults(this.#lesson.peek(), faults);
  }

  #rebuild(reason: Rebuild): void {
    if (this.#lab.run?.hasWork) this.rebuild.value = reason;
    this.#lab.restart();
  }

  /** The lesson may have had other steps when a script was recorded. */
  #stepNamed(name: string | undefined): Step | undefined {
    return name === undefined ? undefined : this.lesson.steps.find(({ id, was }) => id === name || was === name);
  }
}
