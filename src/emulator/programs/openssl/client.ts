import { HELLO, NetError, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { readCertificates } from '../../text/certificate.ts';
import { pem, unpemAll } from '../../text/pem.ts';
import { authoritiesIn, distrust } from '../http/tls.ts';
import { Exit, NotEmulated, readOptions } from '../shared/options.ts';
import { syntaxOf } from './command.ts';
import { subjectText } from './name.ts';
import { dateText } from './x509.ts';

/** The numbers of verification errors, from OpenSSL's x509_vfy.h. */
const CODES: Readonly<Record<string, number>> = {
  'certificate is not yet valid': 9,
  'certificate has expired': 10,
  'self-signed certificate': 18,
  'self-signed certificate in certificate chain': 19,
  'unable to get local issuer certificate': 20,
};

/** The server's certificates, as PEM. */
function* certificatesOf(self: Process, address: string, name: string): Co<string> {
  try {
    const { status, certificate } = yield* self.request(
      `tcp://${address}`,
      { method: HELLO, target: '', headers: {}, tls: name },
      true,
    );
    if (status === 0)
      throw new Exit(
        'error:0A00010B:SSL routines:ssl3_get_record:wrong version number\nno peer certificate available\n',
      );
    if (certificate === undefined) throw new NotEmulated(`the certificate of ${address}`);
    return certificate;
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    throw new Exit(`error:BIO_connect:${error.fault.replace(/^./, (c) => c.toUpperCase())}\n`);
  }
}

/** `openssl s_client`: shows a server's certificates and whether they're trusted. It leaves out the session's details. */
export function* client(self: Process, words: readonly string[]): Co<number> {
  const options = yield* readOptions(self, 'connect= servername= showcerts CAfile=', syntaxOf('s_client', words));
  const [host = '', port = '4433'] = (options.value('connect') ?? options.operands[0] ?? 'localhost').split(':');
  if (port === '2377')
    throw new NotEmulated(
      "a handshake with the swarm's port",
      'Its certificates are in /var/lib/docker/swarm/certificates.',
    );
  const text = yield* certificatesOf(self, `${host}:${port}`, options.value('servername') ?? host);
  const [chain, blocks] = [readCertificates(text), unpemAll('CERTIFICATE', text).map((hex) => pem('CERTIFICATE', hex))];
  const [own] = chain;
  if (!own) throw new Exit('no peer certificate available\n');
  const file = options.value('CAfile');
  const doubt = distrust(self, chain, file === undefined ? undefined : (authoritiesIn(self, file) ?? []));
  const code = CODES[doubt ?? ''] ?? 0;
  const links = chain.map(
    ({ subject, issuer, from, until }, i) =>
      ` ${i} s:${subjectText(subject)}\n   i:${subjectText(issuer)}\n   v:NotBefore: ${dateText(from)}; NotAfter: ${dateText(until)}\n${options.has('showcerts') ? blocks[i]! : ''}`,
  );
  yield* self.print('CONNECTED(00000003)\n');
  yield* self.printError(
    `depth=0 ${subjectText(own.subject)}\n${doubt ? `verify error:num=${code}:${doubt}\n` : ''}verify return:1\n`,
  );
  yield* self.print(
    [
      '',
      `Certificate chain\n${links.join('')}`,
      `Server certificate\n${options.has('showcerts') ? '' : blocks[0]!}subject=${subjectText(own.subject)}\nissuer=${subjectText(own.issuer)}\n`,
      doubt ? `Verification error: ${doubt}\n` : 'Verification: OK\n',
      `New, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384\nVerify return code: ${code} (${doubt ?? 'ok'})\n`,
      '',
    ].join('---\n'),
  );
  for (let typed = yield* self.stdin.read(); !/^(Q|$)/.test(typed); typed = yield* self.stdin.read())
    if (typed.trim() !== '') throw new NotEmulated('sending data with s_client', 'Use curl.');
  yield* self.printError('DONE\n');
  return 0;
}
