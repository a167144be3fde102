/* Chinese, Japanese, Thai and their neighbors, which have no spaces between their words. */

/** Their letters, for use in a character class. */
export const unspacedLetters = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}`;
const unspaced = new RegExp(`^[${unspacedLetters}]`, 'u');

export const isUnspaced = (text: string): boolean => unspaced.test(text);

const oneScript = /[ぁ-ゖ]+|[ァ-ー]+|[^ぁ-ー]+/g;
/** Japanese particles and endings, and words that questions consist of. */
const saysNothing =
  /^(?:[ぁ-ゖ]{1,2}|[ァ-ー]|について|方法|如何|怎[么麼样樣]|[为為]?什[么麼]|[的了吗嗎是在和]|วิธี|การ|ของ|อย่างไร)$/;

/** The meaningful words of a phrase, without Japanese endings: `レプリカを増やす方法` has `レプリカ` and `増`. */
export function wordsInPhrase(phrase: string): string[] {
  // Firefox before 125 has no segmenter. A change of script still divides most Japanese.
  const words = Intl.Segmenter
    ? Array.from(new Intl.Segmenter(undefined, { granularity: 'word' }).segment(phrase), ({ segment }) => segment)
    : (phrase.match(oneScript) ?? []);
  return words.filter((word) => !saysNothing.test(word)).map((word) => word.replace(/(?<=\p{sc=Han})[ぁ-ゖ]+$/u, ''));
}

/** The distance in Unicode from a hiragana to its katakana. */
const toKatakana = 0x60;

/**
 * The source of a pattern that finds a word anywhere. Hiragana also finds katakana, because that's how katakana is typed.
 * A long vowel at the end is optional, since both `サーバー` and `サーバ` are common.
 */
export const unspacedPattern = (word: string): string =>
  word
    .replace(/(?<=.{3})ー$/, 'ー?')
    .replace(/[ぁ-ゖ]/g, (kana) => `[${kana}${String.fromCharCode(kana.charCodeAt(0) + toKatakana)}]`);
