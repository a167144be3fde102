import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DocumentNode } from '../../../src/lessons/model/document.ts';
import { replaceInData, replaceInNodes, replaceInText } from '../../../src/lessons/model/replacements.ts';

const code = (text: string): DocumentNode => ({ type: 'element', tag: 'code', children: [text] });

test.each([
  ['shop shop_web shop.yml workshop shops', { shop: 'wiki' }, 'wiki wiki_web wiki.yml workshop shops'],
  ['2 2s 2개 2. worker2 web:2.0 1.2 20', { 2: '3' }, '3 3s 3개 3. worker2 web:2.0 1.2 20'],
  ['r1 before r2', { r1: 'r2', r2: 'r1' }, 'r2 before r1'],
  ['web runs demo/web', { web: 'shop', 'demo/web': 'nginx' }, 'shop runs nginx'],
  ['a+b aab', { 'a+b': '$& $1' }, '$& $1 aab'],
  ['`shop`을 `shop`이 `shop`이고 `shop`으로', { shop: 'wiki' }, '`wiki`를 `wiki`가 `wiki`이고 `wiki`로'],
  ['메모를 메모라고 메모예요', { 메모: '초안' }, '초안을 초안이라고 초안이에요'],
])('replaces whole words in "%s"', (text, words, expected) => expect(replaceInText(text, words)).toBe(expected));

test('replaces numbers and durations in data, and keeps its shape', () => {
  const data = { type: 'power', power: ['power', 20, 20e9, 200, true] };
  expect(replaceInData(data, { 20: '45', power: 'cable' })).toEqual({
    type: 'power',
    power: ['cable', 45, 45e9, 200, true],
  });
});

test('a particle agrees with the code before it, and links keep their addresses', () => {
  const link = (text: string): DocumentNode => ({
    type: 'element',
    tag: 'a',
    attributes: { href: '../shop/' },
    children: [text],
  });
  expect(replaceInNodes([code('shop'), '을 보세요. ', link('shop')], { shop: 'wiki' })).toEqual([
    code('wiki'),
    '를 보세요. ',
    link('wiki'),
  ]);
});

test('swapping words twice restores any text', async () => {
  const swap = { shop: 'web', web: 'shop', 2: '3', 3: '2' };
  const piece = fc.constantFrom('shop', 'web', '2', '3', 's', '.', '_', ':', ' ', '`', '$&', '개');
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 30 }), (pieces) => {
      const text = `shop ${pieces.join('')}`;
      const swapped = replaceInText(text, swap);
      expect(swapped).toMatch(/^web /);
      expect(replaceInText(swapped, swap)).toBe(text);
    }),
  );
});
