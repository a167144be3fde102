import { describe, expect, test } from 'vitest';
import { course } from '../../../../src/course/built-in.ts';
import { loadVocabulary } from '../../../../src/course/taught/vocabulary.ts';
import { syllabusOf } from '../../../../src/features/on-call/build/syllabus.ts';
import { difficulties } from '../../../../src/features/on-call/model/id.ts';
import { nextIncident } from '../../../../src/features/on-call/model/next-seed.ts';
import { planIncident } from '../../../../src/features/on-call/model/plan.ts';
import { readyCauses } from '../../../../src/features/on-call/model/readiness.ts';

test('a cause takes one whole way in every application, from any of the finished lessons', () => {
  const syllabus = {
    taught: { first: '0', second: '1', third: '2 10', empty: '' },
    needed: { either: [['0 1', '10']], both: [['0'], ['2']] },
  };
  const ready = (...finished: string[]): string[] => [...readyCauses(syllabus, finished)];
  expect(ready('first', 'empty')).toEqual([]);
  expect(ready('first', 'second')).toEqual(['either']);
  expect(ready('third')).toEqual(['either']);
  expect(ready('first', 'third')).toEqual(['either', 'both']);
});

describe('in our course', async () => {
  const ids = course.lessons.map(({ id }) => id);
  const syllabus = syllabusOf(new Map(ids.map((id) => [id, course.documents.get(id)!.en])), await loadVocabulary());

  test.each([
    ['forgotten-drain', 'nodes', 'an option of its repair'],
    ['disk-full-of-logs', 'watching', 'a program of its diagnosis'],
    ['oversized-reservation', 'placement', 'a key that its fault adds'],
    ['idle-connections', 'network-faults', 'a key that its repair adds'],
    ['duplicate-service-alias', 'network-faults', "a key of another stack's file"],
  ])('%s is offered after %s, which teaches %s', (cause, lesson) => {
    expect(ids.find((_, i) => readyCauses(syllabus, ids.slice(0, i + 1)).has(cause))).toBe(lesson);
  });

  test('a cause that needs what no lesson teaches is never offered', () => {
    expect(Object.keys(syllabus.needed)).toContain('checksum-offload');
    expect(readyCauses(syllabus, ids)).not.toContain('checksum-offload');
  });

  test.each([['easy', course.core!] as const, ...difficulties.map((each) => [each, ids] as const)])(
    'there is an incident that is %s: %#',
    (difficulty, finished) => {
      const ready = readyCauses(syllabus, finished);
      expect(nextIncident({ difficulty, ready, played: [] }, planIncident, 0)).toMatchObject({ difficulty });
    },
  );
});
