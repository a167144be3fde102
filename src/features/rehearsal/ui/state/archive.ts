import { strToU8, zipSync, type Zippable } from 'fflate';
import type { OutputFile } from '../../../../convert/index.ts';

/** The folder in the archive, which goes into the project's. */
const folder = 'swarm';
const [unix, regularFile] = [3, 0o100000];

/** A conversion's files as a zip file, with the user's version of the stack file. Only their owner may read the private ones. */
export function archiveOf(files: readonly OutputFile[], stack: string): Uint8Array<ArrayBuffer> {
  const entries = files.map(({ path, content: given, isPrivate }): [string, Zippable[string]] => {
    const content = path === 'stack.yml' ? stack : given;
    const attrs = (regularFile | (isPrivate ? 0o600 : 0o644)) * 0x10000;
    return [`${folder}/${path}`, [typeof content === 'string' ? strToU8(content) : content, { os: unix, attrs }]];
  });
  return zipSync(Object.fromEntries(entries));
}
