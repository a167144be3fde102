/** Letters without a shape, which Unicode does not count as invisible. */
const blanks = /[\u115f\u1160\u2800\u3164\uffa0]/g;

/** The most characters of a person's name. */
export const maxNameLength = 60;

/**
 * A name as it can be shown: on one line, without invisible characters and stacked accents, `longest` characters at most.
 * Empty where nothing is left.
 */
export function cleanName(name: string, longest = maxNameLength): string {
  const visible = name
    .normalize('NFC')
    .replaceAll(/\s+/g, ' ')
    // The joiner holds an emoji together; everywhere else it is invisible.
    .replaceAll(/(?<!\p{Extended_Pictographic}\ufe0f?)\u200d|[^\P{C}\u200d]|\ufe0e/gu, '')
    .replaceAll(blanks, '')
    .replaceAll(/(\p{M}{2})\p{M}+/gu, '$1');
  // Firefox before 125 has no segmenter.
  const characters = Intl.Segmenter
    ? Array.from(new Intl.Segmenter().segment(visible.trim()), ({ segment }) => segment)
    : (visible.trim().match(/.\p{M}*/gu) ?? []);
  return characters.slice(0, longest).join('').trim();
}
