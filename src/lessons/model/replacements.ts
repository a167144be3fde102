import type { DocumentNode, ExplainNode, ListingNode } from './document.ts';
import { particle } from '../../i18n/particles.ts';

/* Replaces names and numbers in a step and its text, which makes a variant of it for review. */

/** What takes the place of each word, phrase or number. */
export type Replacements = Readonly<Record<string, string>>;

/** Korean particles: the form after a consonant, and the form after a vowel. */
const particles = [
  ['이에요', '예요'],
  ['으로', '로'],
  ['이라', '라'],
  ['을', '를'],
  ['은', '는'],
  ['과', '와'],
  ['이', '가'],
] as const;
/** 이 also begins endings that have only one form, such as 이고. */
const anyParticle = `(?:${particles.slice(0, -1).flat().join('|')}|[이가](?![가-힣]))`;

const nanosecondsPerSecond = 1e9;

/** Matches a whole word. A number may have a unit after it, but isn't found within a version or an address. */
function patternOf(word: string): string {
  const literal = word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return /^[\d.]+$/.test(word)
    ? `(?<![A-Za-z\\d]|\\d\\.)${literal}(?!\\.?\\d)`
    : `(?<![A-Za-z\\d])${literal}(?![A-Za-z\\d])`;
}

/** Makes the particle at the start of a text agree with the word before it. */
function agreeWith(word: string, text: string): string {
  return text.replace(new RegExp(`^${anyParticle}`), (found) => {
    const [afterConsonant, afterVowel] = particles.find((forms) => forms.some((form) => form === found))!;
    return particle(word, afterConsonant, afterVowel);
  });
}

/** Replaces all words at once, so two can swap places. Where several match, the longest does. */
export function replaceInText(text: string, words: Replacements): string {
  const patterns = Object.keys(words)
    .sort((a, b) => b.length - a.length)
    .map(patternOf);
  const found = new RegExp(`(${patterns.join('|')})(\`?)(${anyParticle}?)`, 'g');
  return text.replace(
    found,
    (_, word: string, backtick: string, after: string) => words[word]! + backtick + agreeWith(words[word]!, after),
  );
}

/** Checks have durations in nanoseconds, while the text has seconds. */
function replaceNumber(value: number, words: Replacements): number {
  const unit = [1, nanosecondsPerSecond].find((each) => Object.hasOwn(words, value / each));
  return unit === undefined ? value : Number(words[value / unit]) * unit;
}

/** Replaces words in all values of JSON data, except the `type` of an object. */
export function replaceInData<T>(data: T, words: Replacements): T {
  return JSON.parse(JSON.stringify(data), (key, value: unknown) => {
    if (typeof value === 'number') return replaceNumber(value, words);
    return typeof value === 'string' && key !== 'type' ? replaceInText(value, words) : value;
  }) as T;
}

/** Replaces words in what a lesson's text shows, and leaves its links, pictures and IDs alone. */
export function replaceInNodes(nodes: readonly DocumentNode[], words: Replacements): DocumentNode[] {
  return nodes.map((node, i) => {
    if (typeof node === 'string') {
      const [before, text] = [lastText(nodes[i - 1]), replaceInText(node, words)];
      const replaced = replaceInText(before, words);
      return replaced === before ? text : agreeWith(replaced, text);
    }
    if (node.type === 'explain') return replaceInExplain(node, words);
    if (node.type === 'listing') return replaceInListing(node, words);
    if ('children' in node) return { ...node, children: replaceInNodes(node.children, words) };
    return node.type === 'command' ? replaceInData(node, words) : node;
  });
}

const replaceInExplain = (node: ExplainNode, words: Replacements): ExplainNode => ({
  ...node,
  question: replaceInText(node.question, words),
  options: node.options.map(({ id, ...texts }) => ({ id, ...replaceInData(texts, words) })),
  children: replaceInNodes(node.children, words),
});

/** A phrase may span several tokens, so a listing that changes loses its colors. */
function replaceInListing({ tokens, newLines, ...node }: ListingNode, words: Replacements): ListingNode {
  const replaced = replaceInData(node, words);
  return { ...replaced, ...(newLines && { newLines }), ...(tokens && replaced.text === node.text && { tokens }) };
}

const lastText = (node: DocumentNode = ''): string =>
  typeof node === 'string' ? node : 'children' in node ? lastText(node.children.at(-1)) : '';
