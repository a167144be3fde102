/* Replaces characters that keyboards and web pages insert in place of those that a shell understands. */

/** Text copied from a page may contain no-break spaces and characters without a width, which are invisible. */
export const withPlainSpaces = (text: string): string =>
  text.replaceAll(/[\u00a0\u2000-\u200a\u202f\u3000]/g, ' ').replaceAll(/[\u200b-\u200d\u2060\ufeff]/g, '');

/** On-screen keyboards insert curly quotes, a dash for two hyphens, and one character for three dots. */
export const withPlainSigns = (text: string): string =>
  withPlainSpaces(text)
    .replaceAll(/[“”„]/g, '"')
    .replaceAll(/[‘’‚]/g, "'")
    .replaceAll(/[–—]-?/g, '--')
    .replaceAll('…', '...');
