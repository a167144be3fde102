import { filePassage, findSecrets } from '../../../../sharing/secrets/index.ts';
import { isSecretName } from '../../../../sharing/secrets/names.ts';
import { textIn } from './folder.ts';
import type { Content } from './types.ts';

/** The encrypted file that stands in for the private ones in a download. */
export const lockedPath = 'passwords.enc';

/** Whether a setting's whole value is a password. */
export const isPassword = (name: string, value: string): boolean =>
  isSecretName(name) && !/^(|true|false|yes|no|0|1|\/run\/secrets\/\S+)$/i.test(value);

/** The passwords inside a text, such as a URL or a command. */
export const passwordsIn = (text: string): string[] =>
  findSecrets([{ place: { source: 'other' }, text }]).flatMap(({ value }) => value || []);

/** Whether a password can be recognized anywhere. `postgres` can't: it's also a user, an image and a host. */
export const isDistinctive = (password: string): boolean => password.length >= 6 && !/^([a-z_-]+|\d+)$/.test(password);

const keyFile =
  /\.(key|p12|pfx|jks|keystore|keytab)$|(^|\/)(id_(rsa|dsa|ecdsa|ed25519)|\.?htpasswd|\.pgpass|\.netrc|\.env(\.\w+)?)$/i;

const placeholder =
  /^(foobar(ed)?|(change|replace)[-_]?(me|it|this)|(my|your|some)?[-_]?(secret|pass(word)?|pwd?|token|key)([-_]here)?|example|x{3,})$/i;
/** What a sentence about a setting goes on with, as in `# requirepass is not compatible with …`. */
const prose = /^(an?|and|are|can|directive|for|if|in|is|may|must|of|option|or|setting|the|to|will)$/i;

/** A default settings file has comments with example passwords. Any other password in a comment may be a real one. */
const withoutExamples = (text: string): string =>
  text.replace(/^[ \t]*(#|;|\/\/|-- ).*/gm, (comment) => {
    const found = passwordsIn(comment);
    return found.length > 0 && found.every((each) => placeholder.test(each) || prose.test(each)) ? '' : comment;
  });

/** @param known passwords from elsewhere in the project */
export function holdsSecret(path: string, content: Content, known: readonly string[]): boolean {
  const text = textIn(content);
  if (keyFile.test(path)) return true;
  if (text === undefined) return isSecretName(path.replace(/.*\//, ''));
  return (
    known.some((password) => text.includes(password)) ||
    findSecrets([filePassage(path, withoutExamples(text))]).length > 0
  );
}
