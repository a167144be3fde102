import { expect, test } from 'vitest';
import { typedIncident } from '../../../../src/features/on-call/model/typed-id.ts';

test.each(['4127', ' #4127 ', '4,127', '４１２７', '04127'])('%j is a number, with the chosen difficulty', (text) => {
  expect(typedIncident(text, 'easy')).toEqual({ version: 2, difficulty: 'easy', seed: 4127 });
});

test.each(['1-Hard-4127', 'Resolved in 6:35 (https://swarmbox.example/ko/on-call/#incident=1-hard-4127).'])(
  '%j has its own difficulty',
  (text) => expect(typedIncident(text, 'easy')).toEqual({ version: 1, difficulty: 'hard', seed: 4127 }),
);

test.each(['', '0', '1000000', '41.27', '-5', 'web'])('%j names no incident', (text) => {
  expect(typedIncident(text, 'easy')).toBe('malformed');
});
