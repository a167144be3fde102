import { strToU8, zipSync, type Zippable } from 'fflate';
import type { Converted } from '../../model/project/convert-project.ts';
import { withEdits } from '../../model/project/with-edits.ts';

/** The folder in both archives, which goes into the project's. */
const folder = 'swarm';
const [unix, regularFile] = [3, 0o100000];

/**
 * A zip file with either the private files of a conversion or the others, for the user's version of the stack file.
 *
 * Both have .gitignore. The private files may be unzipped alone, or over an earlier download whose stack.yml Git tracks.
 */
export function archiveOf(converted: Converted, stack: string, part: 'public' | 'private'): Uint8Array<ArrayBuffer> {
  const entries = withEdits(converted, stack)
    .files.filter(({ path, isPrivate }) => isPrivate === (part === 'private') || path === '.gitignore')
    .map(({ path, content, isPrivate }): [string, Zippable[string]] => {
      const attrs = (regularFile | (isPrivate ? 0o600 : 0o644)) * 0x10000;
      return [`${folder}/${path}`, [typeof content === 'string' ? strToU8(content) : content, { os: unix, attrs }]];
    });
  return zipSync(Object.fromEntries(entries));
}
