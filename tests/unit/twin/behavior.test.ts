// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { View } from '../../../src/lab/index.ts';
import { createLab, type Lab } from '../../../src/library/index.ts';
import { servicesAsImported, twinLine, twinOf } from '../../../src/twin/index.ts';

const recorded = (name: string): string =>
  readFileSync(new URL(`../../conformance/deploys/cases/${name}/swarm.json`, import.meta.url), 'utf8');

const replicas = async (lab: Lab): Promise<string[]> =>
  (await lab.run("docker service ls --format '{{.Name}} {{.Replicas}}'")).stdout.trim().split('\n');

test('a real swarm keeps its nodes, addresses, finished jobs and failing services', async () => {
  const twin = recorded('prod');
  const lab = createLab({ twin });
  expect(Object.keys(lab.view().swarm.services)).toHaveLength(13);
  expect(await replicas(lab)).toEqual(
    expect.arrayContaining([
      'gpu 0/1',
      'mon_migrate 0/2 (2/2 completed)',
      'mon_once 0/1',
      'mon_prune 0/0 (5/5 completed)',
      'rolled 0/2',
      'shop_db 1/1',
    ]),
  );
  const { nodes, services } = lab.view().swarm;
  expect(Object.values(nodes).map((n) => `${n.hostname} ${n.address} ${n.state} ${n.availability}`)).toEqual(
    expect.arrayContaining([
      'swarm-manager3 192.168.99.105 ready drain',
      'swarm-worker1 192.168.99.102 ready active',
      'swarm-worker2 192.168.99.103 down active',
    ]),
  );
  const web = Object.values(services).find(({ name }) => name === 'shop_web');
  expect(Object.values(web?.virtualIps ?? {})).toEqual(['10.0.0.7/24', '10.50.0.7/24', '10.0.1.11/24']);
  expect(servicesAsImported(twinOf(twin).header.twin!, lab.view() as View)).toMatchObject({ same: 13, total: 13 });
  await lab.run('docker service rollback -q rolled');
  expect(await replicas(lab)).toContain('rolled 2/2');
});

test('a rollback replaces the tasks', async () => {
  const lab = createLab({ twin: recorded('rollback') });
  const { stdout } = await lab.run(`s=$(docker service ls -q); docker service rollback -q $s > /dev/null
    docker service ps -f desired-state=running --format '{{.Image}}' $s`);
  expect(stdout).toBe('nginx:1.10\nnginx:1.10\n');
});

test.each([
  ['"Mode":{"Replicated"', '"Mode":null,"Other":{"Replicated"', 1],
  ['"Placement":{', '"Placement":{"Constraints":["odd"],', 0],
])('a description in which %s was edited to %s still opens', async (from, to, services) => {
  expect(recorded('rollback')).toContain(from);
  const lab = createLab({ twin: recorded('rollback').replaceAll(from, to) });
  await lab.advance(0);
  expect(Object.keys(lab.view().swarm.services)).toHaveLength(services);
});

test('failures, finished tasks and a paused update are read from the tasks', async () => {
  const original = createLab({ nodes: 2 });
  const create = 'docker service create -d --name';
  await original.run(`${create} crash alpine sh -c 'sleep 2; exit 3'; ${create} once --restart-condition none alpine true
    ${create} job --mode replicated-job alpine true; ${create} half --replicas 2 -e A=1 alpine sh -c 'test $A = 1 && sleep 1d'
    mkdir /srv/only; ${create} one --mode global --mount type=bind,src=/srv/only,dst=/d nginx
    sleep 10; docker service update -d --env-add A=2 half; sleep 60`);
  const lab = createLab({ twin: (await original.run(twinLine)).stdout });
  await lab.advance(20);
  const tasks = (service: string): string[] =>
    Object.values(lab.view().swarm.tasks).flatMap((task) =>
      task.serviceName === service ? `${task.state} ${task.error}`.trim() : [],
    );
  expect(tasks('crash')).toContain('failed task: non-zero exit (3)');
  expect([tasks('once'), tasks('job')]).toEqual([['complete'], ['complete']]);
  expect(tasks('half')).toEqual(expect.arrayContaining(['running', 'failed task: non-zero exit (1)']));
  expect(tasks('one')).toEqual(expect.arrayContaining(['running', expect.stringMatching(/^rejected .*\/srv\/only/)]));
  await lab.run('docker service rollback -q half; sleep 20');
  expect(await replicas(lab)).toContain('half 2/2');
});

describe('a service that needs what only its own hosts have', () => {
  /* Every free-form value contains the marker `zq9`. */
  const Labels = { note: 'zq9', 'traefik.http.routers.b.rule': 'Header(`Key`, `zq9`)' };
  const node = (ID: string, Addr: string, isLeader: boolean) => ({
    ID,
    Spec: { Role: isLeader ? 'manager' : 'worker', Availability: 'active', Labels: { ...Labels, zone: 'east' } },
    Description: {
      Hostname: ID,
      Platform: { Architecture: 'aarch64', OS: 'linux' },
      Resources: { GenericResources: [{ DiscreteResourceSpec: { Kind: 'gpu', Value: 2 } }] },
      Engine: { Labels, Plugins: ['Volume', 'Log'].map((Type) => ({ Type, Name: 'acme:latest' })) },
    },
    Status: { State: 'ready', Addr, Message: 'zq9' },
    ...(isLeader ? { ManagerStatus: { Leader: true } } : {}),
  });
  const volume = (Name: string) => ({
    ...{ Type: 'volume', Source: Name, Target: `/${Name}` },
    VolumeOptions: { Labels, DriverConfig: { Name, Options: { type: 'nfs', o: 'addr=zq9', device: ':/zq9' } } },
  });
  const Spec = {
    Name: 'db',
    Labels: { ...Labels, 'traefik.http.routers.a.rule': 'Host(`shop.example.com`)' },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: { Ports: [{ TargetPort: 5000, PublishedPort: 5000 }] },
    TaskTemplate: {
      ContainerSpec: {
        ...{ Image: 'postgres:16', Command: ['/zq9'], Args: ['-pzq9'], Env: ['A=zq9', 'zq9=='], Labels },
        ...{ User: 'zq9', Groups: ['zq9'], Dir: '/zq9', Hostname: 'zq9', Hosts: ['10.1.1.1 zq9'], Unheard: 'zq9' },
        ...{ DNSConfig: { Search: ['zq9'] }, Sysctls: { 'vm.odd': 'zq9' }, ReadOnly: true },
        Healthcheck: { Test: ['CMD', '/zq9'], Interval: 2e9 },
        Mounts: [{ Type: 'bind', Source: '/opt/x', Target: '/etc/passwd' }, volume('local'), volume('acme')],
      },
      Resources: { Reservations: { GenericResources: [{ DiscreteResourceSpec: { Kind: 'gpu', Value: 1 } }] } },
      Placement: { Platforms: [{ Architecture: 'arm64', OS: 'linux' }] },
      Networks: [{ Target: 'net', Aliases: ['db'], DriverOpts: { a: 'zq9' } }],
      LogDriver: { Name: 'acme', Options: { url: 'zq9' } },
    },
  };
  const network = { Scope: 'swarm', Driver: 'overlay', Labels, Options: { a: 'zq9' } };
  const twin = JSON.stringify([
    ...[node('a', '10.1.0.5', true), node('b', '203.0.113.7', false)],
    { ...network, Id: 'net', Name: 'net', IPAM: { Options: { a: 'zq9' } } },
    { ...network, Id: 'in', Name: 'in', Ingress: true, IPAM: { Config: [{ Subnet: '10.11.0.0/16' }] } },
    { ID: 's', Spec, PreviousSpec: Spec, UpdateStatus: { State: 'completed', Message: 'zq9' } },
    { ID: 'c', Spec: { Name: 'conf', Labels, Data: btoa('zq9') } },
    { ID: 'k', Spec: { Name: 'key', Labels, Driver: { Name: 'vault', Options: { a: 'zq9' } } } },
    { ID: 't', Name: 'db.1', Node: 'b', DesiredState: 'Running', CurrentState: 'Running 2 days ago' },
    { ID: 'u', Name: 'db.2', Node: 'b', DesiredState: 'Shutdown', CurrentState: 'Failed 9 days ago', Error: 'zq9' },
  ]);

  test.each([false, true])('stays healthy (showValues: %s)', async (showValues) => {
    const lab = createLab({ twin, showValues });
    expect(await replicas(lab)).toEqual(['db 1/1']);
    await lab.run(`docker node update --availability drain b; docker service scale -d db=2; sleep 20
      docker service update -d --env-add B=1 db; sleep 40`);
    expect(await replicas(lab)).toEqual(['db 2/2']);
    expect(Object.values(lab.view().swarm.tasks).filter(({ error }) => error && !/left-out|zq9/.test(error))).toEqual(
      [],
    );
    expect((await lab.run('curl -s 203.0.113.7:5000')).stdout).toContain('stand-in for db');
  });

  test('gives none of its values away', async () => {
    const everything = async (showValues: boolean): Promise<string> => {
      const lab = createLab({ twin, showValues });
      const { stdout } = await lab.run(`${twinLine}; docker config inspect --pretty conf; docker service logs db`);
      return JSON.stringify([stdout, lab.view(), lab.script(), twinOf(twin, { keepValues: showValues })]);
    };
    const shown = await everything(false);
    expect(shown).not.toMatch(new RegExp(`zq9|${btoa('zq9')}`));
    expect(shown).toMatch(/"zone":"east".*Host\(`shop.example.com`\)/);
    expect(await everything(true)).toContain('-pzq9');
  });
});
