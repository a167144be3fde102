import type { Probe, View } from '../../lab/index.ts';
import { rightAnswer } from '../model/answers.ts';
import {
  withParts,
  type Judge,
  type Moment,
  type Polling,
  type Predicate,
  type Judgement,
} from '../checks/predicate.ts';
import type { Question } from '../model/question.ts';
import type { Step } from '../model/schema.ts';

/** The results of a step's checks. */
export interface Standing {
  /** One result per check, in the step's order. */
  readonly verdicts: readonly Judgement[];
  /** Whether all checks hold now. */
  readonly met: boolean;
}

/** Evaluates a step's checks as its lab changes. */
export interface Tracker {
  readonly standing: Standing;
  /** Set if a check reads a host's file or runs a command. Whoever has the lab must carry out the probes that are due. */
  readonly polling: Polling | undefined;
  /** Call this with every new view, and once a second while nothing changes, because some checks measure time. */
  readonly update: (view: View) => Standing;
  /** Records the learner's answer to a question of an `ask` check. */
  readonly answer: (question: Question, option: string) => Standing;
  /**
   * Whether all checks hold, for walkthroughs that solve the step. As soon as all other checks hold, this also answers
   * the step's questions correctly.
   */
  readonly settled: () => boolean;
  /** Whether all checks would hold, or hold already, if the lab went through these views without further input. */
  readonly wouldHold: (views: readonly View[]) => boolean;
}

/** A function that evaluates a predicate without probes on one view after another, beginning with the first that it gets. */
export function condition(predicate: Predicate): (view: View) => boolean {
  let judge: Judge | undefined;
  return (now) => {
    judge ??= predicate.begin(now);
    return judge({ now, answers: new Map() }).met;
  };
}

/**
 * Begins to track a step. The tracker holds all state of the checks: after a rewind or a reload, create a new one from the
 * view at the step's mark in the script, and update it with the views of the replay.
 * @param knownResults the results of the checks' probes, if they were carried out beforehand
 */
export function createTracker(step: Pick<Step, 'checks'>, start: View, knownResults?: Moment['resultOf']): Tracker {
  const judges = step.checks.map((check) => check.begin(start));
  const answers = new Map<Question, string>();
  let now = start;
  const probing = knownResults ? undefined : step.checks.flatMap(withParts).find(({ probe }) => probe);
  const polling: Polling | undefined = probing?.createPolling?.(step.checks, start, () => (standing = judge()));
  const resultOf = knownResults ?? ((probe: Probe) => polling?.resultOf(probe));
  const probeOf = (name: string): Probe | undefined => step.checks.find((check) => check.name === name)?.probe;
  const judge = (): Standing => {
    const verdicts = judges.map((each) => each({ now, answers, resultOf, probeOf }));
    polling?.update(now, verdicts);
    return { verdicts, met: verdicts.every((verdict) => verdict.met) };
  };
  let standing: Standing = judge();
  return {
    get standing() {
      return standing;
    },
    polling,
    update: (view) => {
      now = view;
      return (standing = judge());
    },
    answer: (question, option) => {
      answers.set(question, option);
      return (standing = judge());
    },
    settled: () => {
      const { verdicts } = standing;
      const onlyQuestionsLeft = step.checks.every((check, i) => check.question ?? verdicts[i]?.met);
      if (onlyQuestionsLeft && !standing.met) {
        for (const { question } of step.checks) if (question) answers.set(question, rightAnswer(question, now));
        standing = judge();
      }
      return standing.met && (polling?.isFresh ?? true);
    },
    wouldHold: (views) =>
      step.checks.every((check, i) => {
        if (standing.verdicts[i]?.met) return true;
        // A new judge wouldn't know what has happened since the step began.
        if (check.combination?.type === 'never') return false;
        const later = check.begin(start);
        return [now, ...views].map((view) => later({ now: view, answers, resultOf, probeOf }).met).at(-1) === true;
      }),
  };
}
