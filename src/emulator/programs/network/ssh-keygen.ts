import { Errno, type Process } from '../../host/index.ts';
import { encodeBase64 } from '../../text/base64.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { readLine, readSecret } from '../shared/prompt.ts';

const KINDS: Readonly<Record<string, readonly [label: string, file: string, name: string]>> = {
  rsa: ['RSA 3072', 'id_rsa', 'ssh-rsa'],
  ed25519: ['ED25519 256', 'id_ed25519', 'ssh-ed25519'],
  ecdsa: ['ECDSA 256', 'id_ecdsa', 'ecdsa-sha2-nistp256'],
};

const bytes = (self: Process, count: number): Uint8Array =>
  Uint8Array.from({ length: count }, () => self.chance.integer('ssh-keygen', self.host.name, 256));

/** The picture of a fingerprint: a walk over a board (OpenSSH's key_fingerprint_randomart). */
function randomart(hash: Uint8Array, label: string): string {
  const [width, height, marks] = [17, 9, ' .o+=*BOX@%&#/^SE'];
  const board = Array.from({ length: height }, () => Array.from({ length: width }, () => 0));
  let [x, y] = [8, 4];
  for (const byte of hash)
    for (let step = byte, n = 0; n < 4; n++, step >>= 2) {
      x = Math.min(width - 1, Math.max(0, x + (step & 1 ? 1 : -1)));
      y = Math.min(height - 1, Math.max(0, y + (step & 2 ? 1 : -1)));
      const row = board[y];
      if (row) row[x] = Math.min(marks.length - 3, (row[x] ?? 0) + 1);
    }
  const rows = board.map((row, at) =>
    row.map((count, n) => (at === 4 && n === 8 ? 'S' : at === y && n === x ? 'E' : marks.charAt(count))).join(''),
  );
  const frame = (text: string): string => {
    const left = Math.floor((width - text.length) / 2);
    return `+${'-'.repeat(left)}${text}${'-'.repeat(width - text.length - left)}+`;
  };
  return `${[frame(`[${label}]`), ...rows.map((row) => `|${row}|`), frame('[SHA256]')].join('\n')}\n`;
}

/** Makes a pair of keys, of random bytes. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 't= b= f= N|P= q C=');

  const type = options.value('t') ?? 'rsa';
  const kind = KINDS[type];
  if (/^dsa$|-sk$/.test(type)) throw new NotEmulated(`the key type ${type}`);
  if (!kind) throw new Failure(`unknown key type ${type}`, 255);
  const [usualLabel, file, name] = kind;
  const label = type === 'ed25519' ? usualLabel : usualLabel.replace(/\d+$/, (bits) => options.value('b') ?? bits);
  const quiet = options.has('q');
  const home = self.env.get('HOME') ?? '/root';
  const { files } = self.space;
  if (!quiet) yield* self.print(`Generating public/private ${type} key pair.\n`);
  let path = options.value('f');
  if (path === undefined) {
    const usual = `${home}/.ssh/${file}`;
    yield* self.print(`Enter file in which to save the key (${usual}): `);
    path = (yield* readLine(self)) || usual;
  }
  path = self.resolve(path);
  if (files.exists(path)) {
    yield* self.print(`${path} already exists.\nOverwrite (y/n)? `);
    if (!(yield* readLine(self)).startsWith('y')) return 1;
  }
  if (!options.has('N'))
    for (const question of ['Enter passphrase (empty for no passphrase): ', 'Enter same passphrase again: '])
      yield* readSecret(self, question);
  const comment = options.value('C') ?? `${self.user.name}@${self.space.hostname}`;
  const [secret, open, hash] = [bytes(self, 1800), bytes(self, type === 'rsa' ? 390 : 32), bytes(self, 32)];
  const lines = encodeBase64(secret).match(/.{1,70}/g) ?? [];
  try {
    files.mkdir(path.slice(0, path.lastIndexOf('/')) || '/', { parents: true });
    files.writeFile(
      path,
      `-----BEGIN OPENSSH PRIVATE KEY-----\n${lines.join('\n')}\n-----END OPENSSH PRIVATE KEY-----\n`,
      { mode: 0o600 },
    );
    files.writeFile(`${path}.pub`, `${name} AAAA${encodeBase64(open).replace(/=+$/, '')} ${comment}\n`);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    throw new Failure(`Saving key "${path}" failed: ${error.message}`);
  }
  if (!quiet)
    yield* self.print(
      `Your identification has been saved in ${path}\nYour public key has been saved in ${path}.pub\nThe key fingerprint is:\nSHA256:${encodeBase64(hash).replace(/=+$/, '')} ${comment}\nThe key's randomart image is:\n${randomart(hash, label)}`,
    );
  return 0;
});
