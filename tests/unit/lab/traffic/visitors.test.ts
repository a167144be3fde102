import { expect, test } from 'vitest';
import { advanceTo, apply, createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

const second = 1_000_000;
const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'visitors');
const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];

const wait = (lab: Lab, seconds: number): Promise<void> => advanceTo(lab, lab.now + seconds * second);
const docker = (lab: Lab, line: string) => runCommand(lab, 'swarm-manager', `docker ${line}`);
const visits = (lab: Lab) => lab.view().visitors!.recent;

async function shop(options = '--replicas 3 -p 8080:80'): Promise<Lab> {
  const lab = createLab(header);
  await docker(lab, `service create -q --name shop ${options} demo/web:1.0`);
  lab.input({ type: 'visitors', port: 8080 });
  return lab;
}

test('visitors arrive at each host in turn, and every task answers some of them', async () => {
  const lab = await shop();
  await wait(lab, 4.25);
  const { swarm, requests } = lab.view();
  expect(visits(lab).map(({ entry }) => entry)).toEqual([...hosts, ...hosts, ...hosts]);
  expect(visits(lab).filter(({ failure }) => failure)).toEqual([]);
  const stops = visits(lab).flatMap((visit) => visit.stops);
  expect(new Set(stops.map(({ taskId }) => taskId))).toEqual(new Set(Object.keys(swarm!.tasks)));
  for (const { host, taskId, ...rest } of stops) {
    expect(swarm!.nodes[swarm!.tasks[taskId!]!.nodeId]!.hostname).toBe(host);
    expect(rest).toEqual({ service: 'shop', image: 'demo/web:1.0' });
  }
  expect(requests).toEqual([]);
});

test('they wait until the port is published', async () => {
  const lab = createLab(header);
  lab.input({ type: 'visitors', port: 8080 });
  await wait(lab, 5);
  expect(lab.view().visitors).toMatchObject({ state: 'waiting', recent: [] });
  await docker(lab, 'service create -q --name shop -p 8080:80 demo/web:1.0');
  expect(lab.view().visitors).toMatchObject({ state: 'arriving', entries: hosts });
});

test('they avoid a dead host, but the mesh sends some to its task until the manager notices', async () => {
  const lab = await shop();
  const { swarm } = lab.view();
  const lost = Object.values(swarm!.tasks).find(({ nodeId }) => swarm!.nodes[nodeId]!.hostname === 'swarm-worker1')!;
  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await wait(lab, 9);
  const failed = visits(lab).filter(({ failure }) => failure);
  expect(lab.view().visitors!.entries).toEqual(['swarm-manager', 'swarm-worker2']);
  expect(failed.length).toBeGreaterThan(2);
  const address = lost.networks[0]!.addresses[0]!.replace(/\/.*/, '');
  for (const visit of failed)
    expect(visit).toMatchObject({ failure: 'timed out', stops: [{ host: 'swarm-worker1', address }] });
  await wait(lab, 30);
  expect(
    visits(lab)
      .slice(-20)
      .filter(({ failure }) => failure),
  ).toEqual([]);
});

test('visitors who know only one host fail when it dies', async () => {
  const lab = await shop();
  lab.input({ type: 'visitors', port: 8080, hosts: ['swarm-worker1'] });
  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await wait(lab, 40);
  expect(visits(lab).at(-1)).toMatchObject({ entry: 'swarm-worker1', failure: 'timed out', stops: [] });
});

test.each([
  ['stop-first', true],
  ['start-first', false],
])('a %s update of a single replica refuses visitors: %s', async (order, hasGap) => {
  const lab = await shop('-p 8080:80');
  await wait(lab, 1);
  await docker(lab, `service update -q --update-order ${order} --image demo/web:1.1 shop`);
  const seen = new Set(visits(lab).map(({ failure, stops }) => failure ?? stops[0]!.image));
  expect([...seen]).toEqual(['demo/web:1.0', ...(hasGap ? ['refused'] : []), 'demo/web:1.1']);
  expect(lab.view().visitors!.failed).toBe(visits(lab).filter(({ failure }) => failure).length);
});

test('a request that a proxy passes on has both containers as its stops', async () => {
  const lab = createLab(header);
  const content = 'server { listen 80; server_name shop.test; location / { proxy_pass http://shop; } }\n';
  lab.input({ type: 'file.write', host: 'swarm-manager', path: '/root/site.conf', content });
  for (const line of [
    'network create -d overlay edge',
    'config create site site.conf',
    'service create -q --name shop --network edge demo/web:1.1',
    'service create -q --name proxy --network edge -p 80:80 --config source=site,target=/etc/nginx/conf.d/default.conf nginx',
  ])
    await docker(lab, line);
  lab.input({ type: 'visitors', port: 80, domain: 'shop.test' });
  await wait(lab, 1);
  expect(visits(lab)[0]!.stops).toMatchObject([{ service: 'proxy' }, { service: 'shop', image: 'demo/web:1.1' }]);
});

test('they stop when told to, and rest after ten minutes without an input', async () => {
  const lab = await shop();
  await wait(lab, 660);
  const last = visits(lab).at(-1)!;
  expect([lab.view().visitors!.state, last.id]).toEqual(['resting', 1199]);
  expect(visits(lab).length).toBeLessThanOrEqual(120);
  lab.input({ type: 'mark', name: 'anything' });
  await wait(lab, 0.25);
  expect([lab.view().visitors!.state, visits(lab).at(-1)!.id]).toEqual(['arriving', 1200]);
  lab.input({ type: 'visitors' });
  await wait(lab, 1);
  expect(lab.view()).not.toHaveProperty('visitors');
});

test('patches and a replay give the same visitors', async () => {
  const lab = await shop();
  let patched = lab.view();
  lab.output.subscribe((message) => {
    if (message.type === 'patch') patched = apply(patched, message.patches);
  });
  lab.input({ type: 'power', host: 'swarm-worker2', on: false });
  await wait(lab, 70);
  const copy = lab.blankCopy();
  copy.replay(lab.script().lines);
  await advanceTo(copy, lab.now);
  expect(lab.view().visitors!.failed).toBeGreaterThan(0);
  expect([patched.visitors, copy.view().visitors]).toEqual([lab.view().visitors, lab.view().visitors]);
});
