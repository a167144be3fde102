import { expect, test } from 'vitest';
import { inLanguage } from '../../../../src/ui/render/addresses.ts';

test('a page has the same path in the other language', () => {
  expect(inLanguage('/ko/nodes/', 'ko', 'en')).toBe('/en/nodes/');
  expect(inLanguage('/pt-BR/', 'pt-BR', 'ko')).toBe('/ko/');
});

test('a page of no language leads to the front page', () => {
  expect(inLanguage('/404/', 'ko', 'en')).toBe('/en/');
});
