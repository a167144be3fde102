import type { Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { publicKeyOf, type Subject } from '../../text/certificate.ts';
import { Failure, oneOf, readOptions, type Declared, type Options } from '../shared/options.ts';
import { readLine, readSecret } from '../shared/prompt.ts';
import { authority, makeCertificate, makeKey, makeRequest } from './certificate.ts';
import { syntaxOf } from './command.ts';
import { extensionsOf, readAdded, readSections, type Sections } from './extensions.ts';
import { readInput, writeOutput, writeSecret } from './files.ts';
import { encodeSubject, parseSubject, parts } from './name.ts';

const OPTIONS =
  'x509 newkey= keyout= key= out= subj= days= addext= config= extensions= reqexts= passout= nodes noenc batch';

const INTRODUCTION = `You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----
`;

/** Asks for each part of the subject, as openssl does without `-subj`. */
function* askSubject(self: Process, batch: boolean): Co<Subject> {
  if (batch) return parts.flatMap(([name, , usual]) => (usual ? [[name, usual] as const] : []));
  yield* self.printError(INTRODUCTION);
  const subject: (readonly [string, string])[] = [];
  for (const [name, question, usual] of parts) {
    yield* self.printError(`${question} [${usual}]:`);
    const value = (yield* readLine(self)).trim() || usual;
    if (value !== '' && value !== '.') subject.push([name, value]);
  }
  return subject;
}

/** Asks twice for the pass phrase that encrypts a key. */
export function* askPassPhrase(self: Process, key: string): Co<string> {
  const phrase = yield* readSecret(self, 'Enter PEM pass phrase:');
  const again = yield* readSecret(self, 'Verifying - Enter PEM pass phrase:');
  if (phrase !== again || phrase.length < 4) throw new Failure('Verify failure');
  return key.replaceAll('PRIVATE KEY', 'ENCRYPTED PRIVATE KEY');
}

/** The dots that openssl prints while it looks for primes. */
function* printDots(self: Process, bits: number): Co<void> {
  for (let prime = 0; prime < 2; prime++) {
    const dots = '.+..+...+....+..+'.repeat(1 + self.chance.integer('primes', self.host.name, 8));
    yield* self.printError(`${dots}${'+'.repeat(65)}*${dots}${'+'.repeat(65)}\n`);
    yield* self.sleep((0.05 * second * bits) / 2048);
  }
  yield* self.printError('-----\n');
}

/**
 * The extensions of `-addext` and of a configuration file. A self-signed certificate may sign others, unless they say
 * otherwise.
 */
function wishesIn(flags: Options<Declared<typeof OPTIONS>>, sections: Sections): string[] {
  const isCertificate = flags.has('x509');
  const section =
    flags.value('extensions') ??
    flags.value('reqexts') ??
    sections.get('req')?.get(isCertificate ? 'x509_extensions' : 'req_extensions') ??
    '';
  const settings = [...(section === '' ? [] : (sections.get(section) ?? [])), ...flags.values('addext').map(readAdded)];
  const isSaid = !isCertificate || settings.some(([name]) => name === 'basicConstraints');
  return [...(isSaid ? [] : [authority(true)]), ...extensionsOf(settings, sections)];
}

/** The subject in a configuration file with `prompt = no`. */
function configuredSubject(sections: Sections): Subject | undefined {
  const settings = sections.get('req');
  if (settings?.get('prompt') !== 'no') return undefined;
  return [...(sections.get(settings.get('distinguished_name') ?? '') ?? [])];
}

/** `openssl req`: a request for a certificate, or with `-x509` a self-signed certificate. */
export function* req(self: Process, words: readonly string[]): Co<number> {
  const flags = yield* readOptions(self, OPTIONS, {
    ...syntaxOf('req', words),
    // A request is always new, in UTF-8 and signed with SHA-256, and keys aren't really encrypted.
    inert: 'new utf8 sha256 passin=',
  });
  oneOf(flags.value('newkey')?.split(':')[0] ?? 'rsa', ['rsa'], '-newkey ');
  const given = flags.value('key');
  let key = given === undefined ? undefined : yield* readInput(self, given, 'private key');
  if (key !== undefined && publicKeyOf(key) === undefined)
    throw new Failure(`Could not read private key from ${given ?? ''}`);
  if (key === undefined) {
    const bits = Number(/^rsa:(\d+)$/.exec(flags.value('newkey') ?? 'rsa:2048')?.[1] ?? 2048);
    yield* printDots(self, bits);
    key = makeKey(self, bits);
    const open = flags.has('nodes') || flags.has('noenc') || flags.has('passout');
    yield* writeSecret(self, flags.value('keyout') ?? 'privkey.pem', open ? key : yield* askPassPhrase(self, key));
  }
  const config = flags.value('config');
  const sections = readSections(config === undefined ? '' : yield* readInput(self, config, 'config'));
  const extensions = wishesIn(flags, sections);
  const subj = flags.value('subj');
  const subject =
    subj === undefined
      ? (configuredSubject(sections) ?? (yield* askSubject(self, flags.has('batch'))))
      : parseSubject(subj);
  if (!subject)
    throw new Failure(
      `subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${subj ?? ''}'`,
    );
  const encoded = encodeSubject(subject);
  const own = publicKeyOf(key) ?? '';
  const days = Number(flags.value('days') ?? 30);
  const text = flags.has('x509')
    ? makeCertificate(self, { subject: encoded, issuer: encoded, key: own, signer: own, days, extensions })
    : makeRequest(encoded, key, extensions);
  yield* writeOutput(self, flags.value('out'), text);
  return 0;
}
