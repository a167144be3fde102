import { expect, test } from 'vitest';
import { judgeAfterEach } from './in-lab.ts';

test('service.mode', async () => {
  expect(
    await judgeAfterEach(
      '{ service: web, mode: global }',
      'true',
      'docker service create -d --name web nginx',
      'docker service rm web; docker service create -d --name web --mode global nginx',
    ),
  ).toEqual(["There's no service named `web`.", '`web` is in `replicated` mode, but it should be `global`.', 'met']);
});

test('swarm.engine-version names the first node that differs, unless it is excepted', async () => {
  const check = 'swarm: { engine-version: 27.5.1, except: swarm-manager }';
  expect(await judgeAfterEach(check, 'true')).toEqual(['`swarm-worker1` is still running Engine `28.2.2`.']);
});

test('service.stable-for holds once the service has had time to settle', async () => {
  const commands = ['true', 'docker service create -d --name web nginx', 'docker service update -d --force web'];
  expect(await judgeAfterEach('{ service: web, stable-for: 10s }', ...commands)).toEqual([
    "There's no service named `web`.",
    'met',
    'met',
  ]);
});

test('requests.answered-by tells a request that got no answer from one that was never sent', async () => {
  const create = 'docker service create -q --network app --constraint';
  const ask = 'docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api';
  expect(
    await judgeAfterEach(
      '{ requests: api, from: client, answered-by: 1 }',
      `docker network create -d overlay app; ${create} node.role==worker --name api nginx
       ${create} node.role==manager --name client alpine sleep 1d`,
      `iptables -A OUTPUT -p udp --dport 4789 -j DROP; ${ask}`,
      `iptables -F OUTPUT; ${ask}`,
    ),
  ).toEqual(["`client` hasn't sent a request to `api` yet.", "`client`'s request to `api` got no answer.", 'met']);
});

test('a missing service is told apart from one whose name differs only in case or separators', async () => {
  const commands = ['global_web2', 'Global-web'].map((name) => `docker service create -d --name ${name} nginx`);
  for (const check of ['{ service: global_web }', '{ service: global_web, mode: global }'])
    expect(await judgeAfterEach(check, ...commands)).toEqual([
      "There's no service named `global_web`.",
      'The service is named `Global-web`, but it should be `global_web`.',
    ]);
});

test('container.host points to a container on another host, or with almost the right name', async () => {
  expect(await judgeAfterEach('{ container: web, host: swarm-worker1 }', 'docker run -d --name web nginx')).toEqual([
    '`web` is running on `swarm-manager`, not on `swarm-worker1`.',
  ]);
  expect(await judgeAfterEach('{ container: web, host: swarm-manager }', 'docker run -d --name Web nginx')).toEqual([
    'The container is named `Web`, but it should be `web`.',
  ]);
});

test('container.host sends the learner to the logs only after an error', async () => {
  const commands = ['docker run --name web alpine false', 'docker rm web; docker run --name web alpine true'];
  expect(await judgeAfterEach('{ container: web, host: swarm-manager }', ...commands)).toEqual([
    'The container `web` has stopped. Its logs may say why.',
    'The container `web` has stopped. Remove it with `docker rm -f web` before you run another with that name.',
  ]);
});

test("node.advertises tells a manager's own address from a mistyped one", async () => {
  const init = 'docker swarm leave --force; docker swarm init --advertise-addr';
  expect(
    await judgeAfterEach('{ node: swarm-manager, advertises: own }', `${init} 192.168.99.10`, `${init} 192.168.99.101`),
  ).toEqual(['`swarm-manager` advertises `192.168.99.10`, but its address is `192.168.99.101`.', 'met']);
});
