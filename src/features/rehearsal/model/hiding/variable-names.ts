import { isPasswordName } from '../../../../sharing/private/harmless.ts';
import type { Reference } from '../references.ts';

/*
 * Docker reads `x$Tr0ub4dor` as `x` and a variable, whose name is the rest of the password. So a report names a variable in a
 * hidden value only if it's written the way people write variables. In doubt, the name is hidden.
 */

/** `DB_HOST`, `S3_BUCKET` or `db_host`. Random text rarely has so few digits, and letters of one case. */
const upperCase = /^([A-Z]+\d{0,2}|[A-Z]+\d{0,2}[A-Z]*(_+([A-Z]+\d{0,2}[A-Z]?|\d{1,2}))+)$/;
const lowerCase = /^[a-z]+\d{0,2}(_([a-z]+\d{0,2}|\d{1,2}))*$/;

/** Words that are common in the names of variables. */
const commonWord =
  /PASS(WORD|WD|PHRASE)?$|^(PWD?|SECRET|TOKEN|(API)?KEY|HASH(ED)?|SALT|AUTH|CREDENTIALS|USER(S|NAME)?|NAME|ID|DB|HOST|PORT|UR[LI]|DOMAIN|TAG|VERSION|ENV|FILE|PATH|DIR)$/;

const wordsOf = (name: string): string[] => name.toUpperCase().split(/[^A-Z\d]+/);

/** Whether the text leads up to a password: `DB_PASSWORD=`, `--requirepass `, `-p` or `postgres://user:`. */
function expectsPassword(lead: string): boolean {
  const [word = '', previous = ''] = lead.split(/\s+/).reverse();
  const settings = [...word.split('=').slice(0, -1), previous.includes('$') ? '' : previous.replace(/[:=]$/, '')];
  return settings.some((each) => isPasswordName(each)) || /(^|=)-p|:\/\/[^/@:]*:[^@]*$/.test(word);
}

/** Whether a reference is a part of its value by itself, rather than the middle of a word. Passwords have punctuation too. */
const standsAlone = ({ before, after }: Reference, isPassword: boolean): boolean =>
  isPassword
    ? /(^|[\s"'=:])$/.test(before) && /^($|[\s"'@:,;&])/.test(after)
    : /(^|[\s"'`=:@,;([/._-])$/.test(before) && /^($|[\s"'`:@,;&)\]/.?-])/.test(after);

/** Whether the word around a reference has another `$` that starts no ordinary variable, as every password hash does. */
const hasLiteralDollar = ({ before, after }: Reference): boolean =>
  [before.split(/\s/).at(-1), after.split(/\s/)[0]].some((part = '') => /\$(?!\{|[A-Z][A-Z_]*\d?\b)/.test(part));

/**
 * Whether a reference in a hidden value is meant as a variable, rather than as text with a `$` in it.
 *
 * @param setting the key whose value it is in, or the preceding argument in a list
 */
export function seemsVariable(reference: Reference, setting: string): boolean {
  const { name, isBraced, before } = reference;
  if (name === '') return false;
  const lead = `${setting}${setting.startsWith('-') ? ' ' : '='}${before}`;
  const isPassword = expectsPassword(lead);
  const [isUpper, isLower] = [upperCase.test(name), lowerCase.test(name)];
  const isAlone = standsAlone(reference, isPassword);
  if (isBraced) return isUpper || isLower || isAlone;
  const ownWords = wordsOf(`${setting} ${/^\w+(?==)/.exec(before)?.[0] ?? ''}`);
  const isFamiliar = wordsOf(name).some((word) => commonWord.test(word) || ownWords.includes(word));
  // Any setting may take a password, so an unfamiliar name must be a URL's host, or a whole value of several words.
  const isWholeValue = name.includes('_') && /^(\w+=)?$/.test(before) && reference.after === '';
  const isHost = /:\/\/(\S*@)?$/.test(before);
  if (!isFamiliar && (isPassword || !isAlone || !(isHost || isWholeValue))) return false;
  if (name.includes('_')) return isUpper || (isLower && isAlone);
  if (hasLiteralDollar(reference)) return false;
  return isUpper ? isAlone || !isPassword : isLower && isAlone && !isPassword;
}
