import { beforeEach, expect, test } from 'vitest';
import { isUndelivered } from '../../../../src/ui/lab/diagrams/routes/story.ts';
import { browse, Site } from './site.ts';

let site: Site;
beforeEach(async () => {
  site = await Site.create();
});

test.each(['nginx', 'Traefik'])(
  'concurrent requests with the same answer each have their own decision of %s',
  async (proxy) => {
    await site.service('web', '--replicas 2 nginx');
    await (proxy === 'nginx' ? site.nginx('location / { proxy_pass http://tasks.web; }') : site.traefik());
    await site.run(
      'docker service update -q --constraint-add node.role==manager web; docker service update -q --force proxy; sleep 3',
    );
    await site.wait(1, browse('swarm-worker1', 'a'), browse('swarm-worker1', 'b'));
    const journeys = site.journeys('browser');
    expect(journeys.map(({ status }) => status)).toEqual([200, 200]);
    const chosen = site.journeys('app').map(({ to }) => `${to}:80`);
    expect(new Set(chosen).size).toBe(2);
    expect(journeys.map(({ decision }) => decision?.server)).toEqual(chosen);
  },
);

test('concurrent failures each have their own onward request', async () => {
  await site.service('web', 'nginx');
  await site.nginx('location /81 { proxy_pass http://web:81; } location /82 { proxy_pass http://web:82; }');
  await site.wait(1, browse('swarm-manager/81'), browse('swarm-manager/82'));
  expect(site.journeys('browser').map(({ onward }) => onward?.port)).toEqual([81, 82]);
  expect(site.journeys('browser').map(({ decision }) => isUndelivered(decision!))).toEqual([true, true]);
});

test('a background request that fails meanwhile doesn’t explain a 500', async () => {
  await site.nginx('return 500;', `sh -c 'while sleep 0.1; do curl -s db; done & exec nginx -g "daemon off;"'`);
  const { fabric } = site.lab.cluster;
  fabric.impair([fabric.lane('swarm-manager', 'swarm-worker1')], { latency: 200_000 });
  await site.wait(2, browse('swarm-manager'), browse('swarm-worker1'));
  expect(site.journeys('app').at(-1)).toMatchObject({ to: 'db' });
  const failure = { status: 500, onward: undefined };
  expect(site.journeys('browser')).toMatchObject([failure, failure]);
});

test('an app’s own 502 was delivered by the proxy, and is explained by the app’s request', async () => {
  await site.service('web', 'demo/api:1');
  await site.nginx('location / { proxy_pass http://web; }');
  await site.wait(1, browse('swarm-manager'));
  const { decision } = site.journeys('browser')[0]!;
  expect([decision!.status, isUndelivered(decision!)]).toEqual([502, false]);
  expect(site.journeys('app').at(-1)).toMatchObject({ status: 502, onward: { to: 'db' } });
});

test('journeys and pages name their entries in the view', async () => {
  await site.service('web', '-p 80:80 nginx');
  const pages: unknown[] = [];
  site.lab.output.subscribe((message) => message.type === 'request.done' && pages.push(message.requestId));
  await site.wait(1, browse('nowhere'), browse('swarm-manager'));
  await site.wait(1, { type: 'request', id: 'preview', url: 'swarm-manager', preview: true });
  await site.run('ping -c 1 swarm-worker1; curl swarm-worker1:81; curl swarm-worker1');
  expect(pages).toEqual([0, 1, undefined]);
  expect(site.lab.cluster.journal.recent.map(({ requestId }) => requestId)).toEqual([0, 1, undefined, 2, 3]);
  expect(site.lab.view().requests.map(({ id }) => id)).toEqual([0, 1, 2, 3]);
});

test.each([
  ['the routing mesh', 'host', 'swarm-worker1:8080', false],
  ['a port in host mode', 'host', 'swarm-worker1:9090', true],
  ['a virtual IP', 'exec', 'web', false],
  ['a task’s address', 'exec', 'tasks.web', true],
] as const)('a request to %s has the sender that the server logs', async (_, origin, address, isKept) => {
  await site.service('web', '-p 8080:80 -p mode=host,published=9090,target=80 --constraint node.role==worker nginx');
  await site.run('docker run -d --name client --network edge alpine sleep 1d; sleep 3');
  const own =
    origin === 'host'
      ? site.lab.view().hosts['swarm-manager']!.address
      : await site.run("docker inspect -f '{{.NetworkSettings.Networks.edge.IPAddress}}' client");
  await site.run(`${origin === 'host' ? '' : 'docker exec client'} wget -qO- ${address}`);
  const [seen] = (await site.run('docker service logs --raw web 2>&1 | grep GET')).split(' ');
  expect(site.journeys(origin).at(-1)!.sender).toEqual({ own, seen });
  expect(own === seen).toBe(isKept);
});

test('a request that reaches no target has no sender', async () => {
  await site.service('web', '-p 80:80 --constraint node.role==worker nginx');
  await site.run(
    'iptables -A OUTPUT -p udp --dport 4789 -j DROP; curl -m 1 swarm-manager; curl nowhere; curl swarm-worker1:81',
  );
  expect(site.journeys('host').map(({ sender }) => sender)).toEqual([undefined, undefined, undefined]);
});
