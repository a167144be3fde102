import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { gapsIn } from '../../../src/course/taught/gaps.ts';
import { loadVocabulary } from '../../../src/course/taught/vocabulary.ts';

test('no task needs what the course, or the core route alone, has yet to teach', async () => {
  expect(gapsIn(course, await loadVocabulary())).toEqual([]);
});
