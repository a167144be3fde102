import { isPlain } from '../../lab/script/guards.ts';
import { movedSentences, upgradeTranslation } from './older-sentences.ts';
import { englishChecks, englishStrings } from '../../site/render/interface-strings.ts';
import { nearest } from '../../text/nearest.ts';
import type { Translation, WordTree } from '../../ui/words/current-translation.ts';
import { placeholderProblem } from './placeholders.ts';
import { pluralProblem, withPluralRules } from './plurals.ts';

/* Merges an author's strings with ours. Their file may be from any release, so a string that doesn't fit is no error. */

type Words = WordTree[string];

interface Options {
  readonly language: string;
  readonly warn: (path: readonly string[], message: string) => void;
}

/** The author's strings, and the English ones for those that are left out, empty or unusable. */
export function translationOf(own: Readonly<Record<string, unknown>>, options: Options): Translation {
  const checks = acceptedChecks();
  const merged = merge([], own, { ...englishStrings, ...checks }, options);
  const { condition, check, ...all } = merged as Record<string, WordTree>;
  const sections = Object.entries(all).filter(
    ([name, section]) => JSON.stringify(section) !== JSON.stringify(englishStrings[name]),
  );
  return {
    sections: Object.fromEntries(sections),
    checks: Object.fromEntries(pairsOf(checks, { condition: condition!, check: check! })),
  };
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

function merge(path: readonly string[], own: unknown, english: Words, options: Options): Words {
  if (own === undefined || own === null || own === '') return english;
  const keepEnglish = (cause: string): Words => {
    options.warn(path, `"${path.join('.')}" stays English. ${cause}`);
    return english;
  };
  if (typeof english === 'string') {
    if (typeof own !== 'string') return keepEnglish(`It must be a single text, in quotes. The English is: ${english}`);
    const current = Object.hasOwn(englishChecks, path[0]!) ? upgradeTranslation(own, english) : own;
    const problem = pluralProblem(current, options.language) ?? placeholderProblem(current, english, options.language);
    return problem === undefined ? withPluralRules(current, options.language) : keepEnglish(problem);
  }
  if (typeof own === 'string' && /^\w+：/.test(own))
    return keepEnglish('Its keys have full-width colons. YAML needs ordinary ones.');
  if (!isPlain(own)) return keepEnglish(`It must be a mapping, with keys such as "${Object.keys(english)[0]}".`);
  const untranslated = Object.keys(english).filter((key) => !Object.hasOwn(own, key));
  for (const key of Object.keys(own).filter((each) => !Object.hasOwn(english, each))) {
    const meant = nearest(key, untranslated);
    const help = meant === undefined ? 'Remove it, or check its indentation.' : `Did you mean "${meant}"?`;
    options.warn([...path, key], `This version of Swarmbox has no string "${[...path, key].join('.')}". ${help}`);
  }
  return Object.fromEntries(
    Object.entries(english).map(([key, each]) => [key, merge([...path, key], own[key], each, options)]),
  );
}

/** Each English string that has a translation, with that translation. */
function pairsOf(english: Words, own: Words): [string, string][] {
  if (typeof english === 'string') return own === english ? [] : [[english, own as string]];
  return Object.entries(english).flatMap(([key, each]) => pairsOf(each, (own as WordTree)[key]!));
}
