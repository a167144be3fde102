import { expect, it } from 'vitest';
import { questionIn } from '../../../../src/emulator/images/shared/about.ts';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

const lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'versions'));

it.each([
  ['haproxy:3.2.22 haproxy -v', /^HAProxy version 3\.2\.22 /],
  ['haproxy:3.2.22 -vv', /^HAProxy version 3\.2\.22 /],
  ['haproxy:3.2.22 haproxy --help', /^Usage: haproxy .*\n.* not emulated/],
  ['haproxy:3.2.22 echo --version', /^--version\n$/],
  ['caddy:2 caddy version', /^v2\.\d+\.\d+\n$/],
  ['memcached -V', /^memcached 1\./],
  ['minio/minio server --help', /^Usage: minio /],
  ['prom/alertmanager --version', /^alertmanager, version 0\./],
  ['ghcr.io/somebody/app:1.2 --version', /^app version 1\.2\n$/],
  ['nginx nginx -v', /^nginx version: nginx\/1\./m],
  ['nginx nginx -h', /^Usage: nginx /],
  ['mysql:8 --verbose --help', /^Usage: mysqld /],
  ['dockersamples/examplevotingapp_vote gunicorn --help', /^Usage: gunicorn /],
  ['redis --help', /^Usage: redis-server /],
  ['traefik:v3.5 --help', /^Usage: traefik /],
  ['traefik:v3.5 healthcheck -h', /^Usage: traefik /],
  ['prom/prometheus -h', /^Usage: prometheus /],
  ['node --help', /^Usage: node /],
  ['node:22 --version', /^v22\./],
  ['node npm --help', /^Usage: npm /],
  ['python python3 --help', /^Usage: python3 /],
  ['python pip -h', /^Usage: pip /],
  ['golang go help', /^Usage: go /],
  ['ruby ruby --help', /^Usage: ruby /],
])('docker run %s answers and exits', async (line, wanted) => {
  const { stdout, exit } = await runCommand(lab, 'node1', `timeout 60 docker run -q --rm ${line} 2>&1`);
  expect(stdout).toMatch(wanted);
  expect(exit).toBe(0);
});

it.each([
  ['mosquitto', '-v'],
  ['nats-server', '-V'],
  ['memcached', '-vv'],
  ['postgres', '-h localhost'],
])('%s %s starts the server', (program, args) => {
  expect(questionIn(program, args.split(' '))).toBeUndefined();
});

it('whoami has no --version, and refuses it as any Go program does', async () => {
  const { stderr, exit } = await runCommand(lab, 'node1', 'timeout 60 docker run -q --rm traefik/whoami --version');
  expect(stderr).toMatch(/^flag provided but not defined: -version\nUsage of \/whoami:\n/);
  expect(exit).toBe(2);
});

it.each([
  ['traefik/whoami --port 2001 -name=a --verbose', 2001],
  ['-e WHOAMI_PORT_NUMBER=2002 -e WHOAMI_NAME=a traefik/whoami', 2002],
])('docker run %s sets the port and the name', async (line, port) => {
  const start = `docker run -qd -p ${port}:${port} ${line} >/dev/null; sleep 1`;
  expect((await runCommand(lab, 'node1', `${start}; curl -s localhost:${port}`)).stdout).toMatch(/^Name: a\n/);
});

it('an image whose command is the folder of its volume starts', async () => {
  expect((await runCommand(lab, 'node1', 'docker run -qd technitium/dns-server')).exit).toBe(0);
});
