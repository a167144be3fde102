import { createHash } from 'node:crypto';
import type { Folder } from '../../course/files/folder.ts';
import { openYaml } from '../../course/lab/lab-file.ts';
import type { Mistakes } from '../../course/mistakes.ts';
import type { YamlFile } from '../../course/files/yaml-file.ts';
import { isPlain } from '../../lab/script/guards.ts';
import { localeOf } from '../../i18n/text.ts';
import { movedSentences, upgradeTranslation } from '../../lessons/checks/older-sentences.ts';
import { nearest } from '../../text/nearest.ts';
import type { OwnInterface } from '../../ui/render/edition.ts';
import type { Translation, WordTree } from '../../ui/words/current-translation.ts';
import { placeholderProblem } from './placeholders.ts';
import { englishChecks, englishStrings } from '../../site/render/interface-strings.ts';

export const interfaceFile = (language: string): string => `interface.${language}.yaml`;

/** Explains why a course's pages in a language can't be translated; undefined if they can. */
export function languageProblem(language: string, languages: readonly string[]): string | undefined {
  if (localeOf(language) === 'ko') return 'The interface is already in Korean on Korean pages.';
  if (languages.includes(language)) return undefined;
  return `No lesson has a ${language}.mdx or ${language}.md. The course's languages are: ${languages.join(', ')}.`;
}

/** Reads the `interface.LANGUAGE.yaml` files in a course's folder. */
export function readInterfaces(
  folder: Folder,
  languages: readonly string[],
  mistakes: Mistakes,
): Map<string, OwnInterface> {
  const interfaces = new Map<string, OwnInterface>();
  for (const name of folder.entries()) {
    const [, language] = /^interface\.([\w-]+)\.ya?ml(?:\.txt)?$/i.exec(name) ?? [];
    if (language === undefined) continue;
    const meant = interfaceFile(language);
    const problem = name === meant ? languageProblem(language, languages) : `Rename this file to ${meant}.`;
    if (problem !== undefined) mistakes.add({ file: folder.pathOf(name), line: 1, message: problem });
    else interfaces.set(language, withScript(readTranslation(openYaml(folder, name, mistakes)), language));
  }
  return interfaces;
}

/** The checks' strings, also under the keys that they had in version 0.1.0. */
function acceptedChecks(): WordTree {
  const tree = structuredClone(englishChecks) as Record<string, unknown>;
  for (const { path, sentence } of movedSentences()) {
    const table = path.slice(0, -1).reduce((parent, key) => (parent[key] ??= {}) as typeof tree, tree);
    table[path.at(-1)!] = sentence.en;
  }
  return tree as WordTree;
}

function readTranslation(yaml: YamlFile): Translation {
  const checks = acceptedChecks();
  const { condition, check, ...all } = merge(yaml, [], yaml.value, { ...englishStrings, ...checks }) as Record<
    string,
    WordTree
  >;
  const sections = Object.entries(all).filter(
    ([name, section]) => JSON.stringify(section) !== JSON.stringify(englishStrings[name]),
  );
  return {
    sections: Object.fromEntries(sections),
    checks: Object.fromEntries(pairsOf(checks, { condition: condition!, check: check! })),
  };
}

/** Strings that the interface once had. Authors' files may still translate them. */
const retired: ReadonlySet<string> = new Set([
  'mapLayer',
  'common.forward.command',
  ...'layers noSwarmDo tools toolsOf newVersion oldVersion pastTask replicated global job overlay'
    .split(' ')
    .map((key) => `common.${key}`),
]);

/** The author's strings, and the English ones for those that are left out, empty or wrong. */
function merge(yaml: YamlFile, path: readonly string[], own: unknown, english: WordTree[string]): WordTree[string] {
  if (own === undefined || own === null || own === '') return english;
  const name = path.length > 0 ? `"${path.at(-1)}"` : 'This file';
  if (typeof english === 'string') {
    if (typeof own !== 'string') return yaml.report(path, `${name} must be text. Put it in quotes.`) ?? english;
    const current = Object.hasOwn(englishChecks, path[0]!) ? upgradeTranslation(own, english) : own;
    const problem = placeholderProblem(current, english);
    return problem === undefined ? current : (yaml.report(path, problem) ?? english);
  }
  if (!isPlain(own)) return yaml.report(path, `${name} must be a mapping, with a "key: text" on each line.`) ?? english;
  for (const key of Object.keys(own).filter((each) => !Object.hasOwn(english, each))) {
    if (retired.has([...path, key].join('.'))) continue;
    const meant = nearest(key, Object.keys(english));
    const help = meant === undefined ? 'Check its indentation, or remove it.' : `Did you mean "${meant}"?`;
    yaml.report([...path, key], `The interface has no string "${[...path, key].join('.')}". ${help}`);
  }
  return Object.fromEntries(
    Object.entries(english).map(([key, each]) => [key, merge(yaml, [...path, key], own[key], each)]),
  );
}

/** Each English string that has a translation, with that translation. */
function pairsOf(english: WordTree[string], own: WordTree[string]): [string, string][] {
  if (typeof english === 'string') return own === english ? [] : [[english, own as string]];
  return Object.entries(english).flatMap(([key, each]) => pairsOf(each, (own as WordTree)[key]!));
}

function withScript(translation: Translation, language: string): OwnInterface {
  // Pages carry the section `common` themselves.
  const { common: _common, ...sections } = translation.sections;
  const content = `globalThis.swarmboxTranslation=${JSON.stringify({ ...translation, sections })};`;
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  return { translation, script: { file: `${language}/interface.${hash}.js`, content } };
}
