import { expect, test } from 'vitest';
import { expectingLearner, isOtherLearner } from '../../../src/embed/scorm/expected-learner.ts';

test('a sign-in link knows who followed it, without showing their ID', () => {
  const link = new URL(expectingLearner('https://lms.example/player.php?a=1', 'mina'));
  expect(link.href).not.toContain('mina');
  expect(['mina', 'joon'].map((learner) => isOtherLearner(link.search, learner))).toEqual([false, true]);
  expect(isOtherLearner('?a=1', 'joon')).toBe(false);
});
