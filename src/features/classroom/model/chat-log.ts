import { readCode, type LessonResult } from './hand-in-code.ts';

/* Finds the hand-in codes in a chat that was copied or exported, and who wrote them. */

export interface Message {
  readonly name: string;
  /** The name is only the line before the code, so two people may have it. */
  readonly isGuess: boolean;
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
  const zoom = /^(.+?)\s+(?:to|님이)\s+(?:Everyone|모두|[^:]*\((?:Direct|Private|비공개))/i.exec(plain)?.[1];
  const bracketed = /^\[(.+?)\]/.exec(plain)?.[1];
  return (zoom ?? bracketed ?? /^([^:>\t]+)[:>\t]/.exec(plain)?.[1] ?? plain).replaceAll(/^[\s,:>-]+|[\s,:>-]+$/g, '');
}

/** Codes with a typing mistake, as they stand in the chat. */
export const mistypedIn = (chat: string): string[] =>
  [...chat.matchAll(codeLike)].flatMap(([text]) => (readCode(text) ? [] : [text]));

const timeOnly = new RegExp(`^${times.source}$`);
const leadingTime = new RegExp(`^(?:\\[[^\\]]+\\]\\s*)?${times.source}`);
const trailingTime = new RegExp(`${times.source}$`);
/** What Discord puts between a name and the time. */
const discordDay = /\s+—\s*(?:Today at|Yesterday at|오늘|어제|[\d/., ]*)$/;
const halfOfDay = /오전|오후|[ap]\.?m/i;
/** What people call their code, which is never their name. */
const label = /\b(?:code|answer|result|lesson|done|finished|here)\b|코드|정답|결과|완료|제출/i;

/** Who wrote a message, if this text begins with the chat program's own heading. */
function writerInHeading(text: string): string {
  if (leadingTime.test(text) || /^From .+ to .+:/.test(text)) return nameIn(text);
  const name = trailingTime.test(text) ? text.replace(trailingTime, '').replace(discordDay, '').trim() : '';
  // A sentence such as "done at 10:31" isn't a heading.
  return /:|\s(?:at|by|since|until)$/.test(name) || label.test(name) ? '' : name;
}

/**
 * The last code of each writer and lesson. A heading names the writer of everything up to the next one. In a list without
 * headings, a name may stand before the code, or alone on the line above it.
 */
export function codesIn(chat: string): Message[] {
  const lines = chat
    .split(/\r\n|\r|\n/)
    .map((line) => line.trim())
    .filter(Boolean);
  // Slack puts a bare time above a writer's further messages, and adds AM or PM only below their name.
  const marksHeadings = lines.some((line) => line.length < 200 && halfOfDay.test(line.match(times)?.join() ?? ''));
  const found = new Map<string, Message>();
  let [writer, before] = ['', ''];
  for (const line of lines) {
    const matches = [...line.matchAll(codes)].flatMap((match) => {
      const handedIn = readCode(match[0]);
      return handedIn ? [{ at: match.index, code: match[0], handedIn }] : [];
    });
    const text = line.slice(0, Math.min(matches[0]?.at ?? Infinity, 200)).trim();
    const isTime = matches.length === 0 && timeOnly.test(text);
    if (!isTime) writer = writerInHeading(text) || writer;
    else if (before !== '' && (halfOfDay.test(line) || !marksHeadings)) writer = before;
    const own = nameIn(text);
    const known = writer || (label.test(own) ? '' : own);
    const name = known || nameIn(before);
    for (const { code, handedIn } of matches) {
      const key = `${handedIn.lesson} ${known || `${name} ${code}`}`;
      found.delete(key);
      found.set(key, { name, isGuess: known === '', code, handedIn });
    }
    before = matches.length > 0 || isTime ? '' : text;
  }
  return [...found.values()];
}
