import { expect, test } from 'vitest';
import { allSentences, definitions, sentenceTables } from '../../../../src/lessons/checks/catalog.ts';

const groups = ['goals', 'messages', 'terms'] as const;

const placeholdersIn = (template: string): string[] => [...new Set(template.match(/(?<=\{)\w+/g))].sort();

test('no two checks have the same kind', () => {
  const kinds = definitions.map(({ kind }) => kind);
  expect(kinds).toEqual([...new Set(kinds)]);
});

test.each(groups)('a key of the %s means one sentence, because translations have only one text for it', (group) => {
  const all = allSentences(group);
  for (const [key, sentence] of sentenceTables(group).flatMap((table) => Object.entries(table)))
    expect(sentence, `Choose another key than "${key}"`).toEqual(all[key]);
});

test.each(groups)('the %s have the same placeholders in both languages, and keep to our style', (group) => {
  for (const [key, { ko, en }] of Object.entries(allSentences(group))) {
    expect(placeholdersIn(ko), key).toEqual(placeholdersIn(en));
    expect(ko + en, key).not.toMatch(/!|니다\b|니다\.|\{(?!n\b)\w\b/);
  }
});
