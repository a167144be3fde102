import { isClutter, nameOnDisk, type Folder } from '../files/folder.ts';
import type { Mistake } from '../mistakes.ts';
import { isTextFile, languageOf } from '../files/names.ts';
import { textFilesIn } from '../text/translations.ts';

const markdown = /\.(?:mdx?|markdown)(?:\.txt)?$/i;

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

/** What to do so that a Markdown file is read; undefined if it doesn't look like a lesson's text. */
function fixFor(name: string, texts: readonly string[], folder: Folder): string | undefined {
  const base = name.replace(markdown, '');
  // A hyphen only counts after the usual names, or `how-to.md` would be Tongan.
  const parts = base.replace(/^(?:readme|index|lesson|tutorial)[-_]/i, '').split(/[./]/);
  const language = parts.map(languageNamed).findLast(Boolean);
  const isMdx = /\.mdx/i.test(name);
  if (language === undefined)
    return isMdx || /^(?:_?index|lesson|tutorial)$/i.test(base)
      ? 'name it after its language, such as ko.md'
      : undefined;
  const existing = texts.find((text) => languageOf(text) === language);
  return existing
    ? `move its content into ${nameOnDisk(folder, existing)}`
    : `rename it to ${nameOnDisk(folder, `${language}.${isMdx ? 'mdx' : 'md'}`)}, beside ${nameOnDisk(folder, texts[0]!)}`;
}

/** Warnings about the files that look like a lesson's text or its translation, but aren't named like one. */
export function unreadTexts(folder: Folder): Mistake[] {
  const texts = textFilesIn(folder);
  return folder
    .entries()
    .flatMap((name) => (languageNamed(name) ? folder.filesIn(name).map((file) => `${name}/${file}`) : name))
    .filter((name) => markdown.test(name) && !texts.includes(name) && !isClutter(name))
    .flatMap((name) => {
      const fix = fixFor(name, texts, folder);
      return fix
        ? { file: folder.pathOf(name), line: 1, message: `This file isn't read. If learners should see it, ${fix}.` }
        : [];
    });
}
