/* Words that are public, in any case, and what people make of them when they type. */

const separators = /[\s\0/:,;=@|&<>(){}[\]"'`\\“”‘’–—]+|\?(?=\w)|!(?==)/;
/** The marks of comments, patterns, formats and sentences around a word. */
const edges = /^[#*^$%~+!._-]+|(?<![*$%?._-])[*$%?._-]+$/g;

/** The words of a text: `curl db:80/a.txt` has `curl`, `db`, `80` and `a.txt`. */
export const wordsOf = (text: string): string[] =>
  text
    .replace(/\\[nrt]/g, ' ')
    .split(separators)
    .map((word) => word.replace(edges, ''))
    .filter((word) => /[\p{L}\p{N}]/u.test(word));

/** Longer words are keys and digests, which nobody types. */
const longestTyped = 40;

/** A word without each of its characters in turn. Two words that share one of these are one typo apart. */
const shortened = (word: string): string[] => Array.from(word, (_, i) => word.slice(0, i) + word.slice(i + 1));

/** `passw0rd` and `secret!` are no typos. */
const kindOf = (word: string): string => `${Number(/\d/.test(word))}${Number(/[^\w.-]/.test(word))}`;

export class Vocabulary {
  readonly #words: ReadonlySet<string>;
  #slips: ReadonlySet<string> | undefined;

  constructor(words: Iterable<string>) {
    this.#words = new Set(Array.from(words, (word) => word.toLowerCase()));
  }

  has(word: string): boolean {
    return this.#words.has(word.toLowerCase());
  }

  /** Whether it's one of the words, the beginning of one, or one with a typo. Numbers have to be exact. */
  resembles(typed: string): boolean {
    const word = typed.toLowerCase();
    if (this.#words.has(word)) return true;
    if (word.length > longestTyped || /^\d+$/.test(word)) return false;
    const [slips, kind] = [(this.#slips ??= this.#allSlips()), kindOf(word)];
    return slips.has(`^${word}`) || [word, ...shortened(word)].some((each) => slips.has(kind + each));
  }

  #allSlips(): Set<string> {
    const slips = new Set<string>();
    for (const word of this.#words) {
      if (word.length > longestTyped) continue;
      const kind = kindOf(word);
      for (const each of [word, ...shortened(word)]) slips.add(kind + each);
      for (let length = 1; length < word.length; length++) slips.add(`^${word.slice(0, length)}`);
    }
    return slips;
  }
}
