import { Errno, HELLO, NetError, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import {
  commonName,
  doubtAbout,
  isFor,
  nameFor,
  readCertificates,
  type Certificate,
  type Doubt,
  type Subject,
} from '../../text/certificate.ts';
import { strftime } from '../../text/strftime.ts';
import type { Address, Fault } from './client.ts';

/* What clients with OpenSSL do before their first request over TLS: they ask for the certificate, and check it. */

/** The file of the certificate authorities that a machine trusts. `update-ca-certificates` writes it. */
export const AUTHORITIES = '/etc/ssl/certs/ca-certificates.crt';

/** OpenSSL's words for a certificate that cannot be trusted. */
const words: Readonly<Record<Doubt, string>> = {
  'self-signed': 'self-signed certificate',
  'self-signed root': 'self-signed certificate in certificate chain',
  'unknown issuer': 'unable to get local issuer certificate',
  expired: 'certificate has expired',
  'not valid yet': 'certificate is not yet valid',
};

/**
 * The server's certificate, with those of its authorities after it. The connection stays open for the request. Sites of
 * the Internet show none: every machine trusts the authorities that signed theirs.
 */
export function* greet(self: Process, { host, port, ip }: Address): Co<readonly Certificate[] | Fault | undefined> {
  const hello = { method: HELLO, target: '', headers: {}, tls: host };
  try {
    const { status, certificate } = yield* self.request(`tcp://${host}:${port}`, hello, true, ip);
    if (status === 0) return 'no TLS';
    return certificate === undefined ? undefined : readCertificates(certificate);
  } catch (error) {
    if (error instanceof NetError) return error.fault;
    if (error instanceof Errno) return 'connection refused';
    throw error;
  }
}

/** The certificates in a file of authorities; undefined if it has none. */
export function authoritiesIn(self: Process, path: string): Certificate[] | undefined {
  const { files } = self.space;
  const full = self.resolve(path);
  const found = files.exists(full) && files.stat(full).kind === 'file' ? readCertificates(files.readFile(full)) : [];
  return found.length > 0 ? found : undefined;
}

/** OpenSSL's reason not to trust a server's certificate; undefined if it is trusted. */
export function distrust(
  self: Process,
  chain: readonly Certificate[],
  authorities = authoritiesIn(self, AUTHORITIES) ?? [],
): string | undefined {
  const doubt = doubtAbout(chain, authorities, self.clock.now);
  return doubt && words[doubt];
}

/** curl's reason to refuse a certificate that is for other hosts; undefined if it is for this one. */
export function mismatch(own: Certificate | undefined, host: string): string | undefined {
  if (!own || isFor(own, host)) return undefined;
  return own.names.length > 0
    ? `no alternative certificate subject name matches target host name '${host}'`
    : `certificate subject name '${commonName(own.subject) ?? ''}' does not match target host name '${host}'`;
}

const dateText = (at: number): string => strftime('%b %e %H:%M:%S %Y GMT', at);
const subjectText = (subject: Subject): string => subject.map(([name, value]) => `${name}=${value}`).join('; ');

/** Whether a certificate was checked, and what was wrong with it. */
export interface CertificateVerdict {
  /** The file of authorities; undefined if nothing is checked. */
  readonly file: string | undefined;
  readonly doubt: string | undefined;
  readonly mismatch: string | undefined;
}

/** What `curl -v` tells about a connection before the first request over TLS. */
export function handshake(chain: readonly Certificate[], host: string, verdict: CertificateVerdict): string {
  const { file, doubt } = verdict;
  const [own] = chain;
  const begun = [
    'ALPN: offers h2,http/1.1',
    'TLSv1.3 (OUT), TLS handshake, Client hello (1):',
    ...(file === undefined ? [] : [` CAfile: ${file}`, ' CApath: /etc/ssl/certs']),
    'TLSv1.3 (IN), TLS handshake, Server hello (2):',
    'TLSv1.3 (IN), TLS handshake, Encrypted Extensions (8):',
    'TLSv1.3 (IN), TLS handshake, Certificate (11):',
  ];
  if (file !== undefined && doubt !== undefined) {
    const alert = doubt === words.expired ? 'certificate expired (557)' : 'unknown CA (560)';
    return lines([...begun, `TLSv1.3 (OUT), TLS alert, ${alert}:`, `SSL certificate problem: ${doubt}`]);
  }
  const name = own && nameFor(own, host);
  const done = [
    ...begun,
    'TLSv1.3 (IN), TLS handshake, CERT verify (15):',
    'TLSv1.3 (IN), TLS handshake, Finished (20):',
    'TLSv1.3 (OUT), TLS change cipher, Change cipher spec (1):',
    'TLSv1.3 (OUT), TLS handshake, Finished (20):',
    'SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384',
    'ALPN: server accepted http/1.1',
    'Server certificate:',
    ` subject: ${subjectText(own?.subject ?? [])}`,
    ` start date: ${dateText(own?.from ?? 0)}`,
    ` expire date: ${dateText(own?.until ?? 0)}`,
  ];
  if (file !== undefined && verdict.mismatch !== undefined)
    return lines([
      ...done,
      ...(own && own.names.length > 0 ? [` subjectAltName does not match ${host}`] : []),
      `SSL: ${verdict.mismatch}`,
    ]);
  return lines([
    ...done,
    ...(file !== undefined && name !== undefined ? [` subjectAltName: host "${host}" matched cert's "${name}"`] : []),
    ` issuer: ${subjectText(own?.issuer ?? [])}`,
    doubt === undefined
      ? ' SSL certificate verify ok.'
      : ` SSL certificate verify result: ${doubt} (${doubt.startsWith('self') ? '18' : '20'}), continuing anyway.`,
  ]);
}

const lines = (all: readonly string[]): string => all.map((line) => `* ${line}\n`).join('');
