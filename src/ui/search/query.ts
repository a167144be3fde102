import { editDistance } from '../../text/nearest.ts';
import { fold, normalized } from './fold.ts';
import { isUnspaced, unspacedLetters, unspacedPattern } from './unspaced.ts';

/* Turns a search query into patterns that find its words in a text. */

/** Single letters of Hangul, and Bopomofo with its tones: while a syllable is being typed, it begins as these. */
const loneLetters = /[ㄱ-ㆎㄅ-ㄯˊˇˋ˙]/g;
/** A letter, mark or digit of an alphabet. Korean and Japanese may follow such a word without a space. */
const letter = String.raw`[^\p{P}\p{S}\p{Z}\p{C}가-힣${unspacedLetters}]`;
const name = `(?:${letter}|_)+`;
/** A flag, a word or number as Docker writes them, Korean, or a phrase without spaces. */
const word = new RegExp(String.raw`--?[a-z][\w-]*|${name}(?:[.:/-]${name})*|[가-힣]+|[${unspacedLetters}]+`, 'gu');
/**
 * Endings of a Korean noun: any form of 하다 and 되다, or particles. They are removed, since the searched text contains the
 * noun in any case.
 */
const afterNoun =
  /^([가-힣]{2,}?)(?:[하해했할한함되돼됐된될됨][가-힣]*|(?:에서|에게|으로|부터|까지|처럼|마다|보다|이랑|은|는|이|가|을|를|에|의|로|와|과|도|만|랑|기)+)$/;
/** Particles after a Latin word, and words that questions consist of. */
const sayNothing =
  /^(?:에서|으로|은|는|이|가|을|를|에|의|로|와|과|도|만|하는|하기|하면|하려면|법|방법|어떻게|왜|때|수|것|の|を|は|が|に|で|と|とは|的|a|an|the|how|do|does|i|my|to|can|what|why)$/;

/** The text that Docker prints before the reason of an error. */
const beforeReason = /error response from daemon:|rpc error: code = \w+ desc =/g;

/** The meaningful words of a query, folded and without Korean particles: `nginx를 업데이트하는 법` has `nginx` and `업데이트`. */
export function wordsOf(query: string): string[] {
  const words = normalized(query.replace(loneLetters, '')).replace(beforeReason, '').match(word) ?? [];
  const meant = [...new Set(words)]
    .filter((each) => !sayNothing.test(each))
    .map((each) => fold(afterNoun.exec(each)?.[1] ?? each));
  return [...new Set(meant)].filter((each) => each !== '');
}

const isKorean = (each: string): boolean => /^[가-힣]/.test(each);

/**
 * Folded letters and digits, from Latin to the scripts of India, without their full stops. Each keystroke compiles patterns
 * with these, which takes several times as long with Unicode properties.
 */
const alphabets = String.raw`a-z0-9\u00df-\u0588\u05d0-\u05ea\u0620-\u06d3\u0900-\u0963\u0966-\u0dff`;

/** Letters from which on a word also matches as a beginning: too many words begin like a shorter one. */
const longEnough = 4;

/**
 * The source of a pattern that finds a word in folded text, and with `beginning`, or if it is long, also longer words that begin with
 * it. Spaces within Korean are ignored: `롤링업데이트` finds `롤링 업데이트`.
 */
export function patternOf(each: string, beginning = false): string {
  if (isKorean(each)) return `(?<![가-힣])${[...each].join(' ?')}`;
  if (isUnspaced(each)) return unspacedPattern(each);
  const literal = each.replaceAll('.', '\\.');
  // These join articles and prepositions to the front of a word.
  if (/^[\p{sc=Arabic}\p{sc=Hebrew}]/u.test(each)) return literal.replace(/^ال(?=\p{L}{3})/u, '(?:$&)?');
  const end = beginning || each.length >= longEnough ? '' : `(?![${alphabets}])`;
  return `(?<![${alphabets}]${each.startsWith('-') ? '|-' : ''})${literal}${end}`;
}

/** The source of a pattern for what stands between two neighbors: punctuation and spaces, or perhaps a particle. */
export const gapBetween = (one: string, next: string): string =>
  isUnspaced(one) || isUnspaced(next) ? '.{0,2}' : `[^${alphabets}가-힣]{1,4}`;

/** A word for comparison with others: Hangul syllables are split into letters, since a typo changes a single letter. */
const letters = (each: string): string => each.normalize('NFD');

/** The known word that the learner probably meant; undefined where none is similar. */
export function nearest(typed: string, known: Iterable<string>): string | undefined {
  // An image or a path in a pasted error is the learner's own, however much it resembles one of ours.
  if (/[:/]/.test(typed)) return undefined;
  // The known words of these languages are whole phrases.
  if (isUnspaced(typed)) return undefined;
  const { length } = letters(typed);
  let least = length < 5 ? 0 : length < 8 ? 1 : 2;
  let found: string | undefined;
  for (const each of known) {
    // People rarely mistype the first letter.
    if (letters(each)[0] !== letters(typed)[0]) continue;
    const far = editDistance(letters(typed), letters(each), { prefix: true });
    if (far > least || (far === least && found !== undefined && found.length <= each.length)) continue;
    [least, found] = [far, each];
  }
  return found;
}
