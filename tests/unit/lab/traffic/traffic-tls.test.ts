import { describe, expect, it } from 'vitest';
import { second } from '../../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, type TrafficView } from '../../../../src/lab/index.ts';

/* Tests that simulated users accept the certificates that a browser would, and no others. */

const host = 'swarm-manager';
const address = '192.168.99.101';

interface Site {
  readonly listen?: string;
  readonly extension?: string;
  readonly signer?: string;
  readonly days?: number;
  readonly caFile?: string;
}

/** Starts nginx with a certificate, and returns what the users have seen after a few requests. */
async function visit({
  listen = '443 ssl',
  extension = `-addext subjectAltName=IP:${address}`,
  signer = '-CA ca.crt -CAkey ca.key',
  days = 30,
  caFile = '/tls/ca.crt',
}: Site): Promise<TrafficView> {
  const lab = createLab(headerOf({ hosts: [{ name: host, address }] }, 'traffic'));
  const site = `server { listen ${listen}; ssl_certificate /tls/site.crt; ssl_certificate_key /tls/site.key; return 200 welcome; }`;
  const commands = [
    'mkdir /tls && cd /tls',
    'openssl req -x509 -nodes -keyout ca.key -out ca.crt -subj /CN=CA',
    `openssl req -new -nodes -keyout site.key -out site.csr -subj /CN=${address} ${extension}`,
    `openssl x509 -req -in site.csr -copy_extensions copy ${signer} -days ${days} -out site.crt`,
    `echo '${site}' > site.conf`,
    'docker run -d -p 443:443 -v /tls:/tls -v /tls/site.conf:/etc/nginx/conf.d/default.conf nginx',
    'sleep 2',
  ];
  expect(await runCommand(lab, host, commands.join(' && '))).toMatchObject({ exit: 0 });
  lab.input({ type: 'traffic', hosts: [host], port: 443, expect: 'welcome', caFile });
  await advanceTo(lab, lab.now + 6 * second);
  return lab.view().traffic!;
}

describe('simulated users who speak HTTPS', () => {
  it('get the page if an authority that they trust signed its certificate', async () => {
    const { periods, lastFailure } = await visit({});
    expect(periods).toMatchObject([{ requests: 10, failed: 0 }]);
    expect(lastFailure).toBeUndefined();
  });

  it.each<[string, Site]>([
    ['an expired certificate', { days: 0 }],
    ['a self-signed certificate', { signer: '-signkey site.key' }],
    ['a certificate for another host', { extension: '-addext subjectAltName=DNS:shop.test' }],
    ['a certificate that has only a common name', { extension: '' }],
    ['a server without TLS', { listen: '443' }],
    ['every certificate if the file of authorities is missing', { caFile: '/tls/none.crt' }],
  ])('reject %s', async (_, site) => {
    const { periods, lastFailure } = await visit(site);
    expect(periods).toMatchObject([{ requests: 10, failed: 10 }]);
    expect(lastFailure).toMatchObject({ kind: 'certificate', url: `https://${address}:443/` });
  });
});
