import { expect, test } from 'vitest';
import { optionIds } from '../../../../src/features/workshop/ui/form/option-ids.ts';

const before = Object.entries({ a: 'one', b: 'two', c: 'three' });

test.each([
  ['a line is inserted above', ['', 'one', 'two', 'three'], 'dabc'],
  ['a line is removed above', ['two', 'three'], 'bc'],
  ['lines are reordered', ['three', 'one', 'two'], 'cab'],
  ['a line is reworded', ['one', '2', 'three'], 'abc'],
  ['a line is split', ['one', 'tw', 'o', 'three'], 'abdc'],
  ['a line equals the next for a moment', ['two', 'two', 'three'], 'abc'],
  ['the correct option is replaced by two others', ['one', 'x', 'y', 'three'], 'adec'],
])('options keep their IDs if %s', (_, lines, ids) => expect(optionIds(before, lines, 'b').join('')).toBe(ids));

test('a new line never becomes the answer of an option that was removed', () => {
  expect(optionIds([['a', 'one']], ['one', 'new'], 'b')).toEqual(['a', 'c']);
});
