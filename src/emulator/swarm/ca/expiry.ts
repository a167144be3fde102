import { civil, rfc3339, day, fromNanoseconds, minute, type Micros } from '../../sim/index.ts';
import type { Cluster } from '../objects.ts';

/** How long certificates are valid by default. That of a swarm's first node always is. */
export const DEFAULT_EXPIRY = 90 * day;
/** SwarmKit renews a certificate after 50 to 80 % of its life. */
const RENEWAL = 0.65;

export const UNLOADABLE = 'error while loading TLS certificate in /var/lib/docker/swarm/certificates/swarm-node.crt';

interface Validity {
  issued: Micros;
  expiry: Micros;
}

export const expiryOf = ({ spec }: Cluster): Micros =>
  fromNanoseconds(spec.CAConfig.NodeCertExpiry ?? 0) || DEFAULT_EXPIRY;

/**
 * Gives a connected node the certificate of its last routine renewal. This is computed rather than scheduled, because a
 * lab can skip months, during which the node counts as running.
 */
export function renewIfDue(certificate: Validity, expiry: Micros, now: Micros): void {
  const due = certificate.issued + Math.round(certificate.expiry * RENEWAL);
  if (now < due) return;
  certificate.issued = now - ((now - due) % Math.round(expiry * RENEWAL));
  certificate.expiry = expiry;
}

/** `Tue, 29 Dec 2026 01:18:23 UTC`. */
function date(at: Micros): string {
  const { weekday, month, year } = civil(at);
  const name = (names: string, n: number): string => names.slice(3 * n, 3 * n + 3);
  const text = rfc3339(at);
  return `${name('SunMonTueWedThuFriSat', weekday)}, ${text.slice(8, 10)} ${name('JanFebMarAprMayJunJulAugSepOctNovDec', month - 1)} ${year} ${text.slice(11, 19)} UTC`;
}

/** Why a node can't start with its certificate, in the words of Engine 28.5.2. Undefined while it's valid. */
export function expiryError(nodeId: string, { issued, expiry }: Validity, now: Micros): string | undefined {
  const until = issued + expiry - ((issued + expiry) % minute);
  return now > until
    ? `${UNLOADABLE}: certificate (1 - ${nodeId}) not valid after ${date(until)}, and it is currently ${date(now)}: x509: certificate has expired or is not yet valid: `
    : undefined;
}
