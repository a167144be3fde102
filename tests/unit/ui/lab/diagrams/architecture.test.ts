import { beforeEach, expect, test } from 'vitest';
import type { Picture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { DrawnLab, wordsOf } from './drawn-lab.ts';

let lab: DrawnLab;
beforeEach(async () => {
  lab = DrawnLab.of(2);
  await lab.run('docker network create -d overlay back; docker network create -d overlay other');
  await lab.run('printf x | docker secret create password -');
  await lab.run(
    'docker service create -q --name api --network back --secret password --mount src=files,dst=/data nginx',
  );
});

const caller = (name: string, target: string, options = ''): Promise<string> =>
  lab.run(
    `docker service create -q --name ${name} --init --network back ${options} alpine ` +
      `sh -c 'while :; do wget -qO- -T 2 ${target}; sleep 3; done'; sleep 4`,
  );

const columnsOf = ({ columns }: Picture): string[][] => columns!.map((shapes) => wordsOf(shapes));

test('visitors come in on the left, and callers stand before what they call', async () => {
  await caller('web', 'api', '-p 8080:80');
  await caller('backup', 'api');
  const picture = await lab.picture('architecture');
  expect(columnsOf(picture)).toEqual([
    [':8080', 'Port 8080', 'web', '1/1', 'backup', '1/1'],
    ['api', '1/1', 'password', 'files'],
  ]);
  expect(picture.links!.map(({ label }) => label)).toEqual(['`back`', '`back`']);
  expect(picture.sentence).toBe('`web` calls `api`; `backup` calls `api`.');
});

test("sharing a network is no call, and neither is the learner's own request", async () => {
  await lab.run(
    'docker service create -q --name idle --init --network back --constraint node.role==manager alpine sleep 999',
  );
  expect(await lab.run('docker exec $(docker ps -q -f name=idle) wget -qO- api')).toContain('nginx');
  expect((await lab.picture('architecture')).links).toEqual([]);
});

test('a call that fails is drawn to the service that it was meant for, until one works', async () => {
  await caller('web', 'api');
  await lab.run('docker service update -q --network-rm back --network-add other api; sleep 10');
  expect((await lab.picture('architecture')).sentence).toBe('`web` can’t reach `api`, because they share no network.');
  await lab.run('docker service update -q --network-add back api; docker service scale api=0; sleep 10');
  expect((await lab.picture('architecture')).sentence).toContain('couldn’t reach `api`');
  await lab.run('docker service scale api=1; sleep 10');
  expect((await lab.picture('architecture')).links).toMatchObject([{ tone: 'accent' }]);
});

test('services that call each other are both drawn, and none is while the details are withheld', async () => {
  await caller('one', 'two');
  await caller('two', 'one');
  expect(columnsOf(await lab.picture('architecture')).join()).toMatch(/one,1\/1.*two,1\/1/);
  expect((await lab.picture('architecture', { withheld: true })).columns).toBeUndefined();
});

test("a dead host's tasks aren't counted, even before the manager has noticed", async () => {
  await lab.run('docker service create -q --name web --mode global nginx');
  await lab.run('docker service update -q --constraint-add node.role==manager api');
  await lab.wait(1, { type: 'power', host: 'swarm-worker1', on: false });
  const picture = await lab.picture('architecture');
  expect(columnsOf(picture).join()).toContain('web,1/2');
  expect(picture.sentence).toBe('1 of the 2 tasks of `web` is running.');
});

test('a database in a standalone container is drawn with its host, also once it has stopped answering', async () => {
  const lab = DrawnLab.of(2);
  await lab.run(
    'docker run -d --name orders -p 5432:5432 -e POSTGRES_HOST_AUTH_METHOD=trust postgres:16; sleep 9',
    'swarm-worker1',
  );
  await lab.run('docker service create -q --name shop -p 80:80 -e DB_HOST=192.168.99.102 demo/shop:1.0; sleep 15');
  await lab.run('curl -s 127.0.0.1/api/orders');
  const picture = await lab.picture('architecture');
  expect(picture.sentence).toBe('`shop` calls `orders`.');
  expect(wordsOf(picture.columns!.at(-1))).toEqual(['orders', 'swarm-worker1']);
  await lab.run('docker stop orders', 'swarm-worker1');
  await lab.run('curl -s 127.0.0.1/api/orders');
  expect((await lab.picture('architecture')).links).toMatchObject([{ to: 'swarm-worker1 orders', tone: 'bad' }]);
});
