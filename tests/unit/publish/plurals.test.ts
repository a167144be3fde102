import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fill } from '../../../src/i18n/text.ts';
import { interfaceTemplate } from '../../../src/publish/interface/template.ts';
import { readInterface } from '../../support/interface.ts';

const read = (language: string, found: string): ReturnType<typeof readInterface> =>
  readInterface(JSON.stringify({ search: { found, title: 'x' } }), language);

function shown(language: string, found: string, numbers: readonly (number | string)[]): string {
  const template = read(language, found).translation!.sections['search']!['found'] as string;
  return numbers.map((n) => fill(template, { n })).join(', ');
}

test.each([
  ['ru', '{n} {n|one=шаг|few=шага|other=шагов}', [1, 2, 5, 11, 21], '1 шаг, 2 шага, 5 шагов, 11 шагов, 21 шаг'],
  ['pl', '{n} {n|one=krok|few=kroki|many=kroków|other=kroku}', [21, '22', 1.5], '21 kroków, 22 kroki, 1.5 kroku'],
  ['ar', '{n|zero=لا شيء|two=خطوتان|few=# خطوات|other=# خطوة}', [0, 2, 3, 11], 'لا شيء, خطوتان, 3 خطوات, 11 خطوة'],
  ['pt-BR', '{n} {n|one=passo|other=passos}', [0], '0 passo'],
  ['pt-PT', '{n} {n|one=passo|other=passos}', [0], '0 passos'],
  ['de', '{n} {n| one = Schritt | other = Schritte }', [1, 'viele'], '1 Schritt, viele Schritte'],
  ['ja', '{n}{n|other=件}', [1], '1件'],
])('named forms follow the rules of %s', (language, template, numbers, expected) => {
  expect(shown(language, template, numbers)).toBe(expected);
});

test.each(['ru', 'fr', 'ja'])('in %s, two forms without names and English strings only single out 1', (language) => {
  expect(shown(language, '{n}{n|a|b}', [0, 1, 21])).toBe('0b, 1a, 21b');
  expect(shown(language, '', [0, 1, 21])).toBe('0 results, 1 result, 21 results');
});

test.each([
  ['{n} {n|a|b|c}', 'Name each form of {n|a|b|c}, as in {n|one=…|few=…|many=…|other=…}.'],
  ['{n} {n|one=a|b}', 'Name each form'],
  ['{n} {n|two=a|other=b}', 'This language has no plural form "two".'],
  ['{n} {n|one=a|few=b}', 'needs the form "other"'],
  ['{n} {n|one=a|one=b|other=c}', 'has the same form twice'],
  ['{n} {m|one=a|other=b}', "{m|one=a|other=b} can't be filled in."],
  ['{n|one=a|other=b}', 'Put {n} before the plural, or # into its forms.'],
  ['{n|one={n} a|other={n} b}', 'Write # for the number'],
])('%s gets a warning', (template, warning) => {
  expect(read('ru', template).warnings).toEqual([expect.stringContaining(warning)]);
});

test('a plural shows exactly the form for its number, whatever the order and text of its forms', async () => {
  const names = fc.shuffledSubarray(['zero', 'one', 'two', 'few', 'many', 'other'], { minLength: 6 });
  const text = fc.string({ unit: fc.constantFrom(...Array.from('aя=/@$&:')) });
  const property = fc.property(names, text, fc.nat(120), (forms, word, n) => {
    const template = `{n|${forms.map((form) => `${form}=#${word}${form}`).join('|')}}`;
    expect(shown('ar', template, [n])).toBe(`${n}${word}${new Intl.PluralRules('ar').select(n)}`);
  });
  await fc.assert(property, { numRuns: 25 });
});

test("the file to start from lists the language's forms", () => {
  expect(interfaceTemplate('ru')).toContain('#   one: 1, 21, 31, 41\n#   few: 2, 3, 4, 22\n');
});
