import { expect, test } from 'vitest';
import { lasting, seen, worded } from '../../../src/lessons/checks/definitions/combinations.ts';
import { met, stateless, type Judgement, type Predicate } from '../../../src/lessons/checks/predicate.ts';
import { timeNeedsOf } from '../../../src/lessons/run/time-needs.ts';

const plain = stateless('plain', () => met);
const says = (en: string): Judgement => ({ met: false, message: { en, ko: en } });
const words = { en: 'Wait', ko: '기다리기' };
const file: Predicate = { ...plain, probe: { type: 'file', host: 'one', path: '/backup' } };

test.each<[string, Predicate, Judgement, boolean]>([
  ['a check on the view', plain, says('no'), false],
  [
    'a check that measures time, however it is wrapped',
    worded(seen(lasting(plain, 90)), words, words),
    says('no'),
    true,
  ],
  ['the same once it holds', lasting(plain, 90), met, false],
  ['a check on a file', file, says('no'), true],
  ['one that waits for the other checks', file, { met: false, waitsForOthers: true }, false],
  ['a drill that is under way', plain, { met: false, result: {} }, true],
])('%s', (_, check, verdict, expected) => {
  expect(timeNeedsOf([check])([verdict])).toBe(expected);
});
