/** Chinese and Japanese letters, their punctuation, and full-width forms. */
const wide = /[\p{sc=Han}\u3001-\u30ff\uff01-\uff9f]/u;
/** Japanese has no spaces around numbers and Latin words either, whereas Chinese often does. */
const kana = /[ぁ-ー]/;
/** These have room after them, whatever follows. */
const endsClause = /[、。，．：；！？]/;

/**
 * Removes the line breaks of a paragraph's source that would show as spaces in Chinese or Japanese. Korean and Thai do
 * use spaces, so they keep theirs.
 * @param before the text before this one in its paragraph
 * @param after the text after it
 */
export const joinCjkLines = (text: string, before = '', after = ''): string =>
  text.replace(/\n/g, (lineBreak, at: number) => {
    // A character may take two code units.
    const last = [...(text.slice(0, at) || before).slice(-2)].at(-1) ?? '';
    const [next = ''] = text.slice(at + 1) || after;
    return endsClause.test(last) || kana.test(last + next) || (wide.test(last) && wide.test(next)) ? '' : lineBreak;
  });
