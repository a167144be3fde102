import { asLesson } from '../../lessons/challenge.ts';
import type { Plan } from '../../lessons/plan.ts';
import type { Slot } from '../derived/plan.ts';
import { fill, type Locale } from '../words/index.ts';
import { planWords } from '../words/sections.ts';
import type { Edition } from './edition.ts';

/** What a part of a plan is called. */
export function slotTitle({ part, lesson, challenge }: Slot, course: Edition): string {
  const { locale } = course;
  if ('talk' in part) return part.talk[locale];
  if ('pause' in part) return planWords[locale].pauses[part.pause];
  return course.titleOf(lesson ?? asLesson(challenge!));
}

/** The length of a plan: `2 hours`, `6 h 30 min`. */
export function lengthOf({ minutes, days }: Plan, locale: Locale): string {
  const [h, m] = [Math.floor(minutes / 60), minutes % 60];
  const time = [h > 0 && fill(planWords[locale].hours, { n: h }), m > 0 && fill(planWords[locale].minutes, { n: m })]
    .filter(Boolean)
    .join(' ');
  return days.length > 1 ? fill(planWords[locale].daily, { time }) : time;
}
