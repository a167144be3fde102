import { readCode, type LessonResult } from './hand-in-code.ts';

/* Finds the hand-in codes in a chat that was copied or exported, and who wrote them. */

export interface Message {
  readonly name: string;
  readonly code: string;
  readonly handedIn: LessonResult;
}

/** Three groups of five, as `codeOf` writes them; people and programs also leave the hyphens out or use other ones. */
const codes = /(?<![\dA-Za-z])[\dA-Za-z]{5}[-‐–— ]?[\dA-Za-z]{5}[-‐–— ]?[\dA-Za-z]{5}(?![\dA-Za-z])/g;

/** What looks like a code: groups with hyphens, of about five letters and digits each. */
const codeLike =
  /(?<![\dA-Za-z-])(?=[A-Za-z-]*\d)(?=[\d-]*[A-Za-z])[\dA-Za-z]{4,6}(?:[-‐–—][\dA-Za-z]{4,6}){2}(?![\dA-Za-z-])/g;

/** A time or date, as chats put it before or after a name: `10:31`, `[오후 3:21]`, `2026. 11. 2.`, `10:31:07 AM`. */
const times =
  /[([]?\s*(?:\d{4}[-./년]\s*\d{1,2}[-./월]\s*\d{1,2}[.일]?,?\s*)?(?:오전|오후|[AP]M)?\s*\d{1,2}:\d{2}(?::\d{2})?\s*(?:[AaPp]\.?[Mm]\.?)?\s*[)\]]?/g;

/** What stands between a name and the message: `From Kim to Everyone:`, `[Kim]`, `Kim:`, `Kim >`. */
function nameIn(text: string): string {
  const plain = text
    .replaceAll(times, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^From /, '');
  const zoom = /^(.+?)\s+(?:to|님이)\s+(?:Everyone|모두)/i.exec(plain)?.[1];
  const bracketed = /^\[(.+?)\]/.exec(plain)?.[1];
  return (zoom ?? bracketed ?? /^([^:>\t]+)[:>\t]/.exec(plain)?.[1] ?? plain).replaceAll(/^[\s,:>-]+|[\s,:>-]+$/g, '');
}

/** Codes with a typing mistake, as they stand in the chat. */
export const mistypedIn = (chat: string): string[] =>
  [...chat.matchAll(codeLike)].flatMap(([text]) => (readCode(text) ? [] : [text]));

/** The last code of each writer and lesson. A name may stand on the line of the code, or alone on one before it. */
export function codesIn(chat: string): Message[] {
  const found = new Map<string, Message>();
  let before = '';
  for (const line of chat.split(/\r\n|\r|\n/)) {
    const matches = [...line.matchAll(codes)].flatMap((match) => {
      const handedIn = readCode(match[0]);
      return handedIn ? [{ at: match.index, code: match[0], handedIn }] : [];
    });
    const own = matches[0] ? nameIn(line.slice(0, matches[0].at)) : '';
    const name = own === '' ? nameIn(before) : own;
    for (const { code, handedIn } of matches) {
      const key = `${handedIn.lesson} ${name === '' ? code : name}`;
      found.delete(key);
      found.set(key, { name, code, handedIn });
    }
    if (matches.length === 0 && line.trim() !== '') before = line;
  }
  return [...found.values()];
}
