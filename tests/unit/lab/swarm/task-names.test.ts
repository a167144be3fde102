import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* Clustered databases and queues in stack files find their peers by host names that differ for each task. */

const manager = 'swarm-manager';
let lab: Lab;
const run = async (line: string, host = manager) => (await runCommand(lab, host, line)).stdout;

beforeAll(async () => {
  lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'names'));
  await run('docker network create -d overlay --attachable back');
  const options = '--replicas 3 --network name=back,alias=data --hostname "db-{{.Task.Slot}}"';
  await run(`docker service create -d=false -q --name db ${options} nginx`);
});

describe("a task's container", () => {
  it('answers to its host name, its short ID and its name, on every node', async () => {
    const [task = ''] = (await run('docker service ps -q --no-trunc db')).split('\n');
    const id = (await run(`docker inspect -f "{{.Status.ContainerStatus.ContainerID}}" ${task}`)).slice(0, 12);
    const names = `db-1 db-2 db-3 ${id} db.1.${task}`;
    const found = await run(`docker run --rm --network back alpine sh -c 'getent hosts ${names}'`);
    expect(found.split('\n').map((line) => line.split(/ +/)[1])).toEqual([...names.split(' '), undefined]);
  });

  it('lists them in docker inspect, without the aliases of its service', async () => {
    const format = '{{json .NetworkSettings.Networks.back.Aliases}} {{json .NetworkSettings.Networks.back.DNSNames}}';
    const found = await run(`docker inspect -f '${format}' $(docker ps -q)`);
    expect(found).toMatch(/^null \["db\.\d\.\w{25}","\w{12}","db-\d"\]\n$/);
  });
});
