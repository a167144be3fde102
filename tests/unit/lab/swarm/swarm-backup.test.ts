import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Backs up and restores /var/lib/docker/swarm according to Docker's guide for administrators. */

let lab: Lab;

const on = async (host: string, line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const typed = (line: string): Promise<string> => on('node1', line);

beforeEach(() => {
  const hosts = ['node1', 'node2'].map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts }, 'backup'));
});

const folder = '/var/lib/docker/swarm';

describe('the state of a swarm', () => {
  it('is in a folder while the swarm exists', async () => {
    expect(await typed(`ls ${folder}; ls /var/lib/docker`)).toBe(
      'buildkit\ncontainers\nengine-id\nimage\nnetwork\noverlay2\nplugins\nruntimes\nswarm\ntmp\nvolumes\n',
    );
    await typed('docker swarm init');
    expect(await typed(`ls ${folder}`)).toBe('certificates\ndocker-state.json\nraft\nstate.json\nworker\n');
    expect(await typed(`openssl x509 -noout -subject -in ${folder}/certificates/swarm-root-ca.crt`)).toBe(
      'subject=CN = swarm-ca\n',
    );
    await typed('docker swarm leave --force');
    expect(await typed(`ls ${folder}`)).toBe('');
  });

  it('is lost with the folder, and restored by a backup of it', async () => {
    await typed('docker swarm init; docker service create -q --name kept alpine sleep 1d');
    await typed(`systemctl stop docker; tar czf backup.tgz -C /var/lib/docker swarm; systemctl start docker`);
    await typed('docker service create -q --name later alpine sleep 1d');
    await typed(`systemctl stop docker; rm -rf ${folder}; systemctl start docker`);
    expect(await typed('docker info -f "{{.Swarm.LocalNodeState}}"')).toBe('inactive\n');
    await typed('systemctl stop docker; tar xzf backup.tgz -C /var/lib/docker; systemctl start docker');
    expect(await typed('docker swarm init --force-new-cluster --advertise-addr 192.168.99.101')).toContain(
      'is now a manager.\n',
    );
    expect(await typed('sleep 15; docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('kept 1/1\n');
  });

  it('needs the key where managers are locked, and keeps it', async () => {
    await typed(
      'docker swarm init; docker swarm update --autolock > /dev/null; docker service create -q --name kept alpine sleep 1d',
    );
    const key = (await typed('docker swarm unlock-key -q')).trim();
    await typed('systemctl stop docker docker.socket; tar czf backup.tgz -C /var/lib/docker swarm');
    lab.input({ type: 'power', host: 'node1', on: false });
    lab.input({ type: 'power', host: 'node1', on: true });
    await on('node2', 'sleep 5; systemctl stop docker docker.socket; scp node1:backup.tgz .');
    lab.input({ type: 'power', host: 'node1', on: false });
    await on('node2', 'tar xzf backup.tgz -C /var/lib/docker; systemctl start docker');
    expect(await on('node2', 'docker service ls')).toContain('Swarm is encrypted and needs to be unlocked');
    expect(await on('node2', `echo ${key} | docker swarm unlock`)).not.toContain('Error');
    await on('node2', 'docker swarm init --force-new-cluster --advertise-addr 192.168.99.102');
    expect(await on('node2', 'sleep 40; docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('kept 1/1\n');
  });

  it('says in a copy whether the engine was running', async () => {
    await typed('docker swarm init');
    expect(await typed(`cat ${folder}/worker/tasks.db`)).toMatch(/ open$/);
    expect(await typed(`systemctl stop docker docker.socket; cat ${folder}/worker/tasks.db`)).not.toContain('open');
  });

  it('can be taken to another machine', async () => {
    await typed(
      'docker swarm init; docker service create -q --name kept alpine sleep 1d; tar czf backup.tgz -C / var/lib/docker/swarm',
    );
    await on('node2', 'systemctl stop docker; ssh node1 cat backup.tgz | tar xz -C /; systemctl start docker');
    lab.input({ type: 'power', host: 'node1', on: false });
    await on('node2', 'docker swarm init --force-new-cluster --advertise-addr 192.168.99.102');
    expect(await on('node2', 'sleep 15; docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('kept 1/1\n');
  });
});
