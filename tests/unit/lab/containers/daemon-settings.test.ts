import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/*
 * Tests /etc/docker/daemon.json and its effect after a restart. The messages are those of moby 28 (daemon/config) and
 * systemd 252.
 */

let lab: Lab;

beforeEach(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'settings'));
});

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'node1', line);
  return stdout + stderr;
};

const restartWith = (settings: string): Promise<string> =>
  typed(`echo '${settings}' > /etc/docker/daemon.json; systemctl restart docker`);

const failed =
  'Job for docker.service failed because the control process exited with error code.\nSee "systemctl status docker.service" and "journalctl -xeu docker.service" for details.\n';

describe('daemon.json', () => {
  it('gives the engine labels, which placement constraints can use', async () => {
    expect(await restartWith('{"labels": ["storage=ssd"], "registry-mirrors": ["https://images.lab"]}')).toBe('');
    expect(await typed('docker info')).toContain(' Labels:\n  storage=ssd\n');
    expect(await typed('docker info')).toContain(' Registry Mirrors:\n  https://images.lab/\n');
    await typed('docker swarm init');
    expect(await typed("docker node inspect self -f '{{json .Description.Engine.Labels}}'")).toBe(
      '{"storage":"ssd"}\n',
    );
  });

  it.each([
    ['{bad', "invalid JSON: invalid character 'b' looking for beginning of object key string"],
    ['{"debug": true,}', "invalid JSON: invalid character '}' looking for beginning of object key string"],
    ['{"debug": true "ipv6": true}', "invalid JSON: invalid character '\"' after object key:value pair"],
    ['{"debug": true', 'invalid JSON: unexpected end of JSON input'],
    ['{"nope": 1}', "the following directives don't match any configuration option: nope"],
    [
      '{"hosts": ["tcp://0.0.0.0:2375"]}',
      'the following directives are specified both as a flag and in the configuration file: hosts: (from flag: [fd://], from file: [tcp://0.0.0.0:2375])',
    ],
  ])('keeps the daemon from starting: %s', async (settings, why) => {
    expect(await restartWith(settings)).toBe(failed);
    expect(await typed('journalctl -u docker')).toContain(
      `unable to configure the Docker daemon with file /etc/docker/daemon.json: ${why}\n`,
    );
    expect(await typed('systemctl is-active docker; rm /etc/docker/daemon.json; systemctl start docker')).toBe(
      'activating\n',
    );
    expect(await typed('docker ps -q')).toBe('');
  });

  it('may hold settings that are not emulated: the restart, the journal and docker info say which', async () => {
    const notice = 'The setting data-root is not emulated by Swarmbox and has no effect.\n';
    expect(await restartWith('{"data-root": "/srv/docker", "icc": true, "log-opts": {"max-size": "10m"}}')).toBe(
      `docker.service: ${notice}`,
    );
    expect(await typed('journalctl -u docker')).toContain(notice);
    expect(await typed('docker info')).toMatch(/\nWARNING: data-root is not emulated by Swarmbox\n$/);
    expect(await restartWith('{"log-driver": "json-file"}')).toBe('');
    expect(await typed('docker info')).not.toContain('WARNING');
  });

  it('does not allow live restore in a swarm', async () => {
    const words = '--live-restore daemon configuration is incompatible with swarm mode';
    expect(await restartWith('{"live-restore": true}')).toBe('');
    expect(await typed('docker swarm init')).toBe(`Error response from daemon: ${words}\n`);
    await restartWith('{}');
    await typed('docker swarm init');
    expect(await restartWith('{"live-restore": true}')).toBe(failed);
    expect(await typed('journalctl -u docker')).toContain(`failed to start cluster component: ${words}\n`);
  });
});

describe('the units around docker', () => {
  it('can be started and enabled', async () => {
    expect(await typed('systemctl start containerd docker.socket; systemctl is-active containerd docker.socket')).toBe(
      'active\nactive\n',
    );
  });

  it('appear in the status of docker', async () => {
    const status = await typed('systemctl status docker');
    expect(status).toContain('\nTriggeredBy: ● docker.socket\n       Docs: https://docs.docker.com\n   Main PID: ');
    expect(status).toMatch(/\n\n.* level=info msg="Starting up"\n/);
  });
});
