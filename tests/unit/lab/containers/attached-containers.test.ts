import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

const hosts = [1, 2].map((n) => ({ name: `node${n}`, address: `192.168.99.10${n}` }));

/** A swarm whose worker runs a container on two attachable networks. Returns a function that types on the manager. */
async function open(): Promise<(line: string) => Promise<string>> {
  const lab = createLab(headerOf({ hosts }, 'attached'));
  const typed = async (line: string): Promise<string> => (await runCommand(lab, 'node1', line)).stdout;
  await typed('docker swarm init; ssh node2 docker swarm join --token $(docker swarm join-token -q worker) node1');
  await typed('for n in 1 2; do docker network create -d overlay --attachable --subnet 10.30.$n.0/24 net$n; done');
  await typed(
    'ssh node2 docker run -d --name app --restart always --network name=net1,ip=10.30.1.50 --network net2 nginx',
  );
  return typed;
}

it.each(['reboot', 'systemctl restart docker', 'pkill -9 dockerd'])(
  'gets its fixed address again after %s',
  async (command) => {
    const typed = await open();
    await typed(`ssh node2 ${command}; sleep 40`);
    expect(await typed('ssh node2 docker exec app hostname -I')).toContain('10.30.1.50');
  },
);

it('keeps the networks of a stopped container until a manager is back', async () => {
  const typed = await open();
  await typed('systemctl stop docker; ssh node2 docker stop app; sleep 2');
  expect(await typed('ssh node2 docker network ls')).toContain('net1');
  await typed('systemctl start docker; sleep 30');
  expect(await typed('ssh node2 docker network ls')).not.toContain('net1');
});
