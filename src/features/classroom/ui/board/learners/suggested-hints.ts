import { shownLine } from '../../../../../lessons/model/actions.ts';
import { withFault } from '../../../../../lessons/model/faults.ts';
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

/** A step's own hints as messages. Left out are those that don't fit into a message whole, or depend on the learner's fault. */
export function suggestedHints(lesson: Lesson, step: Step, locale: Locale): { level: Hint['level']; text: string }[] {
  const messagesOf = (each: Step) =>
    hintsOf(lesson, each).map((hint) => ({ level: hint.level, text: asMessage(hint, locale) }));
  const others = (step.faults ?? []).map(({ fault }) => messagesOf(withFault(step, fault)));
  return messagesOf(step)
    .filter(({ text }, i) => others.every((other) => other[i]!.text === text))
    .filter(({ text }, i, all) => text !== '' && text.length <= maxHintLength && text !== all[i + 1]?.text);
}
