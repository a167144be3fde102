import { expect, test } from 'vitest';
import { embeddedLanguage } from '../../../../src/ui/sharing/embedded-language.ts';
import { readSample, text } from '../../course/sample.ts';
import { localeOf } from '../../../../src/i18n/text.ts';

test.each([
  ['ru', 'ja', 'ja'],
  ['ja', 'ru', 'ja'],
  ['de', 'en', 'en'],
  ['ko', 'en', 'ko'],
  ['ru', 'ko', 'ko'],
])('a page in %s of a course that also has %s embeds the text in %s', async (own, other, embedded) => {
  expect(embeddedLanguage(own, [other])).toBe(embedded);
  const texts = [own, other].map(
    (each) => [`scaling/${each}.mdx`, text.replace(/title: .*/, `title: ${each}`)] as const,
  );
  const { lesson } = await readSample({
    'scaling/en.mdx': undefined,
    'scaling/ko.mdx': undefined,
    ...Object.fromEntries(texts),
  });
  expect(lesson.title[localeOf(own)]).toBe(embedded);
});
