import { beforeEach, expect, test } from 'vitest';
import { allWords, DrawnLab, flattened, shapesIn, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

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
  expect(shapesIn(picture, second).find(({ is }) => is === 'gauge')).toMatchObject({
    amounts: [{ share: 0.75, colour: picture.above!.flatMap((each) => (each.is === 'choice' ? each.colour : []))[0] }],
    request: { share: 0.5, tone: 'bad' },
    label: expect.stringMatching(/^1(\.0)?\sGiB of memory unreserved$/) as string,
  });
  const settled = await swarm.picture('placement', { subject: 'web' });
  expect(settled.specified).toBe('web');
  expect(wordsOf(settled.above)).toContain('A task needs a node with disk==ssd');
  expect(shapesIn(settled, second).find(({ is }) => is === 'gauge')).toMatchObject({ request: undefined });
  const withheld = await swarm.picture('placement', { withheld: true });
  expect(allWords(withheld).join()).not.toMatch(/disk|memory|free|reserve|GiB/);
});

test.each([
  ['--replicas 4 --replicas-max-per-node 1', 'At the limit of 1'],
  ['--replicas 4 -p mode=host,published=80,target=80', 'Port 80/tcp taken'],
  ['--reserve-cpu 64 --reserve-memory 1G', 'CPU free of'],
  ['--generic-resource gpu=1', 'gpu: 0 free of 0'],
  ['--constraint node.disk==ssd', 'No such key: node.disk'],
])('with %s, a node fails exactly that requirement', async (options, words) => {
  await swarm.run(`docker service create -d --name web ${options} nginx; sleep 3`);
  const failed = (await swarm.picture('placement')).hosts![first]!.shelf!.filter((finding) =>
    flattened([finding]).some(
      (shape) => (shape.is === 'gauge' ? shape.request?.tone : 'tone' in shape && shape.tone) === 'bad',
    ),
  );
  expect(failed.map(({ label }) => label!.replaceAll('`', ''))).toEqual([expect.stringContaining(words)]);
});

test('a key that Docker doesn’t know is drawn differently from a label that is missing', async () => {
  const drawn = [];
  for (const key of ['node.disk', 'node.labels.disk']) {
    await swarm.run(`docker service create -d --constraint ${key}==ssd nginx; sleep 3`);
    drawn.push(wordsIn(await swarm.picture('placement'), first)[0]);
  }
  expect(drawn).toEqual(['node.disk?', 'disk=']);
});

test('a decision is played with the nodes as the scheduler saw them', async () => {
  await swarm.run(
    'docker service create -q --name web --replicas 2 --replicas-max-per-node 1 nginx; docker service scale web=3',
  );
  const host = /web\.3 (\S+)/.exec(await swarm.run("docker service ps web --format '{{.Name}} {{.Node}}'"))![1]!;
  const compared = await swarm.picture('placement', { step: 2 });
  expect(wordsIn(compared, host)).toEqual(
    expect.arrayContaining(['Below the limit: 0 of 1', 'web ×0', 'No task of web']),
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
  const picture = await swarm.picture('placement');
  expect(picture.frames).toEqual([
    { hosts: [manager, first], text: '`rack=a`', count: 2 },
    { hosts: [second], text: '`rack=b`', count: 2 },
  ]);
  expect(workloadsIn(picture, first)).toMatchObject([{ owner: 'web' }]);
  expect((await swarm.picture('placement', { withheld: true })).frames).toBeUndefined();
  await swarm.run(`docker node update --label-rm rack ${second}`);
  expect((await swarm.picture('placement')).frames![1]).toEqual({ hosts: [second], text: 'No `rack` label', count: 2 });
});

test('a global service’s own task doesn’t count against its node', async () => {
  await swarm.run(
    'docker service create -q --name agent --mode global --constraint node.role==worker -p mode=host,published=80,target=80 nginx',
  );
  expect((await swarm.picture('placement')).links).toMatchObject([{ to: first }, { to: second }]);
});

test('a memory limit is drawn in the spec, and takes no room on a node', async () => {
  await swarm.run('docker service create -q --name web --limit-memory 64M nginx');
  const picture = await swarm.picture('placement');
  expect(wordsOf(picture.above).slice(-2)).toEqual([
    'limit 64\u00a0MiB',
    expect.stringContaining('limited to 64\u00a0MiB'),
  ]);
  expect(hosts.flatMap((host) => picture.hosts![host]!.shelf)).toEqual([]);
});

test("a node that was paused after the tasks were placed doesn't get the credit", async () => {
  await swarm.run(
    `docker service create -q --name web --replicas 2 nginx; docker node update --availability pause ${second}`,
  );
  expect((await swarm.picture('placement')).sentence).not.toContain('is paused');
});
