import { createHash } from 'node:crypto';
import type { Folder } from '../../course/files/folder.ts';
import { SourceFile } from '../../course/files/source-file.ts';
import { YamlFile } from '../../course/files/yaml-file.ts';
import { Mistakes, type Mistake } from '../../course/mistakes.ts';
import { isPlain } from '../../lab/script/guards.ts';
import { localeOf } from '../../i18n/text.ts';
import type { OwnInterface } from '../../ui/render/edition.ts';
import type { Translation } from '../../ui/words/current-translation.ts';
import { translationOf } from './merge.ts';

/** The English strings take about 160 KB, and a letter of Thai or Hindi takes three bytes. */
const maxBytes = 1024 * 1024;

export const interfaceFile = (language: string): string => `interface.${language}.yaml`;

/** Explains why a course's pages in a language can't be translated; undefined if they can. */
export function languageProblem(language: string, languages: readonly string[]): string | undefined {
  if (localeOf(language) === 'ko') return 'The interface is already in Korean on Korean pages.';
  if (languages.includes(language)) return undefined;
  return `No lesson has a ${language}.mdx or ${language}.md. The course's languages are: ${languages.join(', ')}.`;
}

/** Reads the `interface.LANGUAGE.yaml` files in a course's folder, with a warning for each string that can't be used. */
export function readInterfaces(
  folder: Folder,
  languages: readonly string[],
  mistakes: Mistakes,
): { interfaces: Map<string, OwnInterface>; warnings: Mistake[] } {
  const warnings = new Mistakes();
  const interfaces = new Map<string, OwnInterface>();
  for (const name of folder.entries()) {
    const [, language] = /^interface\.([\w-]+)\.ya?ml(?:\.txt)?$/i.exec(name) ?? [];
    if (language === undefined) continue;
    const meant = interfaceFile(language);
    const problem = name === meant ? languageProblem(language, languages) : `Rename this file to ${meant}.`;
    if (problem !== undefined) mistakes.add({ file: folder.pathOf(name), line: 1, message: problem });
    else interfaces.set(language, withScript(readTranslation(folder, language, mistakes, warnings), language));
  }
  return { interfaces, warnings: warnings.all };
}

/** Opens a translation, and reports it unless it's a YAML mapping or empty. */
export function openTranslation(folder: Folder, language: string, mistakes: Mistakes) {
  const source = new SourceFile(folder, interfaceFile(language), mistakes, { maxBytes });
  const yaml = new YamlFile(source);
  const own = yaml.value ?? {};
  if (!isPlain(own)) yaml.report([], 'This file must be a mapping, with a "key: text" on each line.');
  return { source, yaml, strings: isPlain(own) ? own : {} };
}

function readTranslation(folder: Folder, language: string, mistakes: Mistakes, warnings: Mistakes): Translation {
  const { source, yaml, strings } = openTranslation(folder, language, mistakes);
  return translationOf(strings, {
    language,
    warn: (path, message) => warnings.add({ file: folder.pathOf(source.name), line: yaml.lineOf(path), message }),
  });
}

function withScript(translation: Translation, language: string): OwnInterface {
  // Pages carry the section `common` themselves.
  const { common: _common, ...sections } = translation.sections;
  const content = `globalThis.swarmboxTranslation=${JSON.stringify({ ...translation, sections })};`;
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  return { translation, script: { file: `${language}/interface.${hash}.js`, content } };
}
