/* The names that a course's files and folders may have. */

const isLanguage = (code: string): boolean =>
  new Intl.DisplayNames('en', { type: 'language', fallback: 'none' }).of(code) !== undefined;

/**
 * A text is named after its language, perhaps with a script or a region: `de`, `zh-Hans`, `pt-BR`, `es-419`. Repositories
 * have other files like `faq.md` and `ci.md`, so plain Markdown needs the two letters of a real language.
 */
export function isTextFile(name: string): boolean {
  const [, language, extension] = /^([a-z]{2,3})(?:-[A-Za-z]{4})?(?:-(?:[A-Za-z]{2}|\d{3}))?\.(mdx?)$/.exec(name) ?? [];
  return extension === 'mdx' || (language?.length === 2 && isLanguage(language));
}

/** The language of a text, by its file's name. */
export const languageOf = (name: string): string => name.replace(/\.mdx?$/, '');

/** The name that a file in a lesson's folder was probably meant to have; undefined if nothing seems wrong with it. */
export function intendedName(name: string): string | undefined {
  const [, base = '', extension = ''] = /^(.*?)\.(mdx?|ya?ml)(?:\.txt)?$/i.exec(name) ?? [];
  if (/^y/i.test(extension)) {
    const meant = /^labs?$/i.test(base) ? 'lab.yaml' : /^tests?$/i.test(base) ? 'tests.yaml' : undefined;
    return meant === name ? undefined : meant;
  }
  const text = `${base.replace('_', '-').replace(/^[^-]*/, (language) => language.toLowerCase())}.${extension.toLowerCase()}`;
  return text !== name && /^[a-z]{2}\b/.test(text) && isTextFile(text) ? text : undefined;
}

/**
 * The ID and language of a lab file, such as `scale.lab.md` or `scale.ko.lab.md`; undefined for any other name. An
 * underscore before the name, with which some site generators skip a file, isn't part of the ID.
 */
export function readLabName(name: string): { id: string; language: string } | undefined {
  const [, base] = /^_?([^.].*)\.lab\.md$/.exec(name) ?? [];
  if (base === undefined) return undefined;
  const [, id, language = ''] = /^(.+)\.([^.]+)$/.exec(base) ?? [];
  return id !== undefined && isTextFile(`${language}.md`) ? { id, language } : { id: base, language: 'en' };
}

/** Names that people use in place of a language's code. */
const aliases = [
  ['ko', /^(?:kr|kor|korean|한국어|한글)$/i],
  ['en', /^(?:eng|english|영어)$/i],
  ['ja', /^jp$/i],
  ['zh', /^cn$/i],
] as const;

/** The code of the language that a part of a name stands for, if any. */
export function languageNamed(part: string): string | undefined {
  const code = part.replace('_', '-').replace(/^[^-]*/, (language) => language.toLowerCase());
  return (
    aliases.find(([, names]) => names.test(part.normalize()))?.[0] ?? (isTextFile(`${code}.md`) ? code : undefined)
  );
}

/** The lab that a file seems to translate, and the name that it needs for that; undefined if it has that name already. */
export function misnamedTranslation(name: string): { id: string; meant: string } | undefined {
  const [, id, middle = ''] = /^_?([^.]+)\.(.+)\.md$/.exec(name) ?? [];
  const language = middle.split('.').map(languageNamed).findLast(Boolean);
  if (id === undefined || language === undefined || readLabName(name)?.id === id) return undefined;
  return { id, meant: `${id}.${language}.lab.md` };
}
