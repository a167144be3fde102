import { languages, localeOf, type Language, type Text } from '../../i18n/text.ts';
import type { Folder } from '../files/folder.ts';
import type { Mistakes } from '../mistakes.ts';
import { isTextFile, languageOf } from '../files/names.ts';
import { SourceFile } from '../files/source-file.ts';
import { MdxFile } from './mdx-file.ts';

/** The same thing in each language of the site. */
export type Translations<T> = Readonly<Record<Language, T>>;

export const mapLanguages = <T, U>(all: Translations<T>, map: (one: T, language: Language) => U): Translations<U> => ({
  ko: map(all.ko, 'ko'),
  en: map(all.en, 'en'),
});

/** A text that is optional: where one language lacks it, the other's is used. */
export function optionalText<T>(all: Translations<T>, pick: (one: T) => string | undefined): Text | undefined {
  const { ko, en } = mapLanguages(all, pick);
  const either = en ?? ko;
  return either === undefined ? undefined : { ko: ko ?? either, en: either };
}

/** The names of a folder's texts: `en.mdx`, `ko.md` … */
export const textFilesIn = (folder: Folder): string[] => folder.entries().filter(isTextFile).sort();

/** The text that translations have to match: the English one, or else the first. */
export function mainTextIn(folder: Folder): string {
  const names = textFilesIn(folder);
  return names.findLast((name) => languageOf(name) === 'en') ?? names[0] ?? 'en.mdx';
}

/**
 * Parses a folder's texts. A language without a file of its own uses the English one, or else the first.
 *
 * @param edition a further language, such as `de`. It takes the place of its interface language, and the other place
 * has the text that it must match.
 */
export function parseTexts(folder: Folder, mistakes: Mistakes, edition?: string): Translations<MdxFile> {
  const names = textFilesIn(folder);
  const textIn = (language: string): string | undefined => names.findLast((name) => languageOf(name) === language);
  for (const name of names.filter((each) => each !== textIn(languageOf(each))))
    mistakes.add({ file: folder.pathOf(name), line: 1, message: `There is also ${name}x. Keep only one of the two.` });
  const fallback = mainTextIn(folder);
  const nameFor = (language: Language): string => {
    const wanted = edition === undefined ? [language] : localeOf(edition) === language ? [edition, language] : [];
    return wanted.map(textIn).find(Boolean) ?? fallback;
  };
  const files = new Map<string, MdxFile>();
  for (const name of new Set(languages.map(nameFor)))
    files.set(name, new MdxFile(new SourceFile(folder, name, mistakes)));
  return { ko: files.get(nameFor('ko'))!, en: files.get(nameFor('en'))! };
}
