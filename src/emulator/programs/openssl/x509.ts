import type { Process } from '../../host/index.ts';
import { second, type Co, type Micros } from '../../sim/index.ts';
import {
  ALTERNATIVE_NAMES,
  BASIC_CONSTRAINTS,
  isFor,
  publicKeyOf,
  readCertificates,
  readSubject,
  type Certificate,
} from '../../text/certificate.ts';
import { inside } from '../../text/der.ts';
import { strftime } from '../../text/strftime.ts';
import { Failure, oneOf, readOptions, type Declared, type Options } from '../shared/options.ts';
import { makeCertificate, readRequest } from './certificate.ts';
import { syntaxOf } from './command.ts';
import { extensionsOf, readSections } from './extensions.ts';
import { readInput, writeOutput } from './files.ts';
import { subjectText } from './name.ts';

const OPTIONS = `in= out= inform|outform= noout serial subject issuer dates startdate enddate ext= checkend= checkhost= req
  days= CA= CAkey= signkey= key= extfile= extensions= copy_extensions=`;

/** `Dec 17 06:33:21 2026 GMT`. */
export const dateText = (at: Micros): string => strftime('%b %e %H:%M:%S %Y GMT', at);

/** The parts of a certificate that can be printed, in this order. */
const lines: readonly (readonly [Declared<typeof OPTIONS>, (certificate: Certificate) => string])[] = [
  ['serial', ({ serial }) => `serial=${serial}\n`],
  ['subject', ({ subject }) => `subject=${subjectText(subject)}\n`],
  ['issuer', ({ issuer }) => `issuer=${subjectText(issuer)}\n`],
  ['dates', ({ from, until }) => `notBefore=${dateText(from)}\nnotAfter=${dateText(until)}\n`],
  ['startdate', ({ from }) => `notBefore=${dateText(from)}\n`],
  ['enddate', ({ until }) => `notAfter=${dateText(until)}\n`],
];

const constraints = (value: string): string => (inside(value)[0]?.content === '' ? 'CA:FALSE' : 'CA:TRUE');

/** `-ext subjectAltName,basicConstraints`. */
function extensionText({ extensions, names }: Certificate, wanted: readonly string[]): string {
  const own: Readonly<Record<string, string>> = {
    ...(extensions.has(BASIC_CONSTRAINTS)
      ? {
          basicConstraints: `X509v3 Basic Constraints: critical\n    ${constraints(extensions.get(BASIC_CONSTRAINTS) ?? '')}\n`,
        }
      : {}),
    ...(extensions.has(ALTERNATIVE_NAMES)
      ? { subjectAltName: `X509v3 Subject Alternative Name: \n    ${names.join(', ')}\n` }
      : {}),
  };
  return Object.keys(own)
    .filter((name) => wanted.includes(name))
    .map((name) => own[name] ?? '')
    .join('');
}

/** `-req`: signs a request, with a CA's key or its own. */
function* sign(self: Process, flags: Options<Declared<typeof OPTIONS>>): Co<number> {
  const request = readRequest(yield* readInput(self, flags.value('in'), 'certificate request'));
  if (!request) throw new Failure('Unable to load X509 request');
  const ca = flags.value('CA');
  const keyFile = flags.value('CAkey') ?? ca ?? flags.value('signkey') ?? flags.value('key');
  if (keyFile === undefined)
    throw new Failure('We need a private key to sign with, use -key or -CAkey or -CA with private key');
  const [authority] = ca === undefined ? [] : readCertificates(yield* readInput(self, ca, 'CA certificate'));
  if (ca !== undefined && !authority) throw new Failure(`Could not read CA certificate from ${ca}`);
  const { subject, key } = request;
  yield* self.printError(
    `Certificate request self-signature ok\nsubject=${subjectText(readSubject(inside(subject)[0]?.content ?? ''))}\n`,
  );
  const signer = publicKeyOf(yield* readInput(self, keyFile, 'CA private key'));
  if (signer === undefined) throw new Failure(`Could not read CA private key from ${keyFile}`);
  if (authority && authority.key !== signer) throw new Failure('CA certificate and CA private key do not match');
  const file = flags.value('extfile');
  const sections = readSections(file === undefined ? '' : yield* readInput(self, file, 'extensions'));
  const extensions = [
    ...(/^copy/.test(flags.value('copy_extensions') ?? '') ? request.extensions : []),
    ...extensionsOf(sections.get(flags.value('extensions') ?? '') ?? [], sections),
  ];
  const issuer = authority?.encodedSubject ?? subject;
  const days = Number(flags.value('days') ?? 30);
  yield* writeOutput(
    self,
    flags.value('out'),
    makeCertificate(self, { subject, issuer, key, signer, days, extensions }),
  );
  return 0;
}

/** `openssl x509`: prints the fields of a certificate, or signs a request. */
export function* x509(self: Process, words: readonly string[]): Co<number> {
  const flags = yield* readOptions(self, `${OPTIONS} text|fingerprint`, {
    ...syntaxOf('x509', words),
    // Serial numbers are random, signatures use SHA-256, and keys aren't really encrypted.
    inert: 'CAcreateserial CAserial= sha256 passin=',
  });
  if (flags.has('text'))
    throw new Failure(
      '-text and -fingerprint are not emulated by Swarmbox; use -subject -issuer -dates -ext subjectAltName',
    );
  for (const format of flags.values('inform')) oneOf(format.toUpperCase(), ['PEM'], 'the format ');
  if (flags.has('req')) return yield* sign(self, flags);
  const path = flags.value('in');
  const text = yield* readInput(self, path, 'certificate');
  const [certificate] = readCertificates(text);
  if (!certificate)
    throw new Failure(`Could not read certificate from ${path ?? '<stdin>'}\nUnable to load certificate`);
  for (const [name, line] of lines) if (flags.has(name)) yield* self.print(line(certificate));
  const wanted = flags.value('ext')?.split(',');
  const extensions = wanted && extensionText(certificate, wanted);
  if (extensions === '') yield* self.printError('No extensions in certificate\n');
  else yield* self.print(extensions ?? '');
  const host = flags.value('checkhost');
  if (host !== undefined)
    yield* self.print(`Hostname ${host} does ${isFor(certificate, host) ? '' : 'NOT '}match certificate\n`);
  if (!flags.has('noout')) yield* writeOutput(self, flags.value('out'), text);
  const span = flags.value('checkend');
  if (span === undefined) return 0;
  const ends = self.clock.now + Number(span) * second > certificate.until;
  yield* self.print(`Certificate will ${ends ? '' : 'not '}expire\n`);
  return ends ? 1 : 0;
}
