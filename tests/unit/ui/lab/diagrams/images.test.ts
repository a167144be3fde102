import { beforeEach, expect, test } from 'vitest';
import { DrawnLab, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

const [manager, worker] = ['swarm-manager', 'swarm-worker1'];
const name = '127.0.0.1:5000/shop:1';

let lab: DrawnLab;
const build = (text: string): Promise<string> =>
  lab.run(`printf 'FROM nginx\\nENV BUILD=${text}\\n' | docker build -q -t ${name} -`);
const digestOf = (output: string): string => /digest: sha256:(\w{6})/.exec(output)![1]!;

beforeEach(async () => {
  lab = DrawnLab.of(2);
  await lab.run('docker service create --name registry -p 5000:5000 --constraint node.role==manager registry:2');
});

test('an image goes from the host that built it to the registry, and from there to the nodes', async () => {
  expect((await lab.picture('images')).sentence).toBe('No image has been built or pushed yet.');
  await build('one');
  const built = await lab.picture('images');
  expect(built.sentence).toBe('`shop:1` exists only on `swarm-manager`.');
  expect(wordsOf(built.above)).toEqual(['Registry on swarm-manager', 'empty']);

  const digest = digestOf(await lab.run(`docker push ${name}`));
  const pushed = await lab.picture('images');
  expect(wordsOf(pushed.above)).toEqual(['Registry on swarm-manager', 'shop:1', `@${digest}`, `digest ${digest}`]);
  expect(pushed.links!.map(({ from, label }) => [from, label])).toEqual([[manager, '↑ push']]);
  expect(wordsIn(pushed, worker)).toEqual([]);

  await lab.run(`docker service create --name shop --constraint node.role==worker ${name}`);
  const pulled = await lab.picture('images');
  expect(pulled.links!.filter(({ label }) => label === '↓ pull').map(({ to }) => to)).toEqual([worker]);
  expect(wordsIn(pulled, worker)).toContain(`digest ${digest}`);
  expect(pulled.sentence).toBe('The nodes that run `shop` have pulled `shop:1` from the registry.');
  expect(wordsIn(await lab.picture('images', { withheld: true }), worker)).toEqual([]);
});

test('a service keeps its digest when the tag is pushed again', async () => {
  await build('one');
  const old = digestOf(await lab.run(`docker push ${name}`));
  await lab.run(`docker service create --name shop --constraint node.role==worker ${name}`);
  await build('two');
  const next = digestOf(await lab.run(`docker push ${name}`));
  await lab.run('docker service update --force shop');
  const picture = await lab.picture('images');
  expect(wordsOf(picture.above)).toContain(`digest ${next}`);
  expect(workloadsIn(picture, worker).map(({ note }) => note)).toEqual([`@${old}`]);
  expect(picture.sentence).toBe('In the registry, `shop:1` now points to another build.');
});

test('a pull that fails ends in a cross', async () => {
  await build('one');
  await lab.run(`docker service create -d --name shop --constraint node.role==worker ${name}; sleep 3`);
  const picture = await lab.picture('images');
  expect(picture.links).toMatchObject([{ to: worker, stops: 'midway' }]);
  expect(picture.sentence).toBe('`swarm-worker1` couldn’t pull `shop:1` from the registry.');
});

test('only hosts that used the registry have a link to it', async () => {
  await lab.run(`ssh ${worker} "printf 'FROM nginx\\nENV BUILD=one\\n' | docker build -q -t shop:1 -"`);
  await lab.run('docker service create -d --name shop --constraint node.role==manager shop:1; sleep 3');
  expect((await lab.picture('images')).links).toEqual([]);
  await build('one');
  await lab.run(`docker push ${name}`);
  expect((await lab.picture('images')).links).toMatchObject([{ from: manager, label: '↑ push' }]);
});

test('a deployment from another host is marked on that host', async () => {
  await build('one');
  await lab.run(`docker push ${name}`);
  await lab.run(`docker -H ssh://root@${manager} service create -q --name shop --mode global ${name}`, worker);
  const picture = await lab.picture('images');
  expect(wordsIn(picture, worker)).toContain('Sent the spec to a manager');
});
