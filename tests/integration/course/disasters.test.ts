import { expect, test } from 'vitest';
import {
  advanceTo,
  createLab,
  headerOf,
  runCommand,
  topologyOf,
  type Drill,
  type DrillView,
  type Lab,
  type View,
} from '../../../src/lab/index.ts';
import { runProbes } from '../../../src/lab/run/probe.ts';
import { isInput } from '../../../src/lab/script/valid-input.ts';
import { survives, type Allowance } from '../../../src/lessons/checks/definitions/drills.ts';
import { runWork, second } from './lesson-lab.ts';

const title = { en: '{host} is hit', ko: '{host} 장애' };

/** A shop whose database is on `swarm-worker2`. */
async function shopWith(flags: string, ...lines: string[]): Promise<Lab> {
  const lab = createLab(headerOf({ ...topologyOf({ nodes: 3, managers: 1, swarm: true }), engine: 29 }, 'disasters'));
  const setup = [
    'docker network create -d overlay data',
    'docker service create -q --name db --network data -e POSTGRES_HOST_AUTH_METHOD=trust --mount src=orders,dst=/var/lib/postgresql/data --constraint node.hostname==swarm-worker2 postgres:16',
    `docker service create -q --name web --network data -p 80:80 -e DB_HOST=db ${flags} demo/shop:1.0`,
    ...lines,
    'sleep 15',
  ];
  for (const line of setup) expect(await runCommand(lab, 'swarm-manager', line)).toMatchObject({ exit: 0 });
  return lab;
}

/** Carries out a drill, and returns its report with the verdict that a learner would read. */
async function staged(
  lab: Lab,
  parts: Partial<Drill>,
  allowed: Partial<Allowance> = {},
): Promise<DrillView & { verdict: string; left: View }> {
  const drill = { port: 80, expect: 'Little Teapot', orders: '/api/orders', before: [], events: [], ...parts };
  expect(isInput({ type: 'drill', drill })).toBe(true);
  lab.input({ type: 'drill.request' });
  await advanceTo(lab, lab.now + second);
  const [result] = await runWork(runProbes(lab, [{ type: 'drill', drill }]));
  const [now, report] = [lab.view(), result!.drill!];
  const judge = survives('test', drill, { lost: 0, ...allowed }).begin(now);
  const { message } = judge({ now, answers: new Map(), resultOf: () => result });
  return { ...report, left: result!.afterDrill!, verdict: message?.en.replaceAll('`', '') ?? 'passed' };
}

const outages: Partial<Drill> = {
  each: { except: '@db' },
  events: [{ title, power: { host: '*', on: false }, wait: 25 * second }],
};

test('each node dies in turn, except the one that is spared, and the limit applies to each turn', async () => {
  const lab = await shopWith('--mode global');
  const { left, verdict } = await staged(lab, outages, { noticed: 20 });
  expect(Object.values(left.hosts).filter(({ powered }) => !powered)).toHaveLength(1);
  expect(verdict).toBe('passed');
  expect((await staged(lab, { ...outages, each: {} }, { noticed: 20 })).verdict).toContain(
    'When swarm-worker2 went down',
  );
});

test('a shop that depends on one node is told which', async () => {
  const lab = await shopWith('--constraint node.hostname==swarm-worker1');
  expect((await staged(lab, outages, { noticed: 20 })).verdict).toContain('When swarm-worker1 went down');
});

test('a fire finds the database, and its orders are gone even if the host is switched on again', async () => {
  const lab = await shopWith('--constraint node.role==manager');
  const events = [
    { title, power: { host: '@db', on: false }, losesDisk: true, erasesDisk: true, wait: 5 * second },
    { title, power: { host: '@db', on: true }, wait: 40 * second },
  ];
  const { lostDisks, isOldestLost } = await staged(lab, { events });
  expect(lostDisks).toEqual(['swarm-worker2']);
  expect(isOldestLost).toBe(true);
});

test('an event that is about a service that is not running says so', async () => {
  const events = [{ title, power: { host: '@cache', on: false } }];
  expect((await staged(await shopWith(''), { events })).verdict).toContain('no task of cache was running');
});

test.each([
  ['pg_dump -h db -U postgres | gzip > /b/$(date +%s).gz', 40, 0],
  ['psql -h db -U postgres -c "select * from orders" > /b/orders', 70, 25],
  ['pg_dump -h db -U postgres > /b/orders', 300, 0],
  ['pg_dump -h db -U postgres > /b/orders', 300, 200],
])('the worst moment for `%s` every %i s is found after a head start of %i s', async (command, interval, offset) => {
  const script = `while :; do ${command}; date +%s > /b/time; sleep ${interval}; done`;
  const backup = `docker service create -q --name backup --network data --mount src=backups,dst=/b --constraint node.role==manager postgres:16 sh -c '${script}'`;
  const lab = await shopWith('', backup, `sleep ${offset}`);
  const run = 'echo $(( $(date +%s) - $(cat /var/lib/docker/volumes/backups/_data/time) ))';
  const { log } = await staged(lab, { events: [{ title, beforeBackupOf: 'db', run, log: true }] });
  expect(Number(log![0])).toBeGreaterThan(Math.min(interval, 120) - 6);
});

test.each([
  ['--replicas 2 --limit-memory 128M', 'passed'],
  ['--replicas 2', 'ran out of memory'],
  ['--replicas 2 --limit-memory 128M --restart-delay 24h', 'no working replacement'],
  ['--replicas 2 --limit-memory 128M --restart-condition none', 'no working replacement'],
])('a leak in a service with %s: %s', async (flags, outcome) => {
  const lab = await shopWith(flags);
  const { verdict, left } = await staged(lab, { events: [{ title, leak: 'web', wait: 10 * second }] });
  expect(verdict).toContain(outcome);
  expect(Object.values(left.swarm!.tasks).some(({ exitCode }) => exitCode === 137)).toBe(true);
});

test('a leak grows for all to see, up to the limit', async () => {
  const lab = await shopWith('--limit-memory 128M');
  const drill = {
    port: 80,
    expect: 'Little Teapot',
    orders: '/api/orders',
    before: [],
    events: [{ title, leak: 'web' }],
  };
  lab.input({ type: 'drill', drill });
  const shown = new Set<number>();
  while (!lab.view().drill?.end) {
    const [, used] = /^web\.1 (\d+)MiB \/ 128MiB$/.exec(lab.view().drill?.output ?? '') ?? [];
    if (used) shown.add(Number(used));
    await advanceTo(lab, lab.now + second);
  }
  expect(shown.size).toBeGreaterThan(2);
  expect(Math.max(...shown)).toBeGreaterThan(64);
});

test('the storefront has a page that worked, and what the latest unlucky customer ran into', async () => {
  const lab = await shopWith('');
  const events = [{ title, run: 'docker service update -q --image demo/shop:2.0 web', wait: 15 * second }];
  lab.input({ type: 'drill', drill: { port: 80, expect: 'Little Teapot', orders: '/api/orders', before: [], events } });
  await advanceTo(lab, Infinity, () => lab.drill?.view.end !== undefined);
  expect(lab.view().drill!.storefront).toMatchObject({
    page: { body: expect.stringContaining('Kettle') },
    trouble: { failure: 'error', page: { body: expect.stringContaining('checkout') } },
  });
});

test("an event's own sentence explains its failure, with the command's output", async () => {
  const unmet = { en: 'The blog said {output}.', ko: '블로그의 응답: {output}' };
  const events = [{ title, run: 'echo 404; false', unmet }];
  expect((await staged(await shopWith(''), { events })).verdict).toBe('The blog said 404.');
});

test('without a swarm, every host has its turn, so that a single container does not pass', async () => {
  const lab = createLab(headerOf({ ...topologyOf({ nodes: 1, managers: 1, swarm: false }), engine: 29 }, 'disasters'));
  await runCommand(lab, 'swarm-manager', 'docker run -d -p 80:80 demo/shop:1.0; sleep 15');
  expect((await staged(lab, { ...outages, each: {} }, { noticed: 20 })).verdict).toContain('swarm-manager');
});

test.each([
  ['rollback', 'Swarm rolled back your change to web'],
  ['pause', 'Swarm paused the update of web'],
])('a deployment that ends in a %s is not tested as if it had worked', async (action, verdict) => {
  const lab = await shopWith(`--replicas 2 --update-failure-action ${action}`);
  const run = 'docker service update -q --env-add DB_PASSWORD_FILE=/run/secrets/missing web; true';
  const before = [{ title, run, isDeployment: true }];
  expect((await staged(lab, { before, events: [{ title }] })).verdict).toContain(verdict);
});

test('the host that is spared is the one that has the service once the design is deployed', async () => {
  const lab = await shopWith('--mode global');
  const run =
    'docker service update -q --constraint-rm node.hostname==swarm-worker2 --constraint-add node.role==manager db';
  expect((await staged(lab, { ...outages, before: [{ title, run }] }, { noticed: 20 })).verdict).toBe('passed');
});

test("a failed order is blamed on the task that it failed at, not on the front page's", async () => {
  const lab = await shopWith('--replicas 3');
  const events = [{ title, power: { host: 'swarm-worker1', on: false }, wait: 15 * second }];
  const { left } = await staged(lab, { events });
  const failures = left.visitors!.recent.filter(({ failure }) => failure);
  expect(failures.length).toBeGreaterThan(3);
  const survivors = Object.values(lab.view().containers).filter(({ host }) => host !== 'swarm-worker1');
  const names = survivors.flatMap(({ taskId, networks }) => [taskId, ...Object.values(networks)]);
  expect(
    failures.flatMap(({ stops }) => stops).filter(({ taskId, address }) => names.includes(taskId ?? address)),
  ).toEqual([]);
});
