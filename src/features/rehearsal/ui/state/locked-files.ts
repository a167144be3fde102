import { cbc } from '@noble/ciphers/aes.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, randomBytes } from '@noble/hashes/utils.js';
import { gzipSync, strToU8 } from 'fflate';
import { createTar } from 'nanotar';
import type { OutputFile } from '../../model/convert/index.ts';
import { shellWord } from '../../../../shell/shell-word.ts';

/*
 * No .gitignore inside a zip file can keep that file out of Git, an image or a chat. So a download's private files are
 * encrypted, in a form that a server opens with OpenSSL and tar. Pages over plain http have no `crypto.subtle`.
 */

const lockedPath = 'passwords.enc';

/** OpenSSL's default. The key is random, so more rounds would add nothing. */
const ROUNDS = 10_000;

/**
 * Stands in for variables.sh, which every command loads first. It's POSIX shell, and does its work in a subshell, where
 * `exit` stops it whether it was sourced or executed. Only zsh sets `$0` to a file that it sources.
 *
 * A wrong key can pass OpenSSL's check of the padding, but not gzip's checksum. The files are unpacked aside and then
 * renamed, so that a full disk can't cost the user this script.
 *
 * @param others the locked files besides variables.sh
 */
const unlockScript = (others: readonly string[]): string =>
  `# The real variables.sh is in ${lockedPath}, with your passwords. To unpack and load it: . ./variables.sh
(
  fail() { echo "$1" >&2; exit 1; }
  cipher() { openssl enc -aes-256-cbc -pbkdf2 -iter ${ROUNDS} "$@" 2>/dev/null; }
  decrypt() { printf '%s\\n' "$key" | tr -d '[:space:]' | cipher -d -pass stdin -in ${lockedPath}; }

  case "\${ZSH_EVAL_CONTEXT-}:/$0" in
    *:file:*) ;;
    */variables.sh) fail 'Load this file into your shell instead of running it. In its folder, type: . ./variables.sh' ;;
  esac
  [ -f ${lockedPath} ] ||
    fail "${lockedPath} isn't in the current folder. Change to the folder that you unzipped, and type: . ./variables.sh"
  for tool in openssl gzip tar; do
    command -v "$tool" >/dev/null || fail "Unlocking needs $tool, which isn't installed. Install it and try again."
  done
  cipher -pass pass:test </dev/null >/dev/null || fail 'Unlocking needs OpenSSL 1.1.1 or newer. Upgrade it and try again.'

  printf 'Key from the download page: ' >&2
  read -r key
  decrypt >/dev/null && decrypt | gzip -t 2>/dev/null ||
    fail "That key is wrong. Try again, or download a new copy if you've lost the key."

  umask 077
  unpacked=$(mktemp -d .unlock.XXXXXX) || exit
  trap 'rm -rf "$unpacked"' EXIT
  trap 'exit 1' HUP INT TERM
  decrypt | tar -xzmof - -C "$unpacked" || exit
  for file in ${[...others, 'variables.sh'].map(shellWord).join(' ')}; do
    mkdir -p "$(dirname "$file")" && mv -f "$unpacked/$file" "$file" || exit
  done
  rm -f ${lockedPath}
) && . ./variables.sh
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
  const others = hidden.map(({ name }) => name).filter((name) => name !== 'variables.sh');
  return [
    ...files.filter(({ isPrivate }) => !isPrivate),
    { path: 'variables.sh', content: unlockScript(others), isPrivate: false },
    { path: lockedPath, content, isPrivate: false },
  ];
}
