import { describe, expect, it, test } from 'vitest';
import { planIds, plansOf } from '../../../../src/features/plans/content/plans.ts';
import type { Part, Plan } from '../../../../src/features/plans/model/plan.ts';
import { course } from '../../../../src/course/built-in.ts';
import { clockAfter } from '../../../../src/features/plans/model/clock.ts';
import { questionsOf } from '../../../../src/features/plans/model/answers.ts';
import { usagesOf } from '../../../../src/ui/lesson/recall/taught-commands.ts';
import { scheduleOf } from '../../../../src/features/plans/model/schedule.ts';

const { lessons } = course;
const core = lessons.filter(({ id }) => course.core!.includes(id));
const plans = plansOf({ ...course, core });

const planOf = (...parts: Part[]): Plan => ({
  id: 'x',
  title: { ko: '', en: '' },
  aim: { ko: '', en: '' },
  minutes: 60,
  days: [parts],
});

describe.each(plans)('the plan $id', (plan) => {
  it('names lessons, steps and challenges that exist, and fills its time without exceeding it', () => {
    for (const day of scheduleOf(plan, course)) {
      const { at, minutes } = day.at(-1)!;
      expect(at + minutes).toBeLessThanOrEqual(plan.minutes);
      expect(at + minutes).toBeGreaterThan(plan.minutes * 0.9);
    }
  });

  it('begins each day with time to join, and has its times in fives', () => {
    for (const day of scheduleOf(plan, course)) {
      expect(day[0]!.part).toMatchObject({ joining: true });
      expect(day.filter(({ minutes }) => minutes % 5 !== 0)).toEqual([]);
    }
  });

  it('leaves room for being late, and has a break after two hours at most', () => {
    for (const day of scheduleOf(plan, course)) {
      expect(day.reduce((sum, { spare }) => sum + spare, 0)).toBeGreaterThanOrEqual(plan.minutes / 30);
      let since = 0;
      for (const { part, at, minutes } of day) {
        if ('pause' in part) since = at + minutes;
        expect(at + minutes - since, `minute ${at}`).toBeLessThanOrEqual(120);
      }
    }
  });
});

test('the minutes of a part follow from its lesson, its steps and who works', () => {
  const lesson = { ...lessons[0]!, minutes: 12, steps: lessons[0]!.steps.slice(0, 4) };
  const [first, second] = lesson.steps.map(({ id }) => id) as [string, string];
  const minutes = (...parts: Part[]): number[][] =>
    scheduleOf(planOf(...parts), { lessons: [lesson], challenges: [] })[0]!.map((slot) => [
      slot.at,
      slot.minutes,
      slot.spare,
    ]);
  expect(
    minutes(
      { lesson: lesson.id, who: 'shown' },
      { lesson: lesson.id, who: 'everybody', late: [first] },
      { lesson: lesson.id, steps: [first, second], who: 'everybody', late: 'all' },
    ),
  ).toEqual([
    [0, 15, 0],
    [15, 20, 5],
    [35, 10, 10],
  ]);
});

test('half a day includes stacks', () => {
  expect(plans.find(({ id }) => id === 'half-day')!.days[0]).toContainEqual(
    expect.objectContaining({ lesson: 'stacks', who: 'everybody' }),
  );
});

test("the core route's plan has its lessons, and grows with their minutes", () => {
  const [plan, longer] = [lessons, lessons.map((each) => ({ ...each, minutes: each.minutes + 10 }))].map((all) =>
    plansOf({ ...course, lessons: all, core }).find(({ id }) => id === 'core'),
  );
  expect(plan!.days.flat().flatMap((part) => ('lesson' in part ? part.lesson : []))).toEqual(course.core);
  expect(longer!.minutes).toBeGreaterThanOrEqual(plan!.minutes + 15 * core.length);
});

test('every plan has a page', () => expect(plans.map(({ id }) => id).sort()).toEqual(planIds.toSorted()));

test('a plan that names a step which is gone has no schedule', () => {
  expect(() => scheduleOf(planOf({ lesson: lessons[0]!.id, steps: ['gone'], who: 'shown' }), course)).toThrow('gone');
});

test('every lesson has notes for teachers', () => {
  expect(lessons.filter(({ teacherNotes }) => !teacherNotes).map(({ id }) => id)).toEqual([]);
});

test.each(['en', 'ko'] as const)("every lesson's handout has at least three questions in %s", (locale) => {
  const counts = lessons
    .filter(({ project }) => !project)
    .map(
      (lesson) => [lesson.id, questionsOf(lesson, usagesOf(course.documents.get(lesson.id)!), locale).length] as const,
    );
  expect(counts.filter(([, count]) => count < 3)).toEqual([]);
});

test('clock times go on after midnight', () => {
  expect(clockAfter('09:00', 65)).toBe('10:05');
  expect(clockAfter('23:30', 45)).toBe('0:15');
});
