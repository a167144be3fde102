import type { Part, Plan } from '../model/plan.ts';
import { scheduleOf, type Course } from '../model/schedule.ts';
import { discussions } from './discussions.ts';
import { lunch, rest, welcome, why, wrapUp } from './parts.ts';

export const corePlanId = 'core';

/** The most minutes without a break. */
const longestStretch = 120;

/** A day for the core route. Its lessons, its breaks and its length follow from the course. */
export function corePlan(course: Course, core: readonly string[]): Plan {
  const plan = {
    id: corePlanId,
    title: { ko: '핵심 코스', en: 'The core route' },
    aim: {
      ko: '서비스 모드와 장애 복구, 업데이트, 시크릿, 네트워크를 하루에 익혀요.',
      en: 'Learn service modes, recovery, updates, secrets and networks in one day.',
    },
  };
  const work: Part[] = [
    welcome(10),
    { talk: why, minutes: 5, asks: [discussions.oneServer] },
    ...core.map((lesson): Part => ({ lesson, who: 'everybody', ...(lesson === core.at(-1) && { late: 'all' }) })),
    { talk: wrapUp, minutes: 10, asks: [discussions.repairs] },
  ];
  const day: Part[] = [];
  let [minutes, sinceBreak] = [0, 0];
  for (const slot of scheduleOf({ days: [work] }, course).flat()) {
    if (sinceBreak + slot.minutes > longestStretch) {
      const pause = day.includes(rest) && !day.includes(lunch) ? lunch : rest;
      day.push(pause);
      [minutes, sinceBreak] = [minutes + pause.minutes, 0];
    }
    day.push(slot.part);
    [minutes, sinceBreak] = [minutes + slot.minutes, sinceBreak + slot.minutes];
  }
  return { ...plan, minutes, days: [day] };
}
