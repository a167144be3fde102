import { expect, test } from 'vitest';
import { ownRequest } from '../../../../src/ui/lab/why/problems.ts';
import { DrawnLab } from './diagrams/drawn-lab.ts';

test('a name that isn’t found inside a container is the learner’s request, and an app’s polling isn’t', async () => {
  const swarm = DrawnLab.of(1);
  await swarm.run(`docker service create -q --name poll alpine sh -c 'while sleep 0.5; do wget -qO- db; done'`);
  const requestOf = async (text: string) => {
    const at = swarm.lab.now;
    await swarm.run(text);
    const command = { id: swarm.lab.lineCount, at, text, host: 'swarm-manager', endedAt: swarm.lab.now };
    await swarm.wait(1);
    return ownRequest(swarm.lab.view(), command);
  };
  expect(await requestOf("docker exec $(docker ps -q) sh -c 'wget -qO- api; sleep 2'")).toMatchObject({ to: 'api' });
  expect(await requestOf('docker run --rm alpine wget -qO- cache')).toMatchObject({ to: 'cache' });
  expect(await requestOf('ls /var/run/docker.sock; sleep 2')).toBeUndefined();
});
