import { globSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import * as en from '../../../../src/ui/words/en/index.ts';
import { fill, lookUp } from '../../../../src/ui/words/index.ts';
import * as ko from '../../../../src/ui/words/ko/index.ts';

/** Sections hold strings and groups of them, nothing else. */
type Tree = string | { readonly [key: string]: Tree };

type Sections = Record<string, Record<'en' | 'ko', Tree>>;
const exportsOf = async (pattern: string): Promise<Sections> =>
  Object.assign({}, ...(await Promise.all(globSync(pattern).map((file) => import(resolve(file)))))) as Sections;
const sections = await exportsOf('src/ui/words/sections/*.ts');
const allSections = { ...sections, ...(await exportsOf('src/features/*/words/index.ts')) };
const allIn = (locale: 'en' | 'ko'): Tree =>
  Object.fromEntries(Object.entries(allSections).map(([name, section]) => [name, section[locale]]));

/** All strings, each with its path. */
function strings(tree: Tree, path = ''): [string, string][] {
  if (typeof tree === 'string') return [[path, tree]];
  return Object.entries(tree).flatMap(([key, value]) => strings(value, `${path}.${key}`));
}

/** The names of a string's placeholders, or of a pattern's groups. */
const names = (text: string, name = /\{(\w+)[|}]/g): string[] =>
  [...new Set([...text.matchAll(name)].map((match) => match[1]!))].sort();

test('values and numbers are filled in', () => {
  expect(fill(en.common.pastTasks, { n: 1 })).toBe('1 past task');
  expect(fill(en.common.pastTasks, { n: 3 })).toBe('3 past tasks');
  expect(fill(ko.common.updated, { all: 4, done: 1 })).toBe('새 태스크 4개 중 1개 실행 중');
  expect(fill('{missing}', {})).toBe('{missing}');
});

test('a key that a group does not have finds nothing', () => {
  expect(lookUp(en.common.links, 'cut')).toBe('cut');
  expect(lookUp(en.common.links, 'constructor')).toBeUndefined();
});

test('both languages have the same keys and the same placeholders', () => {
  const outline = (language: Tree): object =>
    Object.fromEntries(strings(language).map(([path, text]) => [path, names(text)]));
  expect(outline(allIn('ko'))).toEqual(outline(allIn('en')));
});

test('every section is exported with both of its languages', () => {
  const pairs = Object.entries(en).map(([name, english]) => ({ en: english, ko: ko[name as keyof typeof ko] }));
  expect(Object.values(sections)).toEqual(expect.arrayContaining(pairs));
});

test('no text has an exclamation mark, and all Korean texts keep to the polite informal style', () => {
  for (const [path, text] of [...strings(allIn('ko')), ...strings(allIn('en'))]) {
    expect(text, path).not.toContain('!');
    expect(text, path).not.toMatch(/니다\b|니다\./);
  }
});
