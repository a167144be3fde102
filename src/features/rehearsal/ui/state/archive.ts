import { strToU8, zipSync, type Zippable } from 'fflate';
import type { Conversion } from '../../model/convert/index.ts';
import { guideText } from '../../model/convert/output/advice.ts';
import { locked } from './locked-files.ts';

/** The folder in the archive, which goes into the project's. */
const folder = 'swarm';
const [unix, regularFile] = [3, 0o100000];

/**
 * A conversion's files as a zip file, with the user's version of the stack file and a DEPLOY.md to match.
 *
 * @param key locks the private files, if the conversion `hasPasswords`
 */
export function archiveOf(
  { files, guide, hasPasswords }: Conversion,
  stack: string,
  key: string,
): Uint8Array<ArrayBuffer> {
  const edited = new Map([
    ['stack.yml', stack],
    ['DEPLOY.md', guideText(guide, stack)],
  ]);
  const entries = (hasPasswords ? locked(files, key) : files).map((file): [string, Zippable[string]] => {
    const content = edited.get(file.path) ?? file.content;
    const attrs = (regularFile | (file.isPrivate ? 0o600 : 0o644)) * 0x10000;
    return [`${folder}/${file.path}`, [typeof content === 'string' ? strToU8(content) : content, { os: unix, attrs }]];
  });
  return zipSync(Object.fromEntries(entries));
}
