import type { Challenge } from '../../lessons/model/challenge.ts';
import { isOptional } from '../../lessons/model/roles.ts';
import type { Action, Lesson, Step } from '../../lessons/model/schema.ts';
import type { Course } from '../index.ts';
import { neededBy } from './needs.ts';
import type { Skill } from './skills.ts';
import { bodyOf, codeIn, codeInSentence, givenBy, taughtByStep } from './teaching.ts';
import type { Vocabulary } from './vocabulary.ts';

/** What a task needs, and nothing before it has taught. */
export interface Gap {
  /** That of the lesson or challenge. */
  readonly id: string;
  /** Absent for a challenge. */
  readonly step?: string;
  /** Each fault of a step is a task of its own. */
  readonly fault?: string;
  /** Their names, for the way to solve it that lacks the fewest. */
  readonly skills: readonly string[];
  /** The course teaches them in time, but in lessons that the core route leaves out. */
  readonly isOnlyOnCore?: true;
}

/** Something that the learner solves without being shown how. */
interface Task extends Pick<Gap, 'id' | 'step' | 'fault'> {
  /** What each way needs, besides what the task itself gives. */
  readonly ways: readonly (readonly Skill[])[];
}

/** A step or a challenge, as a learner meets it. */
interface Stop {
  readonly tasks: readonly Task[];
  readonly teaches: readonly string[];
}

function waysOf(
  ways: readonly (readonly Action[])[],
  before: readonly Action[],
  code: string[],
  vocabulary: Vocabulary,
) {
  const isGiven = givenBy(code, vocabulary);
  return ways.map((actions) => neededBy(actions, before, vocabulary).filter((skill) => !isGiven(skill)));
}

function stopsIn(lesson: Lesson, { documents, challenges }: Course, vocabulary: Vocabulary): Stop[] {
  const document = documents.get(lesson.id)!.en;
  const ofStep = (step: Step, i: number): Task[] => {
    if (!(step.own ?? step.faults ?? lesson.project) || step.checks.length === 0) return [];
    const earlier = lesson.steps.slice(0, i).flatMap(({ setup = [], solution }) => [...setup, ...solution]);
    const code = [...codeIn(bodyOf(document, i)), ...codeInSentence(step.goal.en)];
    return (step.faults ?? [step]).map(({ fault, setup = [], solution, alternatives = [] }) => ({
      id: lesson.id,
      step: step.id,
      ...(fault !== undefined && { fault }),
      ways: waysOf([solution, ...alternatives], [...(lesson.setup ?? []), ...earlier, ...setup], code, vocabulary),
    }));
  };
  const ofChallenge = ({ id, ways, setup, symptom, goal }: Challenge): Task => {
    const code = [symptom.en, goal.en].flatMap(codeInSentence);
    const solutions = ways.map(({ actions }) => actions);
    return { id, ways: waysOf(solutions, setup, code, vocabulary) };
  };
  return [
    ...lesson.steps.map((step, i) => ({ tasks: ofStep(step, i), teaches: taughtByStep(document, i, vocabulary) })),
    { tasks: challenges.filter(({ after }) => after === lesson.id).map(ofChallenge), teaches: [] },
  ];
}

function gapsAlong(route: readonly (readonly [Lesson, readonly Stop[]])[], { parts }: Course): Gap[] {
  let known = new Set<string>();
  return route.flatMap(([lesson, stops]) => {
    const taught = new Set(known);
    // What learners may skip only teaches for its own tasks.
    if (!isOptional(lesson, parts)) known = taught;
    return stops.flatMap(({ tasks, teaches }) => {
      const gaps = tasks.flatMap(({ ways, ...task }) => {
        const lacking = ways.map((needs) => needs.filter(({ id }) => !taught.has(id)).map(({ name }) => name));
        const skills = lacking.reduce((fewest, each) => (each.length < fewest.length ? each : fewest));
        return skills.length > 0 ? { ...task, skills } : [];
      });
      for (const id of teaches) taught.add(id);
      return gaps;
    });
  });
}

/** The gaps of a course's `own` steps, projects and challenges: in its order, and then on its core route alone. */
export function gapsIn(course: Course, vocabulary: Vocabulary): Gap[] {
  const all = course.lessons.map((lesson) => [lesson, stopsIn(lesson, course, vocabulary)] as const);
  const inCourse = gapsAlong(all, course);
  const onCore = gapsAlong(
    all.filter(([{ id }]) => course.core?.includes(id)),
    course,
  )
    .filter((gap) => !inCourse.some(({ id, step, fault }) => id === gap.id && step === gap.step && fault === gap.fault))
    .map((gap) => ({ ...gap, isOnlyOnCore: true as const }));
  return [...inCourse, ...onCore];
}
