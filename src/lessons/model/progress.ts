import { jsonIn } from '../../text/json.ts';
import { allRevisions, revisionOf, stepFor } from './revisions.ts';
import type { Question } from './question.ts';
import type { Lesson } from './schema.ts';

/** How far the learner got with a step. `shown`: solved after the solution was shown. */
export type StepState = 'begun' | 'solved' | 'shown' | 'skipped';

/** An answer to a check's question, and whether it was right when it was given; undefined while that is not known. */
export interface Answer {
  readonly option: string;
  readonly right?: boolean | undefined;
}

/** A learner's progress in one lesson: plain data that the page stores in the browser. */
export interface Progress {
  readonly version: 1;
  readonly lesson: string;
  /** By step ID; steps that were never opened are missing. */
  readonly steps: Readonly<Record<string, StepState>>;
  /** How many hints were opened, by step ID. */
  readonly hints: Readonly<Record<string, number>>;
  /** Chosen options, by `step/prediction`. */
  readonly predictions: Readonly<Record<string, string>>;
  /** The first option that was chosen for an `<Explain>`, by `step/explain`. */
  readonly explains?: Readonly<Record<string, string>>;
  /** Answers to the questions of checks, by `step/number of the check`. Progress from before 1.0.0 may lack them. */
  readonly answers?: Readonly<Record<string, Answer>>;
  /** The fault that was drawn for a step, by its ID. */
  readonly faults?: Readonly<Record<string, string>>;
  /** The step where the learner is. Progress from before 1.0.0 may lack it. */
  readonly at?: string;
  /** Whether the last step counts as solved only because it has no checks, and the learner has yet to get through it. */
  readonly isEndUnread?: boolean;
  /** The revision of the lesson in which the learner began; absent for the first. */
  readonly revision?: number;
}

export function newProgress(lesson: string): Progress {
  return { version: 1, lesson, steps: {}, hints: {}, predictions: {} };
}

const rank: Readonly<Record<StepState, number>> = { begun: 0, skipped: 1, shown: 2, solved: 3 };

/** Records a step's state, unless a better one is recorded already. */
export function withStep(progress: Progress, step: string, state: StepState): Progress {
  const before = progress.steps[step];
  if (before && rank[before] >= rank[state]) return progress;
  return { ...progress, steps: { ...progress.steps, [step]: state } };
}

/** The entry of `hints` that says that Why? was unlocked. It adds to their number, but not to the step's level. */
export const whyHintOf = (step: string): string => `${step}/why`;

/** Records that the hints up to `level` (1–3) were opened. */
export function withHint(progress: Progress, step: string, level: number): Progress {
  return { ...progress, hints: { ...progress.hints, [step]: Math.max(progress.hints[step] ?? 0, level) } };
}

export function withPrediction(progress: Progress, step: string, prediction: string, option: string): Progress {
  return { ...progress, predictions: { ...progress.predictions, [`${step}/${prediction}`]: option } };
}

/** Records the answer to an `<Explain>`, unless it has one. After that, a learner tries the others to read their replies. */
export function withExplain(progress: Progress, step: string, explain: string, option: string): Progress {
  return { ...progress, explains: { [`${step}/${explain}`]: option, ...progress.explains } };
}

/** Records the answer to a check's question, or forgets it. */
export function withAnswer(progress: Progress, step: string, check: number, answer: Answer | undefined): Progress {
  const { [`${step}/${check}`]: _before, ...answers } = progress.answers ?? {};
  return { ...progress, answers: answer ? { ...answers, [`${step}/${check}`]: answer } : answers };
}

/** The first step that is neither solved nor skipped; undefined when the lesson is done. */
export function nextStep(lesson: Lesson, progress: Progress): string | undefined {
  return lesson.steps.find((step) => (progress.steps[step.id] ?? 'begun') === 'begun')?.id;
}

/**
 * Merges the progress of two browsers in one lesson: the better state of each step. Where other values differ, those of
 * `own` are kept.
 */
export function mergeProgress(own: Progress, other: Progress): Progress {
  const { revision: _, ...both } = { ...other, ...own };
  const begun = [own, other].filter(({ steps }) => Object.keys(steps).length > 0);
  const revision = Math.min(...(begun.length > 0 ? begun : [own]).map((each) => each.revision ?? 1));
  let merged: Progress = {
    ...both,
    ...(revision > 1 && { revision }),
    predictions: { ...other.predictions, ...own.predictions },
    ...((own.explains ?? other.explains) && { explains: { ...other.explains, ...own.explains } }),
    answers: { ...other.answers, ...own.answers },
    ...((own.faults ?? other.faults) && { faults: { ...other.faults, ...own.faults } }),
  };
  for (const [step, state] of Object.entries(other.steps)) merged = withStep(merged, step, state);
  for (const [step, level] of Object.entries(other.hints)) merged = withHint(merged, step, level);
  return merged;
}

/**
 * Keeps whatever another tab or an import has added. An answer is only replaced or removed if this tab has changed it.
 * @param seen this tab's progress when it last read or stored it
 */
export function progressToStore(own: Progress, stored: Progress, seen: Progress): Progress {
  const isChanged = (id: string): boolean => JSON.stringify(own.answers?.[id]) !== JSON.stringify(seen.answers?.[id]);
  const answers = [
    ...Object.entries(stored.answers ?? {}).filter(([id]) => !isChanged(id)),
    ...Object.entries(own.answers ?? {}).filter(([id]) => isChanged(id)),
  ];
  return { ...mergeProgress(own, stored), answers: Object.fromEntries(answers) };
}

/** Stored progress, including steps that the lesson may not have. Opening the lesson leaves out what is invalid. */
export function storedProgress(text: string | undefined, lesson: string): Progress {
  try {
    const stored: unknown = JSON.parse(text ?? '{}');
    const { steps, hints, ...rest } = (typeof stored === 'object' ? { ...stored } : {}) as Partial<Progress>;
    return { ...newProgress(lesson), ...rest, steps: { ...steps }, hints: { ...hints } };
  } catch {
    return newProgress(lesson);
  }
}

export function serialize(progress: Progress): string {
  return JSON.stringify(progress);
}

/**
 * Reads what `serialize` wrote. Never throws: invalid entries, and entries of steps that no revision has, are dropped, so
 * that a learner keeps the rest.
 */
export function parseProgress(text: string | null | undefined, lesson: Lesson): Progress {
  const stored = withCurrentIds(object(jsonIn(text)), lesson);
  const isValid = stored.version === 1 && stored.lesson === lesson.id;
  const revision = isValid && Object.keys(object(stored.steps)).length > 0 ? stored.revision : revisionOf(lesson);
  const empty = {
    ...newProgress(lesson.id),
    ...(Number.isInteger(revision) && Number(revision) > 1 && { revision: Number(revision) }),
  };
  if (!isValid) return empty;
  const ids = new Set(allRevisions(lesson).flat());
  const hintIds = new Set([...ids].flatMap((id) => [id, whyHintOf(id)]));
  const at = typeof stored.at === 'string' ? stepFor(lesson, stored.at)?.id : undefined;
  const options = new Map<string, Question['options']>(
    lesson.steps.flatMap((step) =>
      Object.entries(step.predictions ?? {}).map(([id, question]) => [`${step.id}/${id}`, question.options]),
    ),
  );
  const questions = new Map<string, Question['options']>(
    lesson.steps.flatMap((step) =>
      step.checks.flatMap(({ question }, i) => (question ? [[`${step.id}/${i}`, question.options]] : [])),
    ),
  );
  const isOption =
    (of: ReadonlyMap<string, Question['options']>) =>
    (id: string, value: unknown): value is string =>
      typeof value === 'string' && Object.hasOwn(of.get(id) ?? {}, value);
  const answers = keep(stored.answers, (id, value): value is Answer => isOption(questions)(id, object(value).option));
  const faults = keep(stored.faults, (id, value): value is string => ids.has(id) && typeof value === 'string');
  // An <Explain> is part of the text, so the lesson doesn't know its options.
  const explains = keep(
    stored.explains,
    (id, value): value is string => ids.has(id.split('/')[0]!) && typeof value === 'string',
  );
  return {
    ...empty,
    ...(Object.keys(explains).length > 0 && { explains }),
    ...(Object.keys(faults).length > 0 && { faults }),
    ...(at !== undefined && { at }),
    ...(stored.isEndUnread === true && { isEndUnread: true }),
    ...(Object.keys(answers).length > 0 ? { answers } : {}),
    steps: keep(
      stored.steps,
      (id, value): value is StepState => ids.has(id) && typeof value === 'string' && value in rank,
    ),
    hints: keep(stored.hints, (id, value): value is number => hintIds.has(id) && [1, 2, 3].includes(value as number)),
    predictions: keep(stored.predictions, isOption(options)),
  };
}

/** Renames the steps of progress that a Markdown translation has stored under its own headings. */
function withCurrentIds(
  stored: Record<string, unknown>,
  { steps, translatedIds = [] }: Lesson,
): Record<string, unknown> {
  const entries = Object.entries(object(stored.steps));
  const isTranslated = (id: unknown): boolean =>
    translatedIds.includes(id as string) && !steps.some((step) => step.id === id);
  if (!isTranslated(stored.at) && !entries.some(([id]) => isTranslated(id))) return stored;
  const current = (id: unknown): unknown => steps[translatedIds.indexOf(id as string)]?.id ?? id;
  return {
    ...stored,
    at: current(stored.at),
    steps: Object.fromEntries(entries.map(([id, state]) => [current(id), state])),
  };
}

function object(value: unknown): Record<string, unknown> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

function keep<T>(value: unknown, good: (key: string, value: unknown) => value is T): Record<string, T> {
  return Object.fromEntries(Object.entries(object(value)).filter((entry): entry is [string, T] => good(...entry)));
}
