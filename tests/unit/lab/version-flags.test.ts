import { expect, it } from 'vitest';
import { questionIn } from '../../../src/emulator/images/about.ts';
import { createLab, headerOf, runCommand } from '../../../src/lab/index.ts';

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
  ['prom/prometheus -h', /^Usage: prometheus /],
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
