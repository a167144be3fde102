import { beforeEach, expect, test } from 'vitest';
import { DrawnLab, shapesIn, wordsIn, wordsOf } from './drawn-lab.ts';

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'] as const;
const [manager, first, second] = hosts;

let swarm: DrawnLab;
beforeEach(() => {
  swarm = DrawnLab.of(3);
});

test('a pending task stops at every node, and each says what it lacks', async () => {
  await swarm.run(
    `docker node update --label-add disk=hdd ${first}; docker node update --label-add disk=ssd ${second}`,
  );
  const create = 'docker service create -d --constraint node.labels.disk==ssd';
  await swarm.run(
    `${create} --name web --reserve-memory 3G nginx; ${create} --name db --reserve-memory 2G redis; sleep 3`,
  );
  expect(await swarm.run('docker service ps --no-trunc db')).toContain('insufficient resources on 1 node');
  const picture = await swarm.picture('placement');
  expect(picture.sentence).toBe('`db.1` is Pending: 2 nodes fail a constraint, and 1 node is short of memory.');
  expect(picture.links).toMatchObject(hosts.map((to) => ({ to, stops: 'at end' })));
  expect(wordsIn(picture, manager)).toContain('No disk label');
  expect(wordsIn(picture, first)).toContain('disk=hdd');
  expect(shapesIn(picture, second).find(({ is }) => is === 'cells')).toMatchObject({
    cells: [
      { text: 'web', weight: 75 },
      { look: 'empty', weight: 25 },
    ],
  });
  expect(wordsOf((await swarm.picture('placement', { subject: 'web' })).above).join()).toContain('new task of web');
  const withheld = await swarm.picture('placement', { withheld: true });
  expect(
    [withheld.sentence, ...wordsOf(withheld.above), ...hosts.flatMap((host) => wordsIn(withheld, host))].join(),
  ).not.toMatch(/disk|memory|free/);
});

test.each([
  ['--replicas 4 --replicas-max-per-node 1', 'At the limit of 1'],
  ['--replicas 4 -p mode=host,published=80,target=80', 'Port 80/tcp taken'],
  ['--reserve-cpu 64 --reserve-memory 1G', 'CPU free of'],
  ['--generic-resource gpu=1', 'gpu: 0 free of 0'],
  ['--constraint node.disk==ssd', 'No such key: node.disk'],
])('with %s, a node fails exactly that requirement', async (options, words) => {
  await swarm.run(`docker service create -d --name web ${options} nginx; sleep 3`);
  const failed = shapesIn(await swarm.picture('placement'), first).filter(
    (shape) => 'icon' in shape && shape.icon === 'cross',
  );
  expect(wordsOf(failed)).toEqual([expect.stringContaining(words)]);
});

test('a decision is played with the nodes as the scheduler saw them', async () => {
  await swarm.run(
    'docker service create -q --name web --replicas 2 --replicas-max-per-node 1 nginx; docker service scale web=3',
  );
  const host = /web\.3 (\S+)/.exec(await swarm.run("docker service ps web --format '{{.Name}} {{.Node}}'"))![1]!;
  const compared = await swarm.picture('placement', { step: 2 });
  expect(wordsIn(compared, host)).toEqual(
    expect.arrayContaining(['Below the limit: 0 of 1', 'Had 0 of this service before web.3']),
  );
  expect(compared.links!.filter(({ stops }) => !stops)).toMatchObject([{ to: host }]);
  const placed = await swarm.picture('placement');
  expect(wordsIn(placed, host)).toContain('At the limit of 1');
  expect(placed.sentence).toContain('a new task would stay Pending');
  expect(placed.event!.steps[2]).toBe(`\`web.3\` went to \`${host}\`, the only node that qualified.`);
});

test('a node that comes back stays empty until there is a new task', async () => {
  const set = (availability: string): string => `docker node update --availability ${availability} ${first}`;
  await swarm.run(`${set('drain')}; docker service create -q --name web --replicas 4 nginx; ${set('active')}; sleep 9`);
  const idle = await swarm.picture('placement');
  expect(idle.sentence).toContain(`\`${first}\` has no task`);
  expect(idle.event).toBeUndefined();
  await swarm.run('docker service scale web=5');
  expect((await swarm.picture('placement')).sentence).toContain(`\`${first}\`, which had the fewest`);
});

test('a preference counts the tasks of each value', async () => {
  for (const host of hosts)
    await swarm.run(`docker node update --label-add rack=${host === second ? 'b' : 'a'} ${host}`);
  await swarm.run('docker service create -q --name web --replicas 4 --placement-pref spread=node.labels.rack nginx');
  expect(wordsIn(await swarm.picture('placement'), first)).toEqual(
    expect.arrayContaining(['rack=a has 2 tasks in all', '1 task of web']),
  );
});

test('a global service’s own task doesn’t count against its node', async () => {
  await swarm.run(
    'docker service create -q --name agent --mode global --constraint node.role==worker -p mode=host,published=80,target=80 nginx',
  );
  expect((await swarm.picture('placement')).links).toMatchObject([{ to: first }, { to: second }]);
});

test('a memory limit is drawn below the nodes', async () => {
  await swarm.run('docker service create -q --name web --limit-memory 64M nginx');
  const { below } = await swarm.picture('placement');
  expect(wordsOf(below)).toEqual([expect.stringContaining('limited to 64\u00a0MiB')]);
});

test("a node that was paused after the tasks were placed doesn't get the credit", async () => {
  await swarm.run(
    `docker service create -q --name web --replicas 2 nginx; docker node update --availability pause ${second}`,
  );
  expect((await swarm.picture('placement')).sentence).not.toContain('is paused');
});
