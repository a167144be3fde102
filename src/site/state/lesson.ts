import { signal } from '@preact/signals';
import { fill, messages } from '../words/index.ts';
import { rightAnswer } from '../../lessons/answers.ts';
import { perform, walkthroughTo, type Walkthrough } from '../../lessons/walkthrough.ts';
import { hostAt } from '../../lessons/places.ts';
import {
  newProgress,
  withAnswer,
  withHint,
  withPrediction,
  withStep,
  type Answer,
  type Progress,
} from '../../lessons/progress.ts';
import type { Question } from '../../lessons/question.ts';
import type { Lesson, Step } from '../../lessons/schema.ts';
import { later, settledView } from '../../lessons/settled-view.ts';
import { createTracker, type Standing } from '../../lessons/tracker.ts';
import { runWalkthrough, type WalkthroughRun } from '../../lessons/run-walkthrough.ts';
import type { Input, View } from '../../lab/index.ts';
import { advice } from './advice.ts';
import { announce } from './announce.ts';
import {
  drawNow,
  input,
  isFollowing,
  latestView,
  overrideRate,
  replaying,
  restartLab,
  whenAnswered,
  whenChanged,
  whenCreated,
  whenReplayed,
  whenScripted,
} from './connection.ts';
import { labPage } from './page.ts';
import { readProgress, writeProgress } from './progress.ts';
import { notePreparation, presentScript } from './script.ts';
import { keepSolution } from './solved-labs.ts';
import { followInAddress, whenStepWanted } from './step-address.ts';
import { focusStep, showStep, stepShown, stepWanted } from './steps.ts';
import { holdTerminals } from './terminals.ts';
import { transcript } from './transcript.ts';

/* The lesson beside the lab: the step that is shown, the step that the lab has reached, and the checks that are met.
 */

export const lesson = signal<Lesson | undefined>(undefined);
/** The step whose text is shown. */
export const shownStep = signal('');
/** The step that the lab has reached: its checks are evaluated. */
export const labStep = signal('');
export const standing = signal<Standing | undefined>(undefined);
/** The ID of the last command that ran before the step began (in the transcript). */
let lastBefore = 0;
/** Answers to the questions of checks, and whether they were right at the time; undefined until the lab is ready. */
export const answers = signal<ReadonlyMap<Question, Answer>>(new Map());
export const progress = signal<Progress>(newProgress(''));
/** The number of steps that a teacher has opened; undefined: all. */
export const openSteps = signal<number | undefined>(undefined);
/** The page is preparing a step in the lab. */
export const preparing = signal(false);

/** The speed of time while a step is being prepared. */
const fastRate = 1000;
/**
 * The step could not be prepared in the learner's cluster, so this is a new one. The learner's is among the earlier
 * labs.
 */
export const isOwnCluster = signal(false);
const second = 1_000_000;
/** The longest time that a command or condition in the preparation of a step takes, in microseconds of the lab's time. */
const longestWait = 300 * second;
/** For how much longer the present command may run, because it lets time pass with `sleep`. */
let asleep = 0;
/**
 * Set while the next step is prepared in the learner's own cluster: the number of instructions that have begun, and the
 * time of the last one.
 */
let continued: { instructions: number; since: number } | undefined;

let walkthroughRun: WalkthroughRun | undefined;
/** Whether the walkthrough has sent a command since the last one was done. */
let commandSent = false;

/** The way to another step that the learner asked for before the lesson and its lab were ready. */
let asked: (() => void) | undefined;

function goWhereAsked(): void {
  const go = asked;
  asked = undefined;
  go?.();
}

/** Starts a lesson and brings the lab to its first open step. */
export function startLesson(loaded: Lesson): void {
  // On a slow connection, the learner may answer a question or open a hint before the lesson is loaded.
  const early = progress.value;
  lesson.value = loaded;
  progress.value = readProgress(loaded);
  for (const [place, option] of Object.entries(early.predictions))
    savePrediction(...(place.split('/') as [string, string]), option);
  for (const [step, level] of Object.entries(early.hints)) openHint(step, level);
  answers.value = new Map(
    questions().flatMap(({ question, step, check }) => {
      const given = progress.value.answers?.[`${step}/${check}`];
      return given ? [[question, given]] : [];
    }),
  );
  shownStep.value = firstShown();
  const linked = stepWanted();
  if (linked !== undefined && linked !== shownStep.value) asked = () => visitStep(linked);
  whenCreated((view) => {
    continued = undefined;
    if (replaying.value) return followReplay(view);
    goToStep(walkthroughTo(loaded, shownStep.value, view), view);
    goWhereAsked();
  });
  whenScripted(({ input: line }) => {
    const view = latestView();
    if (isFollowing() && line.type === 'mark' && view) followReplayedStep(line.name, view);
  });
  whenReplayed(() => {
    // The learner left the page while the step was still being prepared.
    if (stepAt(labStep.value) < stepAt(shownStep.value)) return restartLab();
    finishWalkthrough();
    goWhereAsked();
  });
  whenStepWanted(visitStep);
  whenChanged(check);
  whenAnswered('exec.done', ({ id, exit }) => {
    const view = latestView();
    commandSent = false;
    if (continued && exit !== 0) return useOwnCluster();
    if (view) walkthroughRun?.finished(id, view);
    // The lab's time stops after a command. If no other command follows, the preparation waits for a condition, so time
    // must run.
    if (preparing.value && !replaying.value && !commandSent) overrideRate(fastRate);
  });
}

/** The step that the page shows first. A script in the document has chosen it before anything was drawn. */
const firstShown = (): string => stepShown() ?? lesson.value!.steps[0]!.id;

function goToStep(walkthrough: Walkthrough<unknown>, view: View): void {
  isOwnCluster.value = givesOwnCluster;
  givesOwnCluster = false;
  // In this order: otherwise the new step would have the old step's results for a moment.
  standing.value = undefined;
  labStep.value = shownStep.value;
  advice.value = undefined;
  lastBefore = transcript.value.at(-1)?.id ?? lastBefore;
  preparing.value = true;
  holdTerminals(true);
  overrideRate(fastRate);
  // A walkthrough without set-up ends before runWalkthrough() returns: the checks of the old step must not count for the new one.
  walkthroughRun = undefined;
  walkthroughRun = runWalkthrough(walkthrough, { view, send: sendAction, onDone: finishWalkthrough });
  check(latestView() ?? view);
  if (walkthroughRun.done) repeatAnswers();
}

/** Whether the next lab is a new one in place of the learner's cluster. */
let givesOwnCluster = false;

/** Starts a new cluster for the step, because the learner's changes keep it from being prepared in the present one. */
function useOwnCluster(): void {
  continued = undefined;
  givesOwnCluster = true;
  restartLab();
}

/** Gives up the learner's cluster if the preparation makes no progress. */
function watchPreparation(now: number): void {
  if (!continued || !walkthroughRun) return;
  const { instructions } = walkthroughRun;
  if (instructions !== continued.instructions) continued = { instructions, since: now };
  else if (now - continued.since > longestWait + asleep) useOwnCluster();
}

function sendAction(action: Input): void {
  if (action.type === 'exec') {
    commandSent = true;
    const [, seconds = 0] = /\bsleep (\d+)$/.exec(action.command) ?? [];
    asleep = Number(seconds) * second;
  }
  notePreparation(action);
  input(action);
}

function finishWalkthrough(): void {
  continued = undefined;
  overrideRate();
  // With the prompt, the map shows the step's cluster, not one that is still being made.
  drawNow();
  holdTerminals(false);
  preparing.value = false;
  updateProgress(withStep(progress.value, labStep.value, 'begun'));
  const view = latestView();
  if (view) check(view);
  repeatAnswers();
}

/** Passes the learner's answers to new checks, which do not know answers from before a replay or the preparation. */
function repeatAnswers(): void {
  if (!walkthroughRun?.tracker) return;
  for (const { question } of questions(labStep.value)) {
    const given = answers.value.get(question);
    if (given) answerQuestion(question, given.option);
  }
}

/** Follows the steps while a script is replayed. */
function followReplay(view: View): void {
  shownStep.value = firstShown();
  labStep.value = '';
  standing.value = undefined;
  advice.value = undefined;
  preparing.value = true;
  holdTerminals(true);
  walkthroughRun = runWalkthrough(noWalkthrough(), { view, send: input, onDone: () => undefined });
}

/** An empty walkthrough, for a run that only watches while a script is replayed. */
function* noWalkthrough(): Walkthrough {}

/** Begins the checks of a step whose mark is replayed. */
function followReplayedStep(mark: string, view: View): void {
  const step = lesson.value?.steps.find(({ id }) => mark === `step ${id}`);
  if (!step) return;
  labStep.value = step.id;
  if (!replaying.value) rewindText(step.id);
  walkthroughRun = runWalkthrough(noWalkthrough(), {
    view,
    tracker: createTracker(step, view),
    send: input,
    onDone: () => undefined,
  });
}

function check(view: View): void {
  if (!walkthroughRun) return;
  walkthroughRun.changed(view);
  watchPreparation(view.clock.now);
  if (!preparing.value) updateStanding(walkthroughRun.tracker?.standing);
}

function updateStanding(now: Standing | undefined): void {
  const before = standing.value;
  standing.value = now;
  if (!now) return;
  const words = messages(labPage().locale).said;
  const done = (each: Standing): number => each.verdicts.filter((verdict) => verdict.met).length;
  if (before && done(now) > done(before))
    announce(now.met ? words.allMet : fill(words.goals, { done: done(now), all: now.verdicts.length }));
  if (now.met && !isFollowing()) markGoal();
  if (now.met && !isSolved(labStep.value)) {
    advice.value = undefined;
    const helped = (progress.value.hints[labStep.value] ?? 0) >= 3;
    updateProgress(withStep(progress.value, labStep.value, helped ? 'shown' : 'solved'));
    keepSolution(progress.value.lesson, labStep.value);
  }
}

/** Notes in the script, once, when the step's goal was met: the timeline shows it. */
function markGoal(): void {
  const name = `goal ${labStep.value}`;
  const marks = presentScript()?.lines.filter((line) => line.input.type === 'mark');
  if (marks && !marks.some((line) => line.input.type === 'mark' && line.input.name === name))
    input({ type: 'mark', name });
}

/** Whether the step's goal will be met without further input, as far as the page can tell. */
export function canOnlyWait(): boolean {
  const view = latestView();
  if (!view || !walkthroughRun?.tracker) return false;
  const settled = settledView(view);
  return walkthroughRun.tracker.wouldHold([settled, later(settled)]);
}

function updateProgress(next: Progress): void {
  progress.value = next;
  if (lesson.value) writeProgress(next, !lesson.value.kind);
}

/** Whether a step was ever solved. */
export function isSolved(id: string): boolean {
  const state = progress.value.steps[id];
  return state === 'solved' || state === 'shown';
}

/**
 * Whether a similar command has run on the host since the step began. All commands that change services count as
 * similar, for example, since there are several ways to a result.
 */
export function hasRun(line: string, host: string): boolean {
  const view = latestView();
  const on = view && hostAt(host, view);
  return transcript.value.some(
    (ran) => ran.id > lastBefore && (on === undefined || ran.host === on) && kindOf(ran.command) === kindOf(line),
  );
}

const kindOf = (line: string): string =>
  /(?:^|[|;&] *)docker (\w+ (?:ls|ps|inspect|logs)\b|\w+)/.exec(line)?.[1] ?? 'another program';

export const stepAt = (id: string): number => lesson.value?.steps.findIndex((step) => step.id === id) ?? -1;

/** Shows the text of a step, and remembers it for the next visit. */
function showStepText(id: string): void {
  shownStep.value = id;
  showStep(id);
  if (lesson.value?.steps.length === 1) return;
  followInAddress(id);
  updateProgress({ ...progress.value, at: id });
}

/** Shows the text of the step that the lab returns to. */
export function rewindText(id: string): void {
  if (id !== shownStep.value && stepAt(id) >= 0) showStepText(id);
}

/** Goes to the step that a link, the address or the menu names. If the lab has been at that step, it stays as it is. */
export function visitStep(id: string): void {
  const to = stepAt(id);
  if (to < 0 || id === shownStep.value || to >= (openSteps.value ?? Infinity)) return;
  if (to === stepAt(shownStep.value) + 1) return nextStep();
  showStepText(id);
  focusStep();
  if (to > stepAt(labStep.value)) restartLab();
}

/** Shows the previous step; the lab stays as it is. */
export function previousStep(): void {
  const before = lesson.value?.steps[stepAt(shownStep.value) - 1];
  if (!before) return;
  showStepText(before.id);
  focusStep();
}

/**
 * Goes to the next step. If the step before was solved in this lab, that is prepared further; otherwise a new one is.
 */
export function nextStep(): void {
  const now = lesson.value;
  const view = latestView();
  const at = stepAt(shownStep.value);
  const after = now?.steps[at + 1];
  if (!now || !view) asked = nextStep;
  if (!now || !view || !after || at + 1 >= (openSteps.value ?? Infinity)) return;
  const from = shownStep.value;
  if (!isSolved(from)) updateProgress(withStep(progress.value, from, 'skipped'));
  showStepText(after.id);
  focusStep();
  if (after.id === labStep.value || stepAt(labStep.value) > at + 1) return;
  if (from !== labStep.value || !standing.value?.met) return restartLab();
  continued = { instructions: 0, since: view.clock.now };
  goToStep(enterStep(now, after, view), view);
}

function* enterStep(now: Lesson, step: Step, view: View): Walkthrough<View> {
  yield* perform(now, step.setup ?? [], `${step.id}.setup`, view);
  yield { type: 'send', input: { type: 'mark', name: `step ${step.id}` } };
  return yield { type: 'begin', step };
}

/** Shows a step, and starts the lab again at its beginning. */
export function openStep(id: string): void {
  showStepText(id);
  resetStep();
}

/** Starts the lab again at the beginning of the shown step. */
export function resetStep(): void {
  forgetAnswers(questions(shownStep.value));
  restartLab();
}

/** Starts the lesson again from its first step; solved steps stay solved. */
export function resetLesson(): void {
  const first = lesson.value?.steps[0];
  if (first) showStepText(first.id);
  forgetAnswers(questions());
  restartLab();
}

interface CheckQuestion {
  readonly question: Question;
  readonly step: string;
  /** The index of the question's check in the step, from 0. */
  readonly check: number;
}

/** The questions of a step's checks, or of all steps. */
const questions = (of?: string): CheckQuestion[] =>
  (lesson.value?.steps ?? [])
    .filter(({ id }) => of === undefined || id === of)
    .flatMap(({ id: step, checks }) =>
      checks.flatMap(({ question }, check) => (question ? [{ question, step, check }] : [])),
    );

function forgetAnswers(forgotten: readonly CheckQuestion[]): void {
  const left = new Map(answers.value);
  let now = progress.value;
  for (const { question, step, check: at } of forgotten) {
    left.delete(question);
    now = withAnswer(now, step, at, undefined);
  }
  answers.value = left;
  updateProgress(now);
}

export function openHint(step: string, level: number): void {
  updateProgress(withHint(progress.value, step, level));
}

export function savePrediction(step: string, prediction: string, option: string): void {
  updateProgress(withPrediction(progress.value, step, prediction, option));
}

/** Judges an answer at once, by the lab's present state. */
export function answerQuestion(question: Question, option: string): void {
  const view = preparing.value ? undefined : latestView();
  const right = view && rightAnswer(question, view) === option;
  const answer = { option, right };
  answers.value = new Map(answers.value).set(question, answer);
  const place = questions().find((each) => each.question === question);
  if (place) updateProgress(withAnswer(progress.value, place.step, place.check, answer));
  if (view) updateStanding(walkthroughRun?.tracker?.answer(question, option));
}
