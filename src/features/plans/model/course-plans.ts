import { plansOf } from '../content/plans.ts';
import type { AgendaItem } from './agenda.ts';
import { asLesson } from '../../../lessons/model/challenge.ts';
import type { Plan } from './plan.ts';
import type { PlanChoice } from './agenda.ts';
import { scheduleOf, type Slot } from './schedule.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { planWords } from '../words/index.ts';
import type { Edition } from '../../../ui/render/edition.ts';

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

/** A part of a plan as an item that a teacher can move, change or drop. */
export function agendaItemOf({ part, minutes, lesson, steps, challenge }: Slot): AgendaItem {
  if ('talk' in part) return { kind: part.joining ? 'joining' : 'talk', title: part.talk, minutes, asks: part.asks };
  if ('pause' in part)
    return {
      kind: 'pause',
      title: { ko: planWords.ko.pauses[part.pause], en: planWords.en.pauses[part.pause] },
      minutes,
    };
  const { who } = part;
  if (!lesson) return { kind: 'lesson', title: challenge!.title, minutes, folder: `challenges/${challenge!.id}`, who };
  const some = steps.length < lesson.steps.length && { steps: steps.map(({ id }) => id) };
  return { kind: 'lesson', title: lesson.title, minutes, folder: lesson.id, who, ...some };
}

/** The ID of one day of a plan, counted from 0. */
export const dayId = ({ id, days }: Plan, day: number): string => (days.length > 1 ? `${id}-${day + 1}` : id);

/** Each day of our plans. Other authors' courses have none. */
export function planChoices({ course, site }: App.Locals): PlanChoice[] {
  if (!site.isBuiltIn) return [];
  const { locale } = course;
  return plansOf(course).flatMap((plan) =>
    scheduleOf(plan, course).map((slots, day) => ({
      id: dayId(plan, day),
      title: [plan.title[locale], ...(plan.days.length > 1 ? [fill(planWords[locale].day, { n: day + 1 })] : [])].join(
        ' · ',
      ),
      items: slots.map(agendaItemOf),
    })),
  );
}
