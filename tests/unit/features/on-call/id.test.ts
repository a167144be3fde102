import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  difficulties,
  formatIncidentId,
  generatorVersion,
  maxSeed,
  parseIncidentId,
} from '../../../../src/features/on-call/model/id.ts';

test('an ID reads back as it was written', async () => {
  const ids = fc.record({
    version: fc.integer({ min: 1, max: generatorVersion }),
    difficulty: fc.constantFrom(...difficulties),
    seed: fc.integer({ min: 1, max: maxSeed }),
  });
  await fc.assert(
    fc.property(ids, (id) => {
      expect(parseIncidentId(formatIncidentId(id))).toEqual(id);
    }),
  );
});

test.each([' 1-Medium-4127 ', '1-medium-4127.', '1-medium-4127),', '1-medium-04127'])('%j is incident 4127', (text) => {
  expect(parseIncidentId(text)).toEqual({ version: 1, difficulty: 'medium', seed: 4127 });
});

test.each(['', '4127', '0-easy-1', '1-easy-0', '1-easy-1000000', '1-brutal-5', '1-easy-1.5', '1-easy--3'])(
  '%j is malformed',
  (text) => expect(parseIncidentId(text)).toBe('malformed'),
);

test('an ID of a later release is told apart, even with a difficulty that is unknown here', () => {
  expect(parseIncidentId(`${generatorVersion + 1}-brutal-5`)).toBe('newer');
});
