import { beforeEach, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* systemd starts the engine at the first request to its socket, as with Docker's packages for Debian (docker/cli#3780). */

let lab: Lab;

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'alone', line);
  return stdout + stderr;
};

beforeEach(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'socket'));
});

const warning = 'Warning: Stopping docker.service, but it can still be activated by:\n  docker.socket\n';
const refused = 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n';

it.each(['systemctl stop docker', 'service docker stop'])('starts again at the next request after %s', async (stop) => {
  expect(await typed(stop)).toBe(warning);
  expect(await typed('systemctl is-active docker docker.socket')).toBe('inactive\nactive\n');
  expect(await typed('docker ps -q; systemctl is-active docker')).toBe('active\n');
});

it.each(['systemctl stop docker docker.socket', 'systemctl stop docker.socket'])(
  'stays stopped after %s',
  async (stop) => {
    expect(await typed(stop)).toBe('');
    expect(await typed('docker ps')).toBe(refused);
    expect(await typed('systemctl start docker; systemctl is-active docker.socket; docker ps -q')).toBe('active\n');
  },
);

it('stays stopped after the button on the map', async () => {
  lab.input({ type: 'engine', host: 'alone', running: false });
  expect(await typed('sleep 5; docker ps')).toBe(refused);
  lab.input({ type: 'engine', host: 'alone', running: true });
  expect(await typed('sleep 5; docker ps -q')).toBe('');
});

it('is started once by requests at the same time', async () => {
  await typed('docker run -d --restart always --name web nginx; systemctl stop docker');
  expect(await typed('for i in 1 2 3; do docker version -f {{.Server.Version}} & done; wait')).toBe(
    '28.2.2\n'.repeat(3),
  );
  expect(await typed('sleep 2; pgrep dockerd | wc -l; docker ps --format {{.Names}}')).toBe('1\nweb\n');
});

it('refuses requests when the engine cannot start', async () => {
  await typed('systemctl stop docker; echo { > /etc/docker/daemon.json');
  expect(await typed('docker ps')).toBe(refused);
});
