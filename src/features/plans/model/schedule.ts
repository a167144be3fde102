import type { Challenge } from '../../../lessons/model/challenge.ts';
import { stepFor } from '../../../lessons/model/revisions.ts';
import type { LessonPart, Part, Plan, Who } from './plan.ts';
import type { Lesson, Step } from '../../../lessons/model/schema.ts';

/* Works out the times of a plan from the lessons that it names. */

/** What a plan can name. */
export interface Course {
  readonly lessons: readonly Lesson[];
  readonly challenges: readonly Challenge[];
}

/** A part of a plan, with what its lesson or challenge says about it. */
export interface Slot {
  readonly part: Part;
  /** Minutes from the beginning of the day. */
  readonly at: number;
  readonly minutes: number;
  /** The minutes that are won by leaving out what the plan can do without. */
  readonly spare: number;
  readonly lesson?: Lesson;
  readonly steps: readonly Step[];
  /** The steps that can be left out. */
  readonly late: readonly Step[];
  /** For a challenge, itself; for a lesson, the one for those who are done early. */
  readonly challenge?: Challenge;
}

/**
 * How much longer a class takes for a lesson than its minutes say, which are those of one learner: it waits for the slower
 * ones, and talks about their answers.
 */
const pace: Readonly<Record<Who, number>> = { shown: 1, everybody: 1.5, pairs: 1.5, teams: 1.5 };

/** The minutes of a challenge for each of its stars. */
const minutesPerStar = 5;

function found<T extends { readonly id: string }>(all: readonly T[], id: string): T {
  const one = all.find((each) => each.id === id);
  if (!one) throw new Error(`A plan names ${id}, which does not exist.`);
  return one;
}

/** A plan may name the steps of an earlier revision, several of which can lead to the same current step. */
const stepsOf = (lesson: Lesson, ids: readonly string[]): Step[] => [
  ...new Set(ids.map((id) => stepFor(lesson, id) ?? found(lesson.steps, id))),
];

/** Rounded up to fives, so that the timetable has times that people can remember. */
const inClass = (minutes: number, who: Who): number => Math.ceil((minutes * pace[who]) / 5) * 5;

/** How long a class takes for some steps of a lesson. */
export const minutesFor = (lesson: Lesson, steps: number, who: Who): number =>
  inClass((lesson.minutes * steps) / lesson.steps.length, who);

export const minutesForChallenge = ({ stars }: Challenge, who: Who): number => inClass(stars * minutesPerStar, who);

function ofLesson(part: LessonPart, { lessons, challenges }: Course): Omit<Slot, 'at'> {
  const lesson = found(lessons, part.lesson);
  const steps = part.steps ? stepsOf(lesson, part.steps) : lesson.steps;
  const late = part.late === 'all' ? steps : stepsOf(lesson, part.late ?? []);
  const challenge = part.fast ? found(challenges, part.fast) : challenges.find(({ after }) => after === lesson.id);
  const minutes = minutesFor(lesson, steps.length, part.who);
  const spare = minutes - minutesFor(lesson, steps.length - late.length, part.who);
  return { part, minutes, spare, lesson, steps, late, ...(challenge && { challenge }) };
}

function slotOf(part: Part, course: Course): Omit<Slot, 'at'> {
  if ('lesson' in part) return ofLesson(part, course);
  if (!('challenge' in part)) return { part, minutes: part.minutes, spare: 0, steps: [], late: [] };
  const challenge = found(course.challenges, part.challenge);
  const minutes = minutesForChallenge(challenge, part.who);
  return { part, minutes, spare: part.late ? minutes : 0, steps: [], late: [], challenge };
}

/**
 * The parts of each day, with their times.
 * @throws Error if the plan names a lesson, step or challenge that does not exist
 */
export const scheduleOf = (plan: Pick<Plan, 'days'>, course: Course): Slot[][] =>
  plan.days.map((parts) => {
    let at = 0;
    return parts.map((part) => {
      const slot = { ...slotOf(part, course), at };
      at += slot.minutes;
      return slot;
    });
  });
