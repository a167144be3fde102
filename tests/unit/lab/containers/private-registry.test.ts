// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/*
 * A registry with a certificate and passwords, set up according to Docker's guide. Messages are those of moby 28.2.2.
 */

const hosts = ['node1', 'node2'];
let lab: Lab;

const on = async (host: string, line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const typed = (line: string): Promise<string> => on('node1', line);

const place = 'node1:5000';
const image = `${place}/tool:v1`;
const untrusted = `Error response from daemon: Get "https://${place}/v2/": tls: failed to verify certificate: x509: certificate signed by unknown authority\n`;

beforeEach(async () => {
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'private-registry'));
  await typed('mkdir certs auth');
  await typed(
    'openssl req -newkey rsa:4096 -nodes -sha256 -keyout certs/domain.key -x509 -days 365 -subj /CN=node1 -addext subjectAltName=DNS:node1 -out certs/domain.crt',
  );
  await typed('docker run --rm --entrypoint htpasswd httpd:2 -Bbn joe secret > auth/htpasswd');
  await typed(
    'docker run -d -p 5000:5000 --name registry -v "$PWD"/auth:/auth -v "$PWD"/certs:/certs ' +
      '-e REGISTRY_AUTH=htpasswd -e "REGISTRY_AUTH_HTPASSWD_REALM=Registry Realm" -e REGISTRY_AUTH_HTPASSWD_PATH=/auth/htpasswd ' +
      '-e REGISTRY_HTTP_TLS_CERTIFICATE=/certs/domain.crt -e REGISTRY_HTTP_TLS_KEY=/certs/domain.key registry:2; sleep 1',
  );
});

const trust = (host: string): Promise<string> =>
  on(
    host,
    `mkdir -p /etc/docker/certs.d/${place}; ssh node1 cat certs/domain.crt > /etc/docker/certs.d/${place}/ca.crt`,
  );

describe('a registry with a certificate', () => {
  it('can be used once its certificate is trusted', async () => {
    expect(await typed(`docker login -u joe -p secret ${place}`)).toContain(untrusted);
    await trust('node1');
    expect(await typed(`docker login -u joe -p secret ${place}`)).toMatch(/^Login Succeeded\n/);
  });

  it('needs a certificate that names its host, and a key that belongs to it', async () => {
    await typed(
      'openssl req -x509 -key certs/domain.key -subj /CN=node1 -out certs/domain.crt; docker restart registry',
    );
    await trust('node1');
    expect(await typed(`docker login -u joe -p secret ${place}`)).toContain(
      'x509: certificate relies on legacy Common Name field, use SANs instead\n',
    );
    await typed('openssl genrsa -out certs/domain.key; docker restart registry; sleep 1');
    expect(await typed('docker logs registry 2>&1 | tail -1')).toContain('tls: private key does not match public key');
  });

  it('answers curl over TLS only, and curl checks the certificate', async () => {
    expect(await typed(`curl -s http://${place}/v2/`)).toBe('Client sent an HTTP request to an HTTPS server.\n');
    expect(await typed(`curl https://${place}/v2/`)).toMatch(
      /^curl: \(60\) SSL certificate problem: self-signed certificate\nMore details here: /,
    );
    expect(await typed(`curl -sk https://${place}/v2/`)).toContain('"code":"UNAUTHORIZED"');
    expect(await typed(`curl -s -u joe:secret --cacert certs/domain.crt https://${place}/v2/_catalog`)).toBe(
      '{"repositories":[]}\n',
    );
  });
});

describe('a registry with passwords', () => {
  it('accepts its users', async () => {
    await trust('node1');
    await typed(`docker tag alpine ${image}`);
    expect(await typed(`docker push ${image} | tail -1`)).toMatch(/: Preparing\nno basic auth credentials\n$/);
    expect(await typed(`docker login -u joe -p wrong ${place}`)).toContain(
      `Error response from daemon: login attempt to https://${place}/v2/ failed with status: 401 Unauthorized\n`,
    );
    await typed(`docker login -u joe -p secret ${place}`);
    expect(await typed(`docker push ${image}`)).toMatch(/\nv1: digest: sha256:\w+ size: \d+\n$/);
    await typed('echo FROM alpine > Dockerfile');
    expect(await typed(`docker build --push -t ${place}/built . 2>&1 | tail -1`)).toMatch(/^#\d+ DONE /);
  });

  it('gives nodes the image of a service that was created with the login', async () => {
    await trust('node1');
    await trust('node2');
    await typed(`docker login -u joe -p secret ${place}; docker tag alpine ${image}; docker push ${image}`);
    const create = 'docker service create -d --constraint node.hostname==node2';
    expect(await typed(`${create} --name out ${image} sleep 1d; sleep 3`)).toContain('could not be accessed');
    expect(await typed('docker service ps out --format "{{.Error}}" | head -1')).toContain('No such image');
    expect(await typed(`${create} --name in --with-registry-auth ${image} sleep 1d; sleep 3`)).toMatch(/^\w{25}\n$/);
    expect(await typed('docker service ls -f name=in --format "{{.Replicas}}"')).toBe('1/1\n');
    expect(await typed('docker service inspect in')).not.toContain('RegistryAuth');
  });
});
