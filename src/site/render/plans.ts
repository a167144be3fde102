import { asLesson } from '../../lessons/challenge.ts';
import type { Plan } from '../../lessons/plan.ts';
import type { Slot } from '../derived/plan.ts';
import { fill, type Locale } from '../words/index.ts';
import { pauseWords, planWords } from '../words/plans.ts';
import type { Edition } from './edition.ts';

/** What a part of a plan is called. */
export function slotTitle({ part, lesson, challenge }: Slot, course: Edition): string {
  const { locale } = course;
  if ('talk' in part) return part.talk[locale];
  if ('pause' in part) return pauseWords[part.pause][locale];
  return course.titleOf(lesson ?? asLesson(challenge!));
}

/** The length of a plan: `2 hours`, `6 h 30 min`. */
export function lengthOf({ minutes, days }: Plan, locale: Locale): string {
  const [h, m] = [Math.floor(minutes / 60), minutes % 60];
  const time = [h > 0 && fill(planWords.hours[locale], { n: h }), m > 0 && fill(planWords.minutes[locale], { n: m })]
    .filter(Boolean)
    .join(' ');
  return days.length > 1 ? fill(planWords.daily[locale], { time }) : time;
}
