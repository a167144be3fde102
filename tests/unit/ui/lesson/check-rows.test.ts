import { expect, test } from 'vitest';
import type { Judgement } from '../../../../src/lessons/checks/predicate.ts';
import { checkRows, nextToMeet, statusOf } from '../../../../src/ui/lesson/goal/check-rows.ts';
import { readLesson } from '../../../support/content.ts';

const step = (await readLesson('voting-app')).steps.at(-1)!;
const [check] = step.checks.filter(({ question }) => !question);
const questions = step.checks.filter(({ question }) => question);

test('several questions share one row, which counts the right answers', () => {
  const checks = [check!, ...questions];
  const words = checks.map((_, i) => `check ${i}`);
  const verdicts = checks.map((_, i) => ({ met: i < 3 }));
  expect(checkRows({ checks }, words, verdicts, 'en')).toMatchObject([
    { words: 'check 0', isMet: true },
    { words: 'Answer the 5 questions', isMet: false, now: '2 of 5 questions answered correctly.' },
  ]);
});

test('until an answer is right, the questions are something to do rather than a score', () => {
  const words = questions.map(({ name }) => name);
  const [row] = checkRows({ checks: questions }, words, false, 'en');
  expect(statusOf(row!, { toDo: 'To do:' })).toBe('Answer the 5 questions');
});

test('a state that fails several checks is told once', () => {
  const missing = { met: false, message: { en: 'There is no web.', ko: '' } };
  const rows = checkRows({ checks: [check!, check!] }, ['a', 'b'], [missing, missing], 'en');
  expect(rows.map(({ now }) => now)).toEqual(['There is no web.', undefined]);
});

test('a check that only undo can meet comes before one that is merely still open', async () => {
  const { checks } = (await readLesson('rolling-updates')).steps.at(-1)!;
  const words = checks.map(({ name }) => name);
  const next = (verdicts: Judgement[]) => nextToMeet(checkRows({ checks }, words, verdicts, 'en'))?.words;
  const failing = words.map((en) => ({ met: false, message: { en, ko: '' } }));
  expect(next(failing)).toMatch(/^never/);
  expect(next(failing.map((each, i) => (words[i]!.startsWith('never') ? { met: true } : each)))).toBe(words[0]);
});

test('a quiet check is only listed while it fails, and nothing else is left to do', () => {
  const checks = [check!, { ...check!, isQuiet: true as const }];
  const listed = (...verdicts: Judgement[]): string[] =>
    checkRows({ checks }, ['runs', 'image'], verdicts, 'en').map(({ words }) => words);
  expect(listed({ met: false }, { met: false })).toEqual(['runs']);
  expect(listed({ met: true }, { met: false, waitsForOthers: true })).toEqual(['runs']);
  expect(listed({ met: true }, { met: false })).toEqual(['runs', 'image']);
  expect(listed({ met: true }, { met: true })).toEqual(['runs']);
});

test('a check that the lab has yet to try comes last, and then says that it is being tried', async () => {
  const tried = (await readLesson('quorum')).steps.at(-1)!.checks.find(({ probe }) => probe)!;
  const waiting = { met: false, waitsForOthers: true, message: { en: 'Later.', ko: '' } } as const;
  const status = (isQuiet: boolean, other: Judgement): string => {
    const { isQuiet: _, ...listed } = tried;
    const rows = checkRows({ checks: [isQuiet ? tried : listed, check!] }, ['answers', 'runs'], [waiting, other], 'en');
    return statusOf(nextToMeet(rows)!, { toDo: 'To do:' });
  };
  expect(status(false, { met: false })).toBe('To do: runs');
  expect(status(false, { met: true })).toBe('Checking the result…');
  expect(status(true, { met: true })).toBe('Checking the result…');
});
