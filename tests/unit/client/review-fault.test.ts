import { expect, test } from 'vitest';
import { faultToPractice } from '../../../src/client/storage/review-fault.ts';
import { mergeHistories, parseHistory, type History } from '../../../src/client/storage/review-history.ts';

const step = { id: 'payments', faults: ['path', 'newline', 'old'] };
const solved = { hints: 0, solved: true, step: step.id };
const learned: History = { learned: '2026-03-01', days: { '2026-03-01': solved } };

test('the first practice has another fault than the lesson had, even on the same day', () => {
  for (const today of ['2026-03-01', '2026-03-03'])
    expect(step.faults.map((drawn) => faultToPractice(step, drawn, learned, today))).toEqual([
      'newline',
      'old',
      'path',
    ]);
});

test('a day keeps its fault, and the next day has another, whether it was solved or not', () => {
  const opened = { ...learned, faults: { '2026-03-03': 'newline' } };
  expect(faultToPractice(step, 'path', opened, '2026-03-03')).toBe('newline');
  expect(faultToPractice(step, 'path', opened, '2026-03-04')).toBe('old');
});

test('the lesson counts as the last time if it came after the last practice', () => {
  const history = { days: { '2026-03-05': solved }, faults: { '2026-03-03': 'path' } };
  expect(faultToPractice(step, 'newline', history, '2026-03-07')).toBe('old');
});

test('a fault that the step no longer has is ignored', () => {
  const history = { ...learned, faults: { '2026-03-03': 'removed' } };
  expect(faultToPractice(step, 'path', history, '2026-03-03')).toBe('newline');
  expect(faultToPractice(step, undefined, { days: {} }, '2026-03-03')).toBe('path');
});

test('faults are stored and merged by day, in any order', () => {
  const one = parseHistory('{"days":{},"faults":{"2026-03-03":"old","2026-03-04":7,"never":"path"}}');
  const other = { days: {}, faults: { '2026-03-03': 'newline', '2026-03-05': 'path' } };
  const both = { days: {}, faults: { '2026-03-03': 'newline', '2026-03-05': 'path' } };
  expect(one.faults).toEqual({ '2026-03-03': 'old' });
  expect([mergeHistories(one, other), mergeHistories(other, one)]).toEqual([both, both]);
});

test("solving a former step doesn't pass for solving the one that was tried on the same day", () => {
  const former = { days: { '2026-03-03': { hints: 0, solved: true } } };
  const tried = { days: { '2026-03-03': { hints: 1, solved: false, step: step.id } } };
  const both = { days: { '2026-03-03': { hints: 1, solved: true } } };
  expect([mergeHistories(former, tried), mergeHistories(tried, former)]).toEqual([both, both]);
});
