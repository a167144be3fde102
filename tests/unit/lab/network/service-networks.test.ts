import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

let lab: Lab;
const run = async (line: string) => {
  const { stdout, stderr } = await runCommand(lab, 'swarm-manager', line);
  return stdout + stderr;
};
const states = (service: string) =>
  run(`sleep 3; docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' ${service}`);

beforeAll(async () => {
  lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'networks'));
  await run('docker network create -d overlay back');
});

describe("a service on the host's network", () => {
  it.each([
    ['-p 8080:80', 'cannot connect container to host network - container must be created in host network mode'],
    [
      '--network back',
      'container sharing network namespace with another container or host cannot be connected to any other network',
    ],
  ])('fails with %s too', async (more, problem) => {
    await run(`docker service create -d --name web --network host ${more} nginx`);
    expect(await states('web')).toContain(
      `"starting container failed: failed to set up container networking: ${problem}"`,
    );
    await run('docker service rm web');
  });

  it('runs with ports in host mode', async () => {
    await run('docker service create -d --name web --network host -p mode=host,published=80,target=80 nginx');
    expect(await states('web')).toMatch(/^Running/);
    await run('docker service rm web');
  });
});

it('a service can have the default bridge beside networks of the swarm', async () => {
  await run('docker service create -d --name web --network bridge --network back -p 8080:80 nginx; sleep 5');
  const networks = await run(
    'docker inspect -f "{{range \\$name, \\$_ := .NetworkSettings.Networks}}{{\\$name}} {{end}}" $(docker ps -q)',
  );
  expect(networks).toBe('back bridge ingress \n');
  expect(await run('curl -s localhost:8080')).toContain('nginx');
});

it('the network `none` is not for services', async () => {
  expect(await run('docker service create --network none nginx')).toBe(
    'Error response from daemon: network none not found\n',
  );
});

it('an overlay network whose subnet is taken has no driver until it is free', async () => {
  await run('docker network create -d overlay --subnet 10.7.0.0/24 first');
  await run('docker network create -d overlay --subnet 10.7.0.0/24 clash');
  const row = `docker network ls --filter name=clash --format '{{.Name}} {{printf "%q" .Driver}}'`;
  expect(await run(row)).toBe('clash ""\n');
  expect(await run('docker network ls -q --filter driver=overlay --filter name=clash')).toBe('');
  expect(await run("docker network inspect -f '{{json .IPAM}} {{json .Options}}' clash")).toBe(
    '{"Driver":"","Options":null,"Config":null} null\n',
  );
  await run('docker network rm first; docker network create -d overlay another');
  expect(await run(row)).toBe('clash "overlay"\n');
});
