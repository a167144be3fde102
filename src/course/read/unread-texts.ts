import { isClutter, nameOnDisk, type Folder } from '../files/folder.ts';
import type { Mistake } from '../mistakes.ts';
import { languageNamed, languageOf } from '../files/names.ts';
import { textFilesIn } from '../text/translations.ts';

const markdown = /\.(?:mdx?|markdown)(?:\.txt)?$/i;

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

/** The warning for a text whose name is a language's code, but more likely another language's country, such as `kr`. */
function mistakenCode(name: string, folder: Folder): Mistake[] {
  const [written, meant] = [languageOf(name), languageNamed(languageOf(name))];
  if (meant === undefined || meant === written) return [];
  const names = new Intl.DisplayNames('en', { type: 'language' });
  const fix = `If it is in ${names.of(meant)}, rename it to ${nameOnDisk(folder, name.replace(written, meant))}`;
  return [{ file: folder.pathOf(name), line: 1, message: `This file is read as ${names.of(written)}. ${fix}.` }];
}

/** Warnings about the files that look like a lesson's text or its translation, but aren't named like one. */
export function unreadTexts(folder: Folder): Mistake[] {
  const texts = textFilesIn(folder);
  const unread = folder
    .entries()
    .flatMap((name) => (languageNamed(name) ? folder.filesIn(name).map((file) => `${name}/${file}`) : name))
    .filter((name) => markdown.test(name) && !texts.includes(name) && !isClutter(name))
    .flatMap((name) => {
      const fix = fixFor(name, texts, folder);
      return fix
        ? { file: folder.pathOf(name), line: 1, message: `This file isn't read. If learners should see it, ${fix}.` }
        : [];
    });
  return [...unread, ...texts.flatMap((name) => mistakenCode(name, folder))];
}
