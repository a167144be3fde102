import { excerptOf } from './excerpt.ts';
import { fold } from './fold.ts';
import { gapBetween, nearest, patternOf, wordsOf } from './query.ts';
import { isUnspaced, wordsInPhrase } from './unspaced.ts';

/* Finds pages and steps for a query. There are so few that each query reads all of them. */

/** A page, or a part of one, that the search can lead to. */
export interface SearchEntry {
  /** The address, from the site's root: `en/rolling-updates/#policy`. */
  readonly url: string;
  /** A lesson's number, or a page's title. Empty for a lesson's overview, whose title has its number. */
  readonly of: string;
  /** Empty for a whole page. */
  readonly title: string;
  /** One paragraph, item or command a line. */
  readonly text: string;
  /** Other words for the topic. */
  readonly words?: string;
  /** The entry teaches nothing, such as a page for reference or a lesson's overview. */
  readonly aside?: boolean;
}

export interface SearchResult {
  readonly entry: SearchEntry;
  /** Parts of the entry's text. Every second part, from the second on, matches the query. */
  readonly excerpt: readonly string[];
}

/** The weight of a match in each field. */
const weights = { words: 6, title: 4, text: 1 };
/** The additional weight of two words that are next to each other, as in the query. */
const adjacent = 2;
/** The additional weight of the first entry of the course that has a word: it explains the command. */
const first = 1;
/** The factor for the score of an entry that teaches nothing. */
const aside = 0.6;
/**
 * The share of a query that an entry must contain, and the weight of a word that no entry contains, such as a name in
 * an error.
 */
const [enough, unknown] = [0.5, 1.5];
/** The most entries that are shown, and the lowest score of an entry, as a share of the best one's. */
const [shown, worthShowing] = [8, 0.2];

/** The searched fields of an entry, folded. */
type Fields = Readonly<Record<keyof typeof weights, string>>;

interface Matches {
  readonly pattern: RegExp;
  /** Rare words have a higher weight. */
  readonly weight: number;
  readonly scores: readonly number[];
}

interface QueryWord extends Matches {
  readonly typed: string;
}

/** @param entries those of the lessons in the order of the course */
export function createSearch(entries: readonly SearchEntry[]): (query: string) => SearchResult[] {
  const folded = entries.map(({ title, text, words = '' }) => ({
    title: fold(title),
    text: fold(text),
    words: fold(words),
  }));
  const known = wordsOf(folded.map(({ title, text, words }) => `${title} ${words} ${text}`).join(' '));
  const sought = new Map<string, QueryWord[]>();

  const look = (source: string): Matches => {
    const pattern = new RegExp(source, 'g');
    const scores = folded.map((fields) => scoreOf(fields, pattern));
    const times = scores.filter((score) => score > 0).length;
    return { pattern, weight: times > 0 ? Math.log(1 + entries.length / times) : unknown, scores };
  };
  const isFound = ({ scores }: Matches): boolean => scores.some((score) => score > 0);
  const find = (word: string): QueryWord => {
    let found = look(patternOf(word));
    if (!isFound(found)) found = look(patternOf(word, true));
    // German and other languages join words into compounds.
    if (!isFound(found) && /^[a-z]{6,}$/.test(word)) found = look(word);
    const meant = isFound(found) ? undefined : nearest(word, known);
    if (meant !== undefined) found = look(patternOf(meant));
    return { ...found, typed: word };
  };
  /** A phrase without spaces is only divided if no text has all of it, because dictionaries lack many technical terms. */
  const findParts = (phrase: string): QueryWord[] => {
    const whole = find(phrase);
    return isUnspaced(phrase) && !isFound(whole) ? wordsInPhrase(phrase).map(find) : [whole];
  };

  return (query) => {
    const words = wordsOf(query).flatMap((word) => {
      const found = sought.get(word) ?? findParts(word);
      sought.set(word, found);
      return found;
    });
    const pairs = words.slice(1).map((word, i) => {
      const { pattern, typed } = words[i]!;
      const { scores, weight } = look(pattern.source + gapBetween(typed, word.typed) + word.pattern.source);
      const begins = scores.findIndex((score) => score > 0);
      return { weight, scores: scores.map((score, at) => (at === begins ? score + first : score)) };
    });
    const all = words.reduce((sum, { weight }) => sum + weight, 0);
    const found = entries
      .map((entry, at) => {
        const here = words.filter(({ scores }) => scores[at]! > 0);
        const share = here.reduce((sum, { weight }) => sum + weight, 0) / all;
        const score =
          here.reduce((sum, { weight, scores }) => sum + weight * scores[at]!, 0) +
          pairs.reduce((sum, { weight, scores }) => sum + adjacent * weight * scores[at]!, 0);
        return { entry, here, share, score: score * share * (entry.aside ? aside : 1) };
      })
      .filter(({ share }) => share >= enough)
      .sort((a, b) => b.score - a.score)
      .slice(0, shown);
    return found
      .filter(({ score }) => score >= worthShowing * found[0]!.score)
      .map(({ entry, here }) => ({
        entry,
        excerpt: excerptOf(
          bestLine(entry.text, here),
          here.map(({ pattern }) => pattern),
        ),
      }));
  };
}

function scoreOf({ title, text, words }: Fields, pattern: RegExp): number {
  const times = text.match(pattern)?.length ?? 0;
  return (
    weights.words * Number(words.search(pattern) >= 0) +
    weights.title * Number(title.search(pattern) >= 0) +
    (weights.text * 2 * times) / (times + 1)
  );
}

/** The line of a text that matches the query best. */
function bestLine(text: string, sought: readonly QueryWord[]): string {
  const worths = fold(text)
    .split('\n')
    .map((line) => sought.reduce((sum, { pattern, weight }) => sum + (line.search(pattern) >= 0 ? weight : 0), 0));
  return text.split('\n')[worths.indexOf(Math.max(...worths))]!;
}
