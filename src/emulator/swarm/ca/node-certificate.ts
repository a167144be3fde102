import { Chance } from '../../sim/index.ts';
import type { Backup } from '../node/disk.ts';
import { BACKDATED, KEY, NAME, pem, SIGNATURE, validity } from './root.ts';
import { base64 } from './tokens.ts';

/** A value of ASN.1 with its tag and length before it, in hexadecimal digits. */
function der(tag: string, ...parts: readonly string[]): string {
  const content = parts.join('');
  const size = content.length / 2;
  return tag + (size < 128 ? '' : '82') + size.toString(16).padStart(size < 128 ? 2 : 4, '0') + content;
}

/** One part of a subject: `55040a` is O, `55040b` OU, `550403` CN. */
const part = (kind: string, value: string): string =>
  der('31', der('30', der('06', kind), der('0c', ...[...value].map((c) => c.charCodeAt(0).toString(16)))));

/**
 * A node's certificate as a file (models moby/swarmkit ca IssueAndSaveNewCertificates). Its key and signature are random:
 * nothing in a lab verifies them.
 */
export function nodeCertificate({ identity, role, issued, expiry }: Backup): string {
  const chance = new Chance(`${identity.nodeId} ${issued}`);
  const random = (bytes: number): string => chance.hex('certificate', role, 2 * bytes);
  const subject = [
    part('55040a', identity.clusterId),
    part('55040b', `swarm-${role}`),
    part('550403', identity.nodeId),
  ];
  const dates = validity(issued - BACKDATED, issued + expiry);
  const serial = der('02', `7${random(20).slice(1)}`);
  const body = der('30', 'a003020102', serial, SIGNATURE, NAME, dates, der('30', ...subject), KEY + random(64));
  const signature = der(
    '03',
    '00',
    der('30', der('02', `5${random(32).slice(1)}`), der('02', `5${random(32).slice(1)}`)),
  );
  return pem(der('30', body, SIGNATURE, signature));
}

/** A node's private key as a file, with random content. A manager keeps the key of its raft log in the headers. */
export function nodeKey({ identity, role, issued }: Backup): string {
  const chance = new Chance(`${identity.nodeId} ${issued}`);
  const random = (bytes: number): string => chance.hex('key', role, 2 * bytes);
  const raftKey = role === 'manager' ? [`raft-dek: ${base64(`1220${random(32)}`)}`] : [];
  // PKCS #8 for the curve P-256.
  const key = `308187020100301306072a8648ce3d020106082a8648ce3d030107046d306b0201010420${random(32)}a14403420004${random(64)}`;
  const lines = ['kek-version: 0', ...raftKey, '', ...(base64(key).match(/.{1,64}/g) ?? [])];
  return `-----BEGIN PRIVATE KEY-----\n${lines.join('\n')}\n-----END PRIVATE KEY-----\n`;
}
