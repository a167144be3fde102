import { expect, test } from 'vitest';
import type { Attempt, History } from '../../../../src/client/storage/review-history.ts';
import { abilityOf } from '../../../../src/features/review/model/ability.ts';
import type { ListedLesson } from '../../../../src/features/review/model/listed.ts';

const lesson: ListedLesson = { id: 'secrets', revisions: 'make easy,make hard', step: 'hard', minutes: 4 };
const solved = (hints = 0): Attempt => ({ hints, solved: true, step: 'hard' });
const inMarch = (attempts: Record<number, Attempt>): History => ({
  days: Object.fromEntries(Object.entries(attempts).map(([n, each]) => [`2026-03-${n.padStart(2, '0')}`, each])),
});

test.each<[Record<number, Attempt>, string]>([
  [{}, 'notYet'],
  [{ 1: { ...solved(3), solved: false } }, 'notYet'],
  [{ 1: solved(1) }, 'withHelp'],
  [{ 1: solved(1), 20: solved(2) }, 'withHelp'],
  [{ 1: solved() }, 'alone'],
  [{ 1: solved(), 7: solved() }, 'alone'],
  [{ 1: solved(3), 8: solved() }, 'weekLater'],
  [{ 1: solved(), 8: solved(), 30: solved(3) }, 'weekLater'],
])('the history %j shows: %s', (attempts, ability) => {
  expect(abilityOf(lesson, {}, inMarch(attempts))).toBe(ability);
});

test("without a history, the lesson's progress tells", () => {
  const of = (progress: Parameters<typeof abilityOf>[1]): string => abilityOf(lesson, progress, { days: {} });
  expect([
    of({ steps: { hard: 'solved' } }),
    of({ steps: { hard: 'solved' }, hints: { hard: 1 } }),
    of({ steps: { hard: 'shown' } }),
    of({ steps: { hard: 'skipped' } }),
  ]).toEqual(['alone', 'withHelp', 'withHelp', 'notYet']);
});

test('a step whose text gives the commands is done with help, until Practice asks for it without them', () => {
  expect(abilityOf({ ...lesson, isGuided: true }, { steps: { hard: 'solved' } }, { days: {} })).toBe('withHelp');
  const after = (attempts: Record<number, Attempt>): string =>
    abilityOf({ ...lesson, isGuided: true }, {}, { ...inMarch(attempts), learned: '2026-03-01' });
  expect([after({ 1: solved() }), after({ 1: solved(), 3: solved() })]).toEqual(['withHelp', 'alone']);
});

test('work on a former step claims nothing, and neither does it begin the week', () => {
  const former = { 1: { hints: 0, solved: true }, 9: { ...solved(), step: 'easy' } };
  expect(abilityOf(lesson, { steps: { make: 'solved', easy: 'solved' } }, inMarch(former))).toBe('notYet');
  expect(abilityOf(lesson, {}, inMarch({ ...former, 20: solved() }))).toBe('alone');
});

test("a history that doesn't name its step counts where the lesson has kept that step", () => {
  const history = inMarch({ 1: { hints: 0, solved: true }, 9: { hints: 0, solved: true } });
  expect(abilityOf({ ...lesson, revisions: 'hard,make hard' }, {}, history)).toBe('weekLater');
  expect(abilityOf({ ...lesson, revisions: 'make,make on-your-own', step: 'on-your-own' }, {}, history)).toBe(
    'weekLater',
  );
});
