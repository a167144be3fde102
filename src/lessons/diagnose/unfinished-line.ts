import { say, text, type Text } from '../../i18n/text.ts';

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

/** An escaped character, a quoted text (which may not be closed), a comment, or the start of a here-document. */
const tokens =
  /\\[^]?|(?<quoted>'[^']*|"(?:\\[^]?|[^"\\])*|`[^`]*)(?<closed>['"`])?|(?<=^|\s)#.*|(?<!<)<<-?[ \t]*['"\\]?(?<delimiter>[\w.-]+)['"]?/g;

/** A word that ends or divides a loop or a condition, but is read as an argument because no `;` precedes it. */
const swallowedKeyword = /(?<![;&\s]|\b(?:done|fi|esac))[ \t]+(done|fi|do|then)(?![^\s;|&>)])/;

/**
 * A tip for a shell that waits for more; undefined if it was told to, by a here-document or a `\` at the end of the line.
 * @param typed the lines that the shell has read so far
 */
export function explainUnfinished(typed: string): Text | undefined {
  let bare = '';
  let end = 0;
  for (const { 0: token, index, groups } of typed.matchAll(tokens)) {
    const { quoted, closed, delimiter } = groups!;
    if (token === '\\') return undefined;
    if (quoted && !closed) return say(tips.quote, { quote: quoted[0] === '`' ? text('백틱', 'backtick') : quoted[0]! });
    if (delimiter) {
      const hasEnded = typed.split('\n').some((line) => line.trim() === delimiter);
      return hasEnded ? tips.other : undefined;
    }
    bare += `${typed.slice(end, index)}_`;
    end = index + token.length;
  }
  const word = swallowedKeyword.exec(bare + typed.slice(end))?.[1];
  return word === undefined ? tips.other : say(tips.semicolon, { word });
}
