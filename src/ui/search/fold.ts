/* Gives queries and texts one spelling, so that case, width and accents make no difference. */

/** Soft hyphens, joiners, marks of direction, and the stroke that stretches Arabic words. */
const invisible = /[\p{Default_Ignorable_Code_Point}\u0640]/gu;

/** Lowercase, with letters of the usual width. */
export const normalized = (text: string): string =>
  text
    .replace(invisible, '')
    .normalize('NFKC')
    .toLowerCase()
    // NFKC splits a vowel of Thai and Lao, after which the browser's dictionary wouldn't know the word.
    .replaceAll('\u0e4d\u0e32', '\u0e33')
    .replaceAll('\u0ecd\u0eb2', '\u0eb3');

/**
 * Marks that people often don't type: accents, the vowels of Hebrew and Arabic, and Hindi's nukta. The other marks of
 * Hindi, Thai and Japanese tell words apart.
 */
const optionalMark = /[\u0300-\u036f\u05b0-\u05bd\u05c1\u05c2\u064b-\u065f\u0670\u093c]/g;

/** Letters that Unicode doesn't split into a plain letter and a mark. */
const plainLetters: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ı: 'i',
  ς: 'σ',
};
const specialLetter = new RegExp(`[${Object.keys(plainLetters).join('')}]`, 'g');

/** A text as the search compares it. Its length may change. */
export const fold = (text: string): string =>
  normalized(text)
    .normalize('NFD')
    .replace(optionalMark, '')
    .normalize('NFC')
    .replace(specialLetter, (letter) => plainLetters[letter]!);
