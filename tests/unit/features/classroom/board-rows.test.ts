import { expect, test } from 'vitest';
import type { LessonRecord } from '../../../../src/features/classroom/model/protocol.ts';
import { durationInWords, durationOnClock } from '../../../../src/features/classroom/ui/board/durations.ts';
import { suggestedHints } from '../../../../src/features/classroom/ui/board/learners/suggested-hints.ts';
import { lessonForColumns } from '../../../../src/features/classroom/ui/state/board-lessons.ts';
import { inBoardOrder } from '../../../../src/features/classroom/ui/state/board-order.ts';
import { placesInExam } from '../../../../src/features/classroom/ui/state/tally.ts';
import type { LessonChoice } from '../../../../src/features/classroom/ui/teach/LessonOptions.tsx';
import { classWords } from '../../../../src/features/classroom/words/index.ts';
import { learner, lesson, minute, now } from '../../../e2e/classroom/staged-class.ts';

const lastWeek = now - 7 * 1440 * minute;

test('those who have left come after those who are here, even with a hand up, and before those who never came', () => {
  const rows = [
    learner('never', { seen: 0 }),
    learner('left', { seen: lastWeek, heldSince: lastWeek, hand: true }),
    learner('here'),
  ];
  expect(inBoardOrder(rows, now).map(({ name }) => name)).toEqual(['here', 'left', 'never']);
});

test('the columns follow those who are here, and otherwise the teacher', () => {
  const lessons = ['a', 'b', 'c'].map((id) => ({ id, folder: id, steps: [] }) as unknown as LessonChoice);
  const absent = ['x', 'y', 'z'].map((name) => learner(name, { seen: lastWeek }, { lesson: 'c' }));
  const columns = (...open: string[]): string | undefined =>
    lessonForColumns([...absent, ...open.map((id) => learner(id, {}, { lesson: id }))], lessons, 'a', now)?.id;
  expect([columns(), columns('b'), columns('b', 'a'), columns('a', 'b', 'b', 'b')]).toEqual(['a', 'b', 'a', 'b']);
});

test('an exam counts each learner once, and ignores other exams and absent learners', () => {
  const id = '1-easy-2-1';
  const handed = (shift: string, ...indexes: number[]) => ({
    records: indexes.map((index) => ({ handIn: { shift, index } }) as LessonRecord),
  });
  const rows = [
    learner('never', { seen: 0 }),
    learner('absent', { seen: lastWeek }),
    learner('did another', handed('1-easy-2-9', 0, 1)),
    learner('first', {}, { shift: { id, index: 0, seconds: 0 } }),
    learner('between', handed(id, 0)),
    learner('finished', { ...handed(id, 0, 1), seen: lastWeek }, { shift: { id, index: 1, seconds: 0 } }),
  ];
  expect(placesInExam(id, rows, now)).toEqual({ notStarted: 1, atIncident: [1, 1], finished: 1 });
});

test('durations range from seconds to days', () => {
  const words = [-1, 0.5, 59.9, 60, 1440, 5000].map((n) => durationInWords(n * minute, classWords.en));
  expect(words).toEqual(['0 s', '30 s', '59 min', '1 h', '1 day', '3 days']);
  expect([5, 3599, 3605].map(durationOnClock)).toEqual(['0:05', '59:59', '1:00:05']);
});

test('a suggested solution has no placeholders, and is never sent in part', () => {
  const solutionFor = (line: string): string | undefined =>
    suggestedHints(lesson, { ...lesson.steps[0]!, solution: [line] }, 'en').find(({ level }) => level === 3)?.text;
  expect(solutionFor('docker node ps {node:web}')).toBe('swarm-manager: `docker node ps <NODE>`');
  expect(solutionFor(`echo ${'x'.repeat(2000)}`)).toBeUndefined();
  expect(solutionFor("echo 'Host(`shop`)'")).toBeUndefined();
});
