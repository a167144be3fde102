import type { View } from '../../lab/index.ts';
import type { Challenge } from '../model/challenge.ts';
import type { CheckCall } from '../checks/call.ts';
import { makeCheck } from '../checks/make.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { FaultOf } from '../model/faults.ts';
import type { Question } from '../model/question.ts';
import type { Action, Caption, Lesson, OutputSource, RemovedStep, Step, Variant, Wait } from '../model/schema.ts';

/*
 * Lessons and challenges as JSON, which is what `src/course` makes of their folders and what pages load. Test data
 * isn't part of it.
 */

export type ActionData = Exclude<Action, Wait> | { readonly until: CheckCall };

/** Without `answer`, the lesson's `lab.ts` computes it. */
export interface QuestionData extends Omit<Question, 'answer'> {
  readonly answer?: string;
}

/** `keep` and `mark` are the sources of regular expressions. */
export interface OutputData extends Omit<OutputSource, 'keep' | 'mark'> {
  readonly keep?: string;
  readonly mark?: string;
}

type TestData = 'alternatives' | 'nearMisses' | 'expects' | 'blocks';

type BuiltParts =
  | 'setup'
  | 'checks'
  | 'formerChecks'
  | 'captions'
  | 'solution'
  | 'predictions'
  | 'outputs'
  | 'variants'
  | 'faults';

export interface StepData extends Omit<Step, BuiltParts | TestData> {
  readonly setup?: readonly ActionData[];
  readonly checks: readonly CheckCall[];
  readonly formerChecks?: readonly { readonly version: number; readonly checks: readonly CheckCall[] }[];
  readonly captions?: readonly Caption<CheckCall>[];
  readonly solution: readonly ActionData[];
  readonly predictions?: Readonly<Record<string, QuestionData>>;
  readonly outputs?: Readonly<Record<string, OutputData>>;
  readonly variants?: readonly Variant<StepData>[];
  readonly faults?: readonly FaultOf<ActionData>[];
}

export interface RemovedStepData extends Omit<RemovedStep, 'checks'> {
  readonly checks: readonly CheckCall[];
}

export interface LessonData extends Omit<Lesson, 'setup' | 'prepared' | 'steps' | 'removed'> {
  readonly setup?: readonly ActionData[];
  readonly steps: readonly StepData[];
  readonly removed?: readonly RemovedStepData[];
}

export interface ChallengeData extends Omit<Challenge, 'setup' | 'checks' | 'ways' | 'shows' | 'healthy' | TestData> {
  readonly setup: readonly ActionData[];
  readonly checks: readonly CheckCall[];
  readonly ways: readonly { readonly name: Challenge['title']; readonly actions: readonly ActionData[] }[];
}

/** A lesson or challenge as its site serves it. Ours are `builtIn`, and may have a `lab.ts` among the site's scripts. */
export type PublishedLesson = ({ readonly lesson: LessonData } | { readonly challenge: ChallengeData }) & {
  readonly builtIn?: true;
};

/** What a `lab.ts` exports: the answers that depend on the learner's lab. */
export interface LessonLogic {
  /** By the ID of a question without an `answer`. Each returns the ID of the correct option. */
  readonly answers?: Readonly<Record<string, (view: View) => string>>;
}

/** Turns data into lessons and challenges that can be run. */
export class LessonBuilder {
  readonly #library: Readonly<Record<string, unknown>>;
  readonly #logic: LessonLogic;

  /** @param library the predicates that the data calls: see `makeCheck` */
  constructor(library: Readonly<Record<string, unknown>>, logic: LessonLogic = {}) {
    const ask = library['ask'] as (id: string, question: Question) => Predicate;
    this.#logic = logic;
    this.#library = {
      ...library,
      ask: (id: string, question: QuestionData) => ask(id, this.#question(id, question)),
    };
  }

  lesson({ setup, steps, removed, ...rest }: LessonData): Lesson {
    return {
      ...rest,
      ...(setup && { setup: this.actions(setup) }),
      steps: steps.map((step) => this.#step(step)),
      ...(removed && {
        removed: removed.map((step) => ({ ...step, checks: step.checks.map((call) => this.check(call)) })),
      }),
    };
  }

  challenge({ setup, checks, ways, ...rest }: ChallengeData): Challenge {
    const [first, ...others] = ways.map(({ name, actions }) => ({ name, actions: this.actions(actions) }));
    return {
      ...rest,
      setup: this.actions(setup),
      checks: checks.map((call) => this.check(call)),
      ways: [first!, ...others],
      shows: [],
      nearMisses: [],
    };
  }

  actions(actions: readonly ActionData[]): Action[] {
    return actions.map((each) =>
      typeof each === 'object' && 'until' in each ? { until: this.check(each.until) } : each,
    );
  }

  check(call: CheckCall): Predicate {
    return makeCheck(call, this.#library);
  }

  #step({
    setup,
    checks,
    formerChecks,
    captions,
    solution,
    predictions,
    outputs,
    variants,
    faults,
    ...rest
  }: StepData): Step {
    return {
      ...rest,
      ...(setup && { setup: this.actions(setup) }),
      checks: checks.map((call) => this.check(call)),
      ...(formerChecks && {
        formerChecks: formerChecks.map((each) => ({ ...each, checks: each.checks.map((call) => this.check(call)) })),
      }),
      ...(captions && { captions: captions.map((each) => ({ ...each, when: this.check(each.when) })) }),
      solution: this.actions(solution),
      ...(predictions && { predictions: mapValues(predictions, (each, id) => this.#question(id, each)) }),
      ...(outputs && { outputs: mapValues(outputs, outputSource) }),
      ...(variants && { variants: variants.map(({ words, step }) => ({ words, step: this.#step(step) })) }),
      ...(faults && {
        faults: faults.map((each) => ({
          ...each,
          setup: this.actions(each.setup),
          solution: this.actions(each.solution),
        })),
      }),
    };
  }

  #question(id: string, question: QuestionData): Question {
    const { answers = {} } = this.#logic;
    const answer = question.answer ?? (Object.hasOwn(answers, id) ? answers[id] : undefined);
    if (answer === undefined) throw new Error(`lab.ts must export "answers" with the key "${id}".`);
    return { ...question, answer };
  }
}

const mapValues = <T, U>(record: Readonly<Record<string, T>>, map: (value: T, key: string) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));

const outputSource = ({ keep, mark, ...rest }: OutputData): OutputSource => ({
  ...rest,
  ...(keep && { keep: new RegExp(keep) }),
  ...(mark && { mark: new RegExp(mark) }),
});
