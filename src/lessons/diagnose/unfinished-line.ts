import { say, text, type Text } from '../../i18n/text.ts';
import { simpleCommands } from '../../shell/simple-commands.ts';
import { tokenize } from '../../shell/tokens.ts';

/* Explains why a shell shows its second prompt, `>`, instead of running what was typed. */

const tips = {
  quote: text(
    '따옴표({quote})가 닫히지 않아서 셸이 나머지를 기다려요. 닫고 Enter를 누르거나, Ctrl+C를 누르고 다시 입력하세요.',
    'A quote ({quote}) is still open, so the shell is waiting for more. Close it and press Enter, or press Ctrl+C and start over.',
  ),
  semicolon: text(
    '셸이 나머지 입력을 기다리고 있어요. Ctrl+C를 누르고, `{word}` 앞에 `;` 기호를 넣어서 다시 입력하세요.',
    'The shell is waiting for more. Press Ctrl+C, then type the command again with a `;` before `{word}`.',
  ),
  other: text(
    '셸이 나머지 입력을 기다리고 있어요. 이어서 입력할 내용이 없다면 Ctrl+C를 누르세요.',
    'The shell is waiting for more. Press Ctrl+C, unless you meant to continue the command.',
  ),
};

const keyword = /^(?:done|fi|do|then)$/;

/**
 * A tip for a shell that waits for more; undefined if it was told to, by a here-document or a `\` at the end of the line.
 * @param typed the lines that the shell has read so far
 */
export function explainUnfinished(typed: string): Text | undefined {
  const tokens = [...tokenize(typed)];
  const opening = tokens.find(({ kind }) => kind === 'unclosed')?.text ?? '';
  if (opening === '\\' || opening === '<<') return undefined;
  if (/['"`]/.test(opening)) return say(tips.quote, { quote: opening === '`' ? text('백틱', 'backtick') : opening });
  // A keyword is read as an argument unless it begins a command, or follows the end of a loop or a condition.
  const word = simpleCommands(tokens)
    .flatMap(({ words }) => words.filter((_, i) => i > 0 && !/^(?:done|fi|esac)$/.test(words[i - 1]!.text)))
    .find((each) => keyword.test(each.text))?.text;
  return word === undefined ? tips.other : say(tips.semicolon, { word });
}
