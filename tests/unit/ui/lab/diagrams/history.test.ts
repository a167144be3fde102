import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { second } from '../../../../../src/lab/time.ts';
import type { Chart, ChartRow } from '../../../../../src/ui/charts/chart.ts';
import { allShapes, DrawnLab, type SceneOptions } from './drawn-lab.ts';

const worker = 'swarm-worker1';

const chartOf = async (lab: DrawnLab, options?: SceneOptions): Promise<Chart> =>
  (await lab.picture('history', options)).chart!;
const rowOf = ({ rows }: Chart, id: string): ChartRow => rows.find((each) => each.id === id)!;
const lanesOf = ({ rows }: Chart): ChartRow[] => rows.filter(({ id }) => id !== 'visitors' && id !== 'waits');
/** The labeled pieces of a row, with their lengths in whole seconds. */
const labelsIn = ({ items }: ChartRow): [string, number][] =>
  items
    .flatMap(({ pieces }) => pieces)
    .flatMap(({ labels = [], from, until }): [string, number][] =>
      labels[0] ? [[labels[0], Math.round((until - from) / second)]] : [],
    );

async function withService(flags: string, hasVisitors = false): Promise<DrawnLab> {
  const lab = DrawnLab.of(3);
  await lab.run(`docker service create -q --name web -p 8080:80 ${flags}`);
  await lab.wait(30, ...(hasVisitors ? [{ type: 'visitors', port: 8080 } as const] : []));
  return lab;
}

test('an update’s time is divided into its batches, its delays and its monitoring period', async () => {
  const lab = await withService('--replicas 4 --update-delay 10s --update-parallelism 2 nginx:1.10');
  await lab.run('docker service update -d --image nginx:1.11 web');
  await lab.wait(8);
  expect((await lab.picture('history')).sentence).toContain('is replacing the tasks');
  await lab.wait(12);
  expect((await lab.picture('history')).sentence).toContain('isn’t complete yet');
  await lab.wait(20);
  const { chart, sentence } = await lab.picture('history');
  expect(labelsIn(rowOf(chart!, 'waits'))).toEqual([
    ['Update delay', 10],
    ['Update delay', 10],
    ['Monitoring', 11],
  ]);
  const { update } = Object.values(lab.lab.view().swarm!.services)[0]!;
  const took = Number(/took (\d+) s/.exec(sentence)![1]);
  expect(Math.abs(took - (update!.completedAt! - update!.startedAt!) / second)).toBeLessThan(1);
  expect(chart!.marks).toMatchObject([{ text: 'update --image', at: chart!.ticks[0]!.at }]);
  for (const { items } of lanesOf(chart!)) {
    expect(items[0]!.pieces.map(({ look }) => look)).toEqual(['old', 'stopping']);
    expect(items.map(({ pieces }) => pieces.at(-1)!.look)).toEqual(['stopping', 'new']);
    expect(JSON.stringify(items)).not.toContain('Restart delay');
  }
});

test('visitors fail above the task that refuses them, and each failure has its own question', async () => {
  const lab = await withService('--replicas 2 demo/web:1.0', true);
  await lab.run('docker service update -d --image demo/slow:1 web');
  await lab.wait(38);
  const { chart, sentence, question } = await lab.picture('history');
  const { failed } = lab.lab.view().visitors!;
  expect(failed).toBeGreaterThan(5);
  expect(sentence).toContain(`${failed} requests failed`);
  const refusing = lanesOf(chart!)
    .flatMap(({ items }) => items.flatMap(({ pieces }) => pieces))
    .filter(({ look }) => look === 'failing');
  expect(refusing.map(({ labels }) => labels)).toEqual([
    ['Running, but refuses connections'],
    ['Running, but refuses connections'],
  ]);
  const [first] = rowOf(chart!, 'visitors').items;
  expect(first!.pieces[0]!.until).toBeGreaterThan(Math.min(...refusing.map(({ from }) => from)));
  const ids = lab.history.visits.filter(({ failure }) => failure).map(({ id }) => id);
  expect(first!.lines[1]!.question).toEqual({ question: { about: 'visit', id: ids[1] } });
  expect(question).toEqual({ question: { about: 'visit', id: ids[0] } });
  const red = lanesOf(chart!)[0]!.items.find(({ pieces }) => pieces.some(({ look }) => look === 'failing'))!;
  expect(red.question!.question.about).toBe('visit');
  // Each red stretch ends with its last failed request, not with the next one that happened to reach the task.
  const failedAt = lab.history.visits.filter(({ failure }) => failure).map(({ at }) => at);
  for (const { until } of refusing) expect(failedAt.some((at) => at <= until && until - at <= second / 2)).toBe(true);
});

test('after a power cut, a task ends at once, and is replaced after the heartbeats and the restart delay', async () => {
  const lab = await withService('--replicas 3 nginx');
  const cutAt = lab.lab.now;
  await lab.wait(30, { type: 'power', host: worker, on: false });
  const chart = await chartOf(lab);
  expect(chart.marks.map(({ text }) => text)).toEqual(['worker1 loses power', 'worker1 is Down']);
  expect(rowOf(chart, 'waits').items).toMatchObject([
    { title: 'Missed heartbeats', pieces: [{ from: cutAt, until: chart.marks[1]!.at }] },
  ]);
  const lane = lanesOf(chart).find(({ items }) => items.length === 2)!;
  expect(lane.items[0]).toMatchObject({ hasFailed: true, pieces: [{ until: cutAt }] });
  expect(lane.items[1]!.pieces).toContainEqual(expect.objectContaining({ labels: ['5 s', 'Restart delay'] }));
  expect(chart.legend!.map(({ text }) => text)).toEqual([
    'Missed heartbeats / Restart delay',
    'Starting',
    'Running',
    '✕ Lost with its host',
  ]);
});

test('behind a cut cable, a task stays alive beside its replacement', async () => {
  const lab = await withService('--replicas 3 nginx');
  await lab.wait(30, { type: 'link', between: ['swarm-manager', worker], cut: true });
  const chart = await chartOf(lab);
  const lanes = lanesOf(chart);
  const added = lanes.findIndex(({ isContinued }) => isContinued);
  expect(lanes.slice(added - 1, added + 1).map(({ items }) => items[0]!.pieces.at(-1))).toMatchObject([
    { look: 'new', until: chart.present!.at, labels: ['Node is Down, container still running'] },
    { look: 'new', until: chart.present!.at },
  ]);
  expect(chart.marks[0]!.text).toBe('worker1 is cut off');
});

test('a drain is timed from its own command, however soon it follows another', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker service create -d --name web --replicas 3 demo/web:1.0');
  await lab.wait(8);
  await lab.run(`docker node update --availability drain ${worker}`);
  await lab.wait(10);
  const { chart, sentence } = await lab.picture('history');
  expect(sentence).toMatch(/^It took [1-3] s to replace 1 task/);
  expect(chart!.marks).toMatchObject([{ text: 'node update', at: chart!.ticks[0]!.at }]);
});

test('another service has neither its visitors nor its commands, and a removed one keeps its history', async () => {
  const lab = await withService('--replicas 2 nginx', true);
  await lab.run('docker service create -d --name cache redis');
  await lab.wait(3);
  await lab.run('docker service rm web');
  await lab.wait(8);
  const cache = await chartOf(lab, { subject: 'cache' });
  expect(cache.rows.map(({ id }) => id)).not.toContain('visitors');
  expect(cache.marks.map(({ text }) => text)).toEqual(['service create']);
  const web = await chartOf(lab);
  expect(web.marks.map(({ text }) => text)).toEqual(['service rm']);
  expect(rowOf(web, 'visitors').items).not.toEqual([]);
});

test('without a quorum, nobody is marked as Down', async () => {
  const lab = DrawnLab.of(3, 3);
  await lab.run('docker service create -q --name web --replicas 3 nginx');
  await lab.wait(
    60,
    ...['swarm-manager2', 'swarm-manager3'].map((host) => ({ type: 'power', host, on: false }) as const),
  );
  const { chart, sentence } = await lab.picture('history');
  expect(sentence).toContain('no leader');
  expect(chart!.marks.map(({ text }) => text).join()).not.toContain('Down');
  expect(rowOf(chart!, 'waits').items.at(-1)!.title).toBe('No leader');
});

test('a rejected task has its reason, and is followed by the restart delay', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker service create -d --name web demo/web:9.9');
  await lab.wait(18);
  const [lane] = lanesOf(await chartOf(lab));
  expect(lane!.items[0]!.lines.at(-1)!.text).toMatch(/Rejected: .*not found/);
  const delays = lane!.items.flatMap(({ pieces }) => pieces).filter(({ labels }) => labels?.includes('Restart delay'));
  expect(delays.filter(({ from, until }) => until - from >= 3.5 * second).length).toBeGreaterThan(1);
});

test('a rejected task is only given up on after the service’s own restart delay', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker service create -d --name web --restart-delay 30s demo/web:9.9');
  await lab.run('docker service create -d --name once --restart-condition none demo/web:9.9');
  for (const seconds of [15, 20]) {
    await lab.wait(seconds);
    const { chart, sentence } = await lab.picture('history', { subject: 'web' });
    expect(sentence).toContain('waiting for its restart delay');
    expect(JSON.stringify(chart!.rows)).not.toContain('No more restarts');
    expect((await lab.picture('history', { subject: 'once' })).sentence).toContain('allows no replacement');
  }
});

test('a service that has come out of a crash loop is said to run again', async () => {
  const lab = DrawnLab.of(3);
  const pinned = '--constraint node.role==manager --mount type=bind,source=/root,target=/host';
  await lab.run(`docker service create -d --name app ${pinned} alpine sh -c 'test -f /host/ready && sleep 1d'`);
  await lab.wait(30);
  expect((await lab.picture('history')).sentence).not.toContain('running again');
  await lab.run('touch /root/ready');
  await lab.wait(25);
  expect((await lab.picture('history')).sentence).toContain('is running again');
});

test.each([
  ['5s', /counts as complete after \d+ s, although \d tasks have failed/, ['Monitoring']],
  ['30s', /A new task failed, and `web` has been rolled back/, ['Monitoring, cut short', 'Monitoring the rollback']],
])('a release that crashes after 15 s, with a monitoring period of %s', async (monitor, says, waits) => {
  const lab = await withService(
    `--replicas 2 --update-monitor ${monitor} --update-failure-action rollback demo/web:1.0`,
  );
  const span = { origin: lab.lab.now, until: lab.lab.now + 50 * second };
  await lab.run(`docker service update -d --args "sh -c 'web & sleep 15; exit 1'" web`);
  await lab.wait(50);
  const { chart, sentence } = await lab.picture('history', { span });
  expect(sentence).toMatch(says);
  expect(labelsIn(rowOf(chart!, 'waits')).map(([label]) => label)).toEqual(waits);
});

test('one service’s recovery doesn’t hide that another is stranded, and the moment of Down is about that', async () => {
  const lab = await withService('--replicas 3 nginx');
  await lab.run(`docker service create -q --name db --constraint node.hostname==${worker} redis`);
  await lab.wait(20);
  const atDown: Promise<{ sentence: string }>[] = [];
  lab.lab.output.subscribe(() => {
    if (atDown.length === 0 && lab.history.silences[0]?.downAt)
      atDown.push(lab.picture('replicas', { subject: 'web' }));
  });
  await lab.wait(40, { type: 'power', host: worker, on: false });
  expect((await lab.picture('history', { subject: 'web' })).sentence).toMatch(/to replace 1 task.*`db` has no node/);
  expect((await atDown[0]!).sentence).toContain(worker);
});

test('a clean exit under on-failure is told as left without a replacement', async () => {
  const lab = await withService('--restart-condition on-failure alpine sleep 40');
  await lab.wait(15);
  expect((await lab.picture('history')).sentence).toContain('allows no replacement');
});

test('used-up restarts are the outcome, although they have paused an update too', async () => {
  const lab = await withService('-d demo/web:2.0-crash');
  await lab.run('docker service update -d --restart-max-attempts 1 web');
  await lab.wait(40);
  const { chart, sentence, question } = await lab.picture('history');
  expect(sentence).toContain('allows no replacement');
  expect(chart!.marks).toMatchObject([{ text: 'update --restart-max-attempts', at: chart!.ticks[0]!.at }]);
  expect(labelsIn(lanesOf(chart!)[0]!).at(-1)![0]).toBe('No more restarts');
  expect(question?.question).toEqual({ about: 'task', id: lab.history.tasks.at(-1)!.task.id });
});

test('a task that no visitor has reached yet isn’t red before its node is cut off', async () => {
  const lab = await withService('--replicas 9 demo/web:1.0');
  await lab.wait(2, { type: 'visitors', port: 8080, hosts: ['swarm-manager'] });
  const cutAt = lab.lab.now;
  await lab.wait(25, { type: 'link', between: [worker, 'swarm-manager'], cut: true });
  const red = lanesOf(await chartOf(lab))
    .flatMap(({ items }) => items.flatMap(({ pieces }) => pieces))
    .filter(({ look }) => look === 'failing');
  expect(red).not.toEqual([]);
  expect(red.filter(({ from }) => from < cutAt - second / 10)).toEqual([]);
});

test('a node that joins gets a bar for its global task, which is created before the node has a name', async () => {
  const lab = DrawnLab.of(2, 1, false);
  const join = /docker swarm join .*/.exec(await lab.run('docker swarm init --advertise-addr 192.168.99.101'))![0];
  await lab.run('docker service create -q --name agent --mode global redis');
  await lab.run(join, worker);
  await lab.wait(10);
  expect(lanesOf(await chartOf(lab)).map(({ items }) => items.length)).toEqual([1, 1]);
});

test('a global service has a lane for each node, and so has one whose focus names a host', async () => {
  const lab = await withService('--replicas 4 nginx');
  await lab.run('docker service create -q --name agent --mode global redis');
  const names = async (focus: string[]) =>
    lanesOf(await chartOf(lab, { focus })).flatMap(({ name, isContinued }) => (isContinued ? [] : name));
  const nodes = ['`manager`', '`worker1`', '`worker2`'];
  expect(await names(['agent'])).toEqual(nodes);
  expect(await names(['web', worker])).toEqual(nodes);
  expect(await names(['web'])).toEqual(['`web.1`', '`web.2`', '`web.3`', '`web.4`']);
});

test('idle time changes nothing, and earlier episodes can be reached', async () => {
  const lab = await withService('--replicas 2 nginx');
  await lab.run('docker service update -q --force web');
  await lab.wait(30);
  const { rows, ticks } = await chartOf(lab);
  await lab.wait(600);
  const later = await lab.picture('history');
  expect(later.chart).toMatchObject({ rows, ticks });
  const earlier = allShapes(later).find((shape) => shape.is === 'choice' && shape.text.includes('Earlier'));
  const subject = earlier?.is === 'choice' ? earlier.subject : '';
  const { sentence, question } = await lab.picture('history', { subject });
  expect(sentence).toBe('2 tasks of `web` started.');
  expect(question?.question).toEqual({ about: 'task', id: lab.history.tasks[0]!.task.id });
  await lab.wait(2, { type: 'power', host: worker, on: false });
  expect((await lab.picture('history', { subject })).sentence).toContain('has gone silent');
});

test('a crash loop stays readable, and its history stays bounded', { tags: ['slow'] }, async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker service create -d --name loop --replicas 4 --restart-delay 100ms alpine false');
  await lab.wait(420);
  expect(lab.history.since).toBeGreaterThan(0);
  expect(lab.history.tasks.length).toBeLessThanOrEqual(800);
  const chart = await chartOf(lab);
  for (const { items } of lanesOf(chart)) expect(items.length).toBeLessThanOrEqual(10);
  expect(chart.present!.at).toBeLessThanOrEqual(chart.until);
});

test('it shows no history while its details are withheld', async () => {
  const lab = await withService('--replicas 2 nginx');
  const picture = await lab.picture('history', { withheld: true });
  expect(picture.chart).toBeUndefined();
  expect(picture.hosts).toHaveProperty(worker);
});

const happening = fc.oneof(
  fc.constantFrom(
    'docker service update -d --force web',
    'docker service update -d --update-order start-first --image demo/web:1.1 web',
    'docker service update -d --update-failure-action rollback --image demo/web:2.0-crash web',
    'docker service scale -d web=5',
    'docker service scale -d web=1',
    `docker node update --availability drain ${worker}`,
    'docker rm -f $(docker ps -q)',
  ),
  fc.boolean().map((on) => ({ type: 'power', host: worker, on }) as const),
  fc.boolean().map((cut) => ({ type: 'link', between: ['swarm-manager', worker], cut }) as const),
);

test('in random labs, a task’s bar is filled exactly while docker ps lists it', { tags: ['slow'] }, async () => {
  const history = fc.array(fc.tuple(happening, fc.constantFrom(1, 4, 20)), { minLength: 6, maxLength: 6 });
  const agrees = fc.property(history, async (events) => {
    const lab = await withService('--replicas 3 demo/web:1.0');
    for (const [event, seconds] of events) {
      if (typeof event === 'string') await lab.run(event);
      await lab.wait(seconds, ...(typeof event === 'string' ? [] : [event]));
      const up = Object.values(lab.lab.view().containers).filter(({ state }) => state === 'running');
      const chart = await chartOf(lab);
      const end = Math.min(chart.present!.at, chart.until);
      const filled = lanesOf(chart)
        .flatMap(({ items }) => items)
        .filter(
          ({ pieces }) => pieces.at(-1)!.until === end && /^(new|old|stopping|failing)$/.test(pieces.at(-1)!.look),
        );
      expect(filled.map(({ id }) => id).sort()).toEqual(up.map(({ taskId }) => taskId).sort());
    }
  });
  await fc.assert(agrees, { numRuns: 8 });
});

test('an update that replaces nothing gets a part of its own, named by its setting', async () => {
  const lab = DrawnLab.of(2);
  await lab.run('docker service create -q --name solo nginx; sleep 9');
  await lab.run('docker service update -d --label-add team=a solo; sleep 3');
  const { chart, sentence } = await lab.picture('history');
  expect(chart!.marks.map(({ text }) => text)).toEqual(['update --label-add']);
  expect(sentence).toBe('The tasks of `solo` didn’t change.');
});

test("a task that exits with 0 when it's stopped as unhealthy isn't called failed", async () => {
  const lab = await withService(
    "--health-cmd 'wget -qO- localhost/health' --health-interval 1s --constraint node.role==manager demo/web:1.0",
  );
  await lab.run('docker exec $(docker ps -q) touch /tmp/sick');
  await lab.wait(15);
  expect(await lab.run('docker service ps web')).toContain('Complete');
  expect((await chartOf(lab)).legend!.at(-1)!.text).toBe('✕ Stopped as unhealthy');
});

test('a crash loop that is given a longer delay is still about the loop, although Docker pauses the update', async () => {
  const lab = await withService('-d demo/web:2.0-crash');
  await lab.run('docker service update -d --restart-delay 20s --restart-condition any web');
  await lab.wait(35);
  expect(await lab.run('docker service inspect -f {{.UpdateStatus.State}} web')).toContain('paused');
  const { chart, sentence } = await lab.picture('history');
  expect(sentence).toBe('The tasks of `web` keep ending. Each replacement waits 20 s before it starts.');
  expect(rowOf(chart!, 'waits').items).toEqual([]);
  expect(chart!.marks.at(-1)!.text).toBe('update --restart-delay --restart-condition');
});

test('an update that adds a health check shows the gap in which no task could answer', async () => {
  const lab = await withService('demo/web:1.0', true);
  await lab.run("docker service update -q --health-cmd 'wget -qO- localhost' --health-interval 2s web; sleep 3");
  const { chart } = await lab.picture('history');
  expect(labelsIn(rowOf(chart!, 'waits'))[0]![0]).toBe('No task to answer');
});

test('a line of several commands is marked with the first that changes something', async () => {
  const lab = await withService('nginx');
  await lab.run('docker service ls; docker service scale -d web=2; docker service update -d --force web; sleep 9');
  expect((await chartOf(lab)).marks.map(({ text }) => text)).toEqual(['service scale']);
});
