import { endings, letters, words, type Ending } from './pronunciation.ts';

export type { Ending };

const HANGUL_FIRST = 0xac00;
const HANGUL_LAST = 0xd7a3;
const FINALS = 28;
const RIEUL = 8;

/** Last sounds of 0–9: 영/십, 일, 이, 삼, 사, 오, 육, 칠, 팔, 구. A number that ends in 0 is read as ending in 십, 백, 천 or 만. */
const digits: readonly Ending[] = [
  'consonant',
  'rieul',
  'vowel',
  'consonant',
  'vowel',
  'vowel',
  'consonant',
  'rieul',
  'rieul',
  'vowel',
];

/**
 * The last sound of a name, number, command or Korean word, as read aloud in Korean. Punctuation after the last letter or
 * digit is ignored. For Latin words that are not in `pronunciation.ts` the spelling decides.
 */
export function ending(word: string): Ending {
  const last = /([a-z]+|\d|[가-힣])[^a-z\d가-힣]*$/i.exec(word)?.[1];
  if (!last) return 'vowel';
  const code = last.charCodeAt(0);
  if (code >= HANGUL_FIRST && code <= HANGUL_LAST) {
    const final = (code - HANGUL_FIRST) % FINALS;
    return final === 0 ? 'vowel' : final === RIEUL ? 'rieul' : 'consonant';
  }
  return digits[Number(last)] ?? latin(last.toLowerCase());
}

function latin(word: string): Ending {
  const known = words[word];
  if (known) return known;
  if (!/[aeiouy]/.test(word)) return letters[word.slice(-1)] ?? 'vowel';
  return endings.find(([spelling]) => spelling.test(word))?.[1] ?? 'vowel';
}

/**
 * Chooses the Korean particle for a word, from a pair such as 이/가, 을/를, 은/는, 과/와, 으로/로, 이에요/예요 (the form after a
 * consonant comes first). After ㄹ, 로 is used instead of 으로.
 */
export function particle(word: string, afterConsonant: string, afterVowel: string): string {
  const sound = ending(word);
  if (sound === 'vowel') return afterVowel;
  return sound === 'rieul' && afterConsonant.startsWith('으로') ? afterVowel : afterConsonant;
}
