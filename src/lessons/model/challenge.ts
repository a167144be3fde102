import type { DiagramName, Focus, OwnRegistries, Topology } from '../../lab/index.ts';
import { steady } from '../checks/definitions/combinations.ts';
import { servicesKept } from '../checks/definitions/services.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Action, Expectation, Lesson, NearMiss } from './schema.ts';
import type { StartName } from './starts.ts';
import type { Text } from '../../i18n/text.ts';

/** One way to solve a challenge. */
export interface ChallengeSolution {
  readonly name: Text;
  readonly actions: readonly Action[];
}

/** A broken swarm with one symptom. There are no steps to follow: any way to a healthy swarm counts. */
export interface Challenge {
  /**
   * The name of its folder in `content/challenges/`, and the last part of its page's address. Never change it: stored
   * progress refers to it.
   */
  readonly id: string;
  readonly number: number;
  /** The lesson that teaches what it takes, by name: it leads here at its end. */
  readonly after: string;
  readonly stars: 1 | 2 | 3;
  readonly title: Text;
  /** A colleague's report about it. */
  readonly symptom: Text;
  readonly goal: Text;
  readonly start: StartName | Topology;
  readonly own?: OwnRegistries;
  /** What the picture shows once the cause is known. Until then, it shows the replicas. */
  readonly diagram?: DiagramName;
  readonly focus?: Focus;
  /** Breaks the swarm. */
  readonly setup: readonly Action[];
  /** Commands that show the symptom. */
  readonly shows: readonly Omit<Expectation, 'at'>[];
  /** Commands that show that the swarm is healthy again, whichever way it was repaired. */
  readonly healthy?: readonly Omit<Expectation, 'at'>[];
  /** The conditions of a healthy swarm. Their words and messages tell what is wrong, but never why. */
  readonly checks: readonly Predicate[];
  /** The step of the diagnosis that leads to the cause, 1 to 7 (see `content/guide/diagnosis`), if there is a guide. */
  readonly rung?: number;
  /**
   * The first hint says what to do on that step, the second which line or column to look at. The third hint is the
   * first way.
   */
  readonly hints: readonly [Text, Text];
  readonly ways: readonly [ChallengeSolution, ...ChallengeSolution[]];
  readonly nearMisses: readonly NearMiss[];
  /** The cause, which is shown once the challenge is solved. */
  readonly why: Text;
}

/** How many virtual seconds a repaired swarm has to stay healthy. */
export const healthyFor = 15;

/** The ID of a challenge's only step. */
export const challengeStep = 'repair';

/** A challenge as a lesson with one step, for everything that runs lessons. */
export function asLesson(challenge: Challenge): Lesson {
  const { id, number, title, goal, start, own, diagram, focus, setup, shows, rung, hints, ways, nearMisses } =
    challenge;
  const checks = [...challenge.checks, servicesKept(true)];
  const [first, ...others] = ways;
  return {
    id,
    number,
    title,
    minutes: challenge.stars * 5,
    kind: 'challenge',
    start,
    ...(own && { own }),
    setup,
    steps: [
      {
        id: challengeStep,
        title,
        goal,
        ...(diagram && { diagram }),
        ...(focus && { focus }),
        checks: [...checks, steady(checks, healthyFor)],
        hint:
          rung === undefined
            ? hints[0]
            : { ko: `진단 ${rung}단계: ${hints[0].ko}`, en: `Troubleshooting step ${rung}: ${hints[0].en}` },
        secondHint: hints[1],
        solution: first.actions,
        alternatives: others.map(({ actions }) => actions),
        nearMisses,
        expects: shows.map((claim) => ({ ...claim, at: 'start' })),
      },
    ],
  };
}

/** A challenge as a lesson of one step, which ends with the commands that show a healthy swarm. */
export function withHealthyClaims(challenge: Challenge): Lesson {
  const lesson = asLesson(challenge);
  const steps = lesson.steps.map((step) => ({
    ...step,
    expects: [...(step.expects ?? []), ...(challenge.healthy ?? [])],
  }));
  return { ...lesson, steps };
}
