import { cbc } from '@noble/ciphers/aes.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, randomBytes } from '@noble/hashes/utils.js';
import { gzipSync, strToU8 } from 'fflate';
import { createTar } from 'nanotar';
import type { OutputFile } from '../../../../convert/index.ts';

/*
 * No .gitignore inside a zip file can keep that file out of Git, an image or a chat. So a download's private files are
 * encrypted, in a form that a server opens with OpenSSL and tar. Pages over plain http have no `crypto.subtle`.
 */

const lockedPath = 'passwords.enc';

/** OpenSSL's default. The key is random, so more rounds would add nothing. */
const ROUNDS = 10_000;

/** Stands in for variables.sh, which every command loads first. With a wrong key, gzip finds no archive. */
const unlock = `# The real variables.sh is in ${lockedPath}, with your passwords. To unpack and load it: . ./variables.sh
printf 'Key from the download page: ' >&2
(set -o pipefail; umask 077
  openssl enc -d -aes-256-cbc -pbkdf2 -iter ${ROUNDS} -pass stdin -in ${lockedPath} | tar -xzmof -) ||
  { echo 'Nothing was unpacked. If you have lost the key, download the files again.' >&2; return 1; }
rm ${lockedPath}
. ./variables.sh
`;

/** What `openssl enc -aes-256-cbc -pbkdf2` writes. */
function encrypted(plain: Uint8Array, key: string): Uint8Array {
  const salt = randomBytes(8);
  const derived = pbkdf2(sha256, key, salt, { c: ROUNDS, dkLen: 48 });
  return concatBytes(strToU8('Salted__'), salt, cbc(derived.slice(0, 32), derived.slice(32)).encrypt(plain));
}

/** The files of a conversion, with one encrypted file in place of the private ones. */
export function locked(files: readonly OutputFile[], key: string): OutputFile[] {
  const hidden = files.filter(({ isPrivate }) => isPrivate).map(({ path, content }) => ({ name: path, data: content }));
  const content = encrypted(gzipSync(createTar(hidden, { attrs: { mode: '600' } })), key);
  return [
    ...files.filter(({ isPrivate }) => !isPrivate),
    { path: 'variables.sh', content: unlock, isPrivate: false },
    { path: lockedPath, content, isPrivate: false },
  ];
}
