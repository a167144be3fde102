const unescaped = (text: string): string =>
  text.replace(/\\([^])/g, (_, c: string) => (c === 'n' ? '\n' : c === 't' ? '\t' : c));

/**
 * The words of a `command` or `entrypoint` that is one string. No shell runs it: `$(…)` stays in one word, and
 * everything from the first unquoted `;`, `&`, `|`, `<` or `>` is dropped. Throws Error.
 */
export function commandWords(line: string): string[] {
  const token = /(\s+)|(\\[^])|'([^']*)'|"((?:\\[^]|[^"\\])*)"|([;&|<>])|(`[^`]*`|\$\([^)]*\)|[^\\'"`()])/y;
  const words: string[] = [];
  let word: string | undefined;
  while (token.lastIndex < line.length) {
    const match = token.exec(line);
    if (!match) throw new Error('invalid command line string');
    const [, blank, escaped, single, double, operator, other] = match;
    // In `2>log`, the number belongs to the operator.
    if (operator === '>' && /^\d/.test(word ?? '')) return words;
    if (operator !== undefined) break;
    if (blank === undefined) word = (word ?? '') + (single ?? other ?? unescaped(escaped ?? double ?? ''));
    else if (word !== undefined) {
      words.push(word);
      word = undefined;
    }
  }
  return word === undefined ? words : [...words, word];
}
