import { shownLine } from '../../../../../lessons/model/actions.ts';
import { hintAsMessage, hintsOf, type Hint } from '../../../../../lessons/model/hints.ts';
import { placeName } from '../../../../../lessons/model/places.ts';
import type { Lesson, Step } from '../../../../../lessons/model/schema.ts';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import { commonWords } from '../../../../../ui/words/sections/common.ts';

/** The most characters that the server accepts in a hint. */
export const maxHintLength = 2000;

/** A message has no way to escape a backtick, so code that contains one can't be sent. */
const asCode = (code: string): string | undefined => (code.includes('`') ? undefined : `\`${code}\``);

function asMessage(hint: Hint, locale: Locale): string {
  if ('text' in hint) return hintAsMessage(hint.text[locale]);
  const lines = [
    ...hint.onMap.map((action) => action[locale]),
    ...hint.files.flatMap(({ host, path, content }) => [
      fill(commonWords[locale].editFile, { path, host }),
      ...(hint.level === 3 ? [asCode(content)] : []),
    ]),
    ...hint.commands.map(({ host, line }) => {
      const code = asCode(shownLine(line));
      return code && `${placeName(host)[locale]}: ${code}`;
    }),
  ];
  return lines.includes(undefined) ? '' : lines.join('\n');
}

/** A step's own hints as messages. Those that don't fit into a message whole are left out. */
export const suggestedHints = (lesson: Lesson, step: Step, locale: Locale): { level: Hint['level']; text: string }[] =>
  hintsOf(lesson, step)
    .map((hint) => ({ level: hint.level, text: asMessage(hint, locale) }))
    .filter(({ text }, i, all) => text !== '' && text.length <= maxHintLength && text !== all[i + 1]?.text);
