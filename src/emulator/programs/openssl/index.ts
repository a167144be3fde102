import type { Process } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import { listLength, second, type Co } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { encodeBase64 } from '../../text/base64.ts';
import { Failure, oneOf, program, readOptions } from '../shared/options.ts';
import { makeKey, randomDigits } from './certificate.ts';
import { client } from './client.ts';
import { syntaxOf } from './command.ts';
import { readInput, writeOutput, writeSecret } from './files.ts';
import { passwd } from './passwd.ts';
import { askPassPhrase, req } from './req.ts';
import { x509 } from './x509.ts';

type Command = (self: Process, words: readonly string[]) => Co<number>;

const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from((hex.match(/../g) ?? []).map((pair) => parseInt(pair, 16)));

/** Splits base64 into lines of 64 characters, as openssl does. */
const wrapped = (text: string): string => (text.match(/.{1,64}/g) ?? []).map((line) => `${line}\n`).join('');

const rand: Command = function* (self, words) {
  const flags = yield* readOptions(self, 'out= hex base64', syntaxOf('rand', words));
  const count = Number(flags.operands[0]);
  if (!(count > 0)) throw new Failure('Extra arguments given.');
  const hex = randomDigits(self, listLength(count));
  const text = flags.has('hex')
    ? `${hex}\n`
    : flags.has('base64')
      ? wrapped(encodeBase64(bytesOf(hex)))
      : String.fromCharCode(...[...bytesOf(hex)].map((byte) => byte & 127));
  yield* writeOutput(self, flags.value('out'), text);
  return 0;
};

const genrsa: Command = function* (self, words) {
  const flags = yield* readOptions(
    self,
    'out= algorithm= pkeyopt= aes256|aes128|des3 passout=',
    syntaxOf(self.argv[1]!, words),
  );
  oneOf(flags.value('algorithm')?.toUpperCase() ?? 'RSA', ['RSA'], '-algorithm ');
  const bits = Number(flags.operands[0] ?? /:(\d+)$/.exec(flags.value('pkeyopt') ?? '')?.[1] ?? 2048);
  yield* self.sleep((0.1 * second * bits) / 2048);
  const key = makeKey(self, bits);
  const asks = flags.has('aes256') && !flags.has('passout');
  yield* writeSecret(self, flags.value('out'), asks ? yield* askPassPhrase(self, key) : key);
  return 0;
};

const digest: Command = function* (self, words) {
  const flags = yield* readOptions(self, 'out= r', {
    ...syntaxOf('dgst', words),
    // These are the defaults.
    inert: 'sha256 hex',
  });
  const [path] = flags.operands;
  const sum = sha256(encodeUtf8(yield* readInput(self, path, 'data')));
  yield* writeOutput(
    self,
    flags.value('out'),
    flags.has('r') ? `${sum} *${path ?? 'stdin'}\n` : `SHA2-256(${path ?? 'stdin'})= ${sum}\n`,
  );
  return 0;
};

const commands: Readonly<Record<string, Command>> = {
  rand,
  genrsa,
  genpkey: genrsa,
  req,
  passwd,
  x509,
  s_client: client,
  sha256: digest,
  dgst: digest,
  *base64(self, words) {
    const flags = yield* readOptions(self, 'in= out= A', {
      ...syntaxOf('base64', words),
      // Encoding is the default.
      inert: 'e',
    });
    const encoded = encodeBase64(encodeUtf8(yield* readInput(self, flags.value('in'), 'data')));
    yield* writeOutput(self, flags.value('out'), flags.has('A') ? encoded : wrapped(encoded));
    return 0;
  },
  *version(self, words) {
    yield* readOptions(self, '', syntaxOf('version', words));
    yield* self.print('OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)\n');
    return 0;
  },
};

/** The other commands in openssl(1), digests and ciphers included. */
const others =
  /^(asn1parse|ca|ciphers|cm[ps]|crl|dh|dsa|ec|en[cg]|errstr|fips|gendsa|info|kdf|list|mac|nseq|ocsp|pk|prime|rehash|rsa|s_|sess_id|sm|sp|srp|storeutl|ts|verify|sha|md\d|rmd|blake|aes|aria|bf|des|rc\d|seed)/;

/** `openssl COMMAND`: random words, keys and certificates. */
export const main = program(function* (self) {
  const [, first = 'help', ...words] = self.argv;
  const name = first.replace(/^--?h(elp)?$/, 'help');
  const command = commands[name];
  if (command) return yield* command(self, words);
  yield* self.printError(
    others.test(name)
      ? `openssl ${name} is not emulated by Swarmbox.\n`
      : name === 'help'
        ? `help:\n\nStandard commands\n${Object.keys(commands).join('  ')}\n`
        : `Invalid command '${name}'; type "help" for a list.\n`,
  );
  return name === 'help' ? 0 : 1;
});
