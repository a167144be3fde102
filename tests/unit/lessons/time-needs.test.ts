import { expect, test } from 'vitest';
import { lasting, quiet, seen, worded } from '../../../src/lessons/checks/definitions/combinations.ts';
import { met, stateless, type Judgement, type Predicate } from '../../../src/lessons/checks/predicate.ts';
import { timeNeedsOf } from '../../../src/lessons/run/time-needs.ts';

const plain = stateless('plain', () => met);
const says = (en: string): Judgement => ({ met: false, message: { en, ko: en } });
const words = { en: 'Wait', ko: '기다리기' };
const file: Predicate = { ...plain, probe: { type: 'file', host: 'one', path: '/backup' } };
const command: Predicate = { ...plain, probe: { type: 'command', host: 'one', command: 'curl -f two' } };

test.each<[string, Predicate, Judgement, boolean]>([
  ['a check on the view', plain, says('no'), false],
  [
    'a check that measures time, however it is wrapped',
    worded(seen(lasting(plain, 90)), words, words),
    says('no'),
    true,
  ],
  ['the same once it holds', lasting(plain, 90), met, false],
  ['a check on a file', file, says('no'), false],
  ['one that waits for the other checks', lasting(plain, 90), { met: false, waitsForOthers: true }, false],
  ['a check that runs a command', command, says('no'), true],
  ['a drill that is under way', plain, { met: false, result: {} }, true],
])('%s', (_, check, verdict, expected) => {
  expect(timeNeedsOf([check])([verdict])).toBe(expected);
});

test("a command isn't tried, and needs no time, while another check is unmet", () => {
  expect(timeNeedsOf([command, plain])([says('no'), says('no')])).toBe(false);
});

test('a command is tried while a quiet check is unmet', () => {
  expect(timeNeedsOf([command, quiet(plain)])([says('no'), says('no')])).toBe(true);
  expect(timeNeedsOf([command, quiet(plain)])([met, says('no')])).toBe(false);
});
