/*
 * Converts text that was typed with the keyboard set to Korean to the same keys of a Latin keyboard (two-set layout, KS
 * X 5002).
 */

const initials = ['r', 'R', 's', 'e', 'E', 'f', 'a', 'q', 'Q', 't', 'T', 'd', 'w', 'W', 'c', 'z', 'x', 'v', 'g'];
const vowels = 'k o i O j p u P h hk ho hl y n nj np nl b m ml l'.split(' ');
const finals = ' r R rt s sw sg e f fr fa fq ft fx fv fg a q qt t T d w c z x v g'.split(' ');
/** Single letters, in the order of Unicode from U+3131: consonants, then vowels. */
const letters = [...'r R rt s sw sg e E f fr fa fq ft fx fv fg a q Q qt t T d w W c z x v g'.split(' '), ...vowels];

const [firstLetter, firstSyllable, lastSyllable] = [0x3131, 0xac00, 0xd7a3];

/** The keys that were pressed, as Latin letters; other characters stay. */
export function latinKeys(text: string): string {
  return [...text.normalize('NFC')]
    .map((character) => {
      const code = character.codePointAt(0)!;
      if (code < firstSyllable || code > lastSyllable) return letters[code - firstLetter] ?? character;
      const at = code - firstSyllable;
      const vowelsAndFinals = vowels.length * finals.length;
      const vowel = Math.floor((at % vowelsAndFinals) / finals.length);
      return `${initials[Math.floor(at / vowelsAndFinals)]}${vowels[vowel]}${finals[at % finals.length]}`;
    })
    .join('');
}
