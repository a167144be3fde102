import { beforeAll, expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../src/lab/index.ts';
import { diagnose } from '../../../src/lessons/index.ts';

/*
 * Commands on the wrong host, typed one after another while a swarm is being built. The parts are what the tip must
 * say; a destructive command may only appear in a tip where it's listed.
 */

const [manager, worker1, worker2] = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
const join = (token: string): string => `docker swarm join --token ${token} swarm-manager:2377`;
const sampleToken = `SWMTKN-1-3${'a'.repeat(49)}-${'a'.repeat(25)}`;

const story: readonly (readonly [host: string, line: string, rule?: string, ...parts: string[]])[] = [
  [manager, 'docker node ls', 'no-swarm', 'docker swarm init'],
  [
    manager,
    'docker swarm init --advertise-addr 192.168.99.110',
    'wrong-advertised-address',
    'docker swarm leave --force',
    'docker swarm init --advertise-addr 192.168.99.101',
  ],
  [
    worker1,
    'docker swarm join --token WORKER_TOKEN 192.168.99.110:2377',
    'join-address-unknown',
    '192.168.99.101',
    'docker swarm leave',
    'swarm init',
  ],
  [worker1, 'docker swarm leave || true'],
  [manager, 'docker swarm leave --force'],
  [manager, 'docker swarm init'],
  [manager, join('WORKER_TOKEN'), 'join-on-manager', worker1],
  [manager, 'docker swarm leave', 'leave-on-manager'],
  [worker1, 'docker node ls', 'no-swarm', worker1, manager],
  [worker1, join(sampleToken), 'token-of-another-swarm', 'docker swarm join-token worker', manager],
  [worker1, join('SWMTKN-1-…'), 'token-refused', 'docker swarm join-token worker', manager],
  [worker1, join('WORKER_TOKEN')],
  [worker1, join('WORKER_TOKEN'), 'joined-already', worker1],
  [worker1, join('MANAGER_TOKEN'), 'joined-as-worker', `docker node promote ${worker1}`],
  [manager, join('WORKER_TOKEN'), 'join-on-manager', worker2],
  // Docker answers these two as if the worker were in no swarm.
  [worker1, 'docker network create -d overlay back', 'on-a-worker', manager],
  [worker1, 'echo "services: {web: {image: nginx}}" | docker stack deploy -c - blog', 'on-a-worker', manager],
  [worker1, 'docker swarm unlock-key', 'on-a-worker', manager],
  [manager, 'docker network create -d overlay back; docker service create -d --name web nginx'],
  [worker1, 'docker network inspect back', 'network-not-here', manager],
  // A second swarm, created by mistake
  [worker2, 'docker swarm init', 'second-swarm', manager, 'docker swarm leave --force'],
  [worker2, 'docker service ps web', 'in-separate-swarm', manager],
  [worker2, join('WORKER_TOKEN'), 'in-empty-swarm', 'docker swarm leave --force'],
  [worker2, 'docker service create -d --name precious nginx'],
  [worker2, join('WORKER_TOKEN'), 'already-in-a-swarm', worker2],
  [worker2, `docker swarm leave --force; ${join('WORKER_TOKEN')}`],
  [manager, join('WORKER_TOKEN'), 'joined-already', manager],
  // Nodes that are removed, or listed twice
  [manager, `docker node rm ${worker2}`, 'node-is-up', worker2, 'docker swarm leave'],
  [worker2, `docker swarm leave; ${join('WORKER_TOKEN')}; sleep 30`],
  [manager, 'docker node rm WORKER2_ID', 'wrong-twin', worker2],
  [manager, `docker node rm --force ${worker1}; sleep 1`],
  [worker1, join('WORKER_TOKEN'), 'no-longer-listed', 'docker swarm leave'],
  [worker1, `docker swarm leave; ${join('WORKER_TOKEN')}; sleep 5; docker swarm leave`],
  [manager, `docker node rm ${worker1}`, 'not-noticed-yet', worker1],
  // What can't be changed
  [manager, 'docker service create -d --name batch --mode replicated-job alpine'],
  [manager, 'docker service update -d --max-concurrent 2 batch', 'concurrency-is-fixed'],
  [manager, 'echo a | docker config create page -; echo b | docker config create next -'],
  [manager, 'echo b | docker config create page -', 'unused-data-is-fixed', 'docker config rm page'],
  [manager, 'docker service create -d --name site --config source=page,target=/page nginx'],
  [manager, 'echo b | docker config create page -', 'data-is-fixed', 'page'],
  [manager, 'docker service update --config-add source=next,target=/page site', 'target-taken', '--config-rm page'],
];

let lab: Lab;
beforeAll(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: false }), 'wrong-host'));
});

const cases = story.map(([host, line, rule, ...parts]) => ({ host, line, rule, parts }));

test.each(cases)('$host: $line', async ({ host, line, rule, parts }) => {
  const { swarm, hosts } = lab.view();
  const command = line
    .replace('WORKER_TOKEN', swarm?.workerToken ?? '')
    .replace('MANAGER_TOKEN', swarm?.managerToken ?? '')
    .replace('WORKER2_ID', hosts[worker2]!.swarm.nodeId);
  const { stdout, stderr } = await runCommand(lab, host, command);
  const found = diagnose({ command, host, output: stdout + stderr }, lab.view());
  expect(found?.rule, stderr).toBe(rule);
  for (const tip of Object.values(found?.message ?? {})) {
    for (const part of parts) expect(tip).toContain(part);
    for (const [risky] of tip.matchAll(/swarm leave|swarm init|--force/g)) expect(parts.join(' ')).toContain(risky);
  }
});
