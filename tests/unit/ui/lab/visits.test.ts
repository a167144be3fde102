import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';
import { routeOf, sharesOf } from '../../../../src/ui/lab/map/visitors/routes.ts';
import { taskAt } from '../../../../src/lab/view/visits.ts';
import { sentenceOf, summarize } from '../../../../src/ui/lab/map/visitors/visits.ts';
import { commonWords } from '../../../../src/ui/words/sections/common.ts';

const docker = (lab: Lab, line: string) => runCommand(lab, 'swarm-manager', `docker ${line}`);
const wait = (lab: Lab, seconds: number): Promise<void> => advanceTo(lab, lab.now + seconds * 1_000_000);

async function visitedShop(replicas: number): Promise<Lab> {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'visits'));
  await docker(lab, `service create -q --name shop --replicas ${replicas} -p 8080:80 demo/web:1.0`);
  lab.input({ type: 'visitors', port: 8080 });
  await wait(lab, 2.25);
  return lab;
}

/** The strip, with one character for each run of equal marks: `o` is hollow, `#` solid and `x` a failure. */
const strip = (lab: Lab): string =>
  summarize(lab.view())
    .marks.map(({ version }) => (version ? (version.isOld ? 'o' : '#') : 'x'))
    .join('')
    .replace(/(.)\1+/g, '$1');

const sentence = (lab: Lab, locale: 'en' | 'ko'): string =>
  sentenceOf(lab.view(), summarize(lab.view()), commonWords[locale]);

test('a sentence says what the strip shows', async () => {
  const lab = await visitedShop(1);
  expect(sentence(lab, 'en')).toBe(
    'Of the last 5 requests to port 8080 on 3 hosts, 5 were answered by 1 container running 1.0.',
  );
  expect(sentence(lab, 'ko')).toBe(
    '호스트 3대의 8080번 포트로 들어온 최근 요청 5건의 결과예요: 1.0 컨테이너 1개가 5건 응답.',
  );
});

test('a container with the same tag as the service is told apart from it', async () => {
  const lab = await visitedShop(1);
  await docker(lab, 'service rm shop');
  await wait(lab, 3);
  await docker(lab, 'run -d -p 8080:80 demo/web:1.0');
  await wait(lab, 10);
  expect(sentence(lab, 'en')).toMatch(/running 1\.0 \(shop\).*running 1\.0 \(standalone/);
});

test('an update turns the earlier answers hollow, and a rollback turns them solid again', async () => {
  const lab = await visitedShop(1);
  expect(strip(lab)).toBe('#');
  await docker(lab, 'service update -q --image demo/web:1.1 shop');
  expect(strip(lab)).toBe('ox#');
  await docker(lab, 'service rollback -q shop');
  expect(strip(lab)).toBe('#xox#');
});

test('the answers of a standalone container turn hollow once another version has replaced it', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'visits'));
  await docker(lab, 'run -d --name shop -p 8080:80 demo/web:1.0');
  await wait(lab, 2);
  lab.input({ type: 'visitors', port: 8080 });
  await wait(lab, 2);
  await docker(lab, 'rm -f shop');
  await wait(lab, 2);
  expect(strip(lab)).toBe('#x');
  await docker(lab, 'run -d --name shop -p 8080:80 demo/web:1.1');
  await wait(lab, 3);
  expect(strip(lab)).toBe('ox#');
});

test('tasks of the same image are told apart as old and new', async () => {
  const lab = await visitedShop(1);
  await docker(lab, 'service update -q --force shop');
  expect(sentence(lab, 'en')).toMatch(/running 1\.0 \(old task\), .* running 1\.0 \(new task\), \d were refused\.$/);
});

test('scaling makes no answer old', async () => {
  const lab = await visitedShop(3);
  await docker(lab, 'service scale shop=1');
  expect(strip(lab)).toBe('#');
});

test('a request that timed out leads to the task on the dead host', async () => {
  const lab = await visitedShop(3);
  lab.input({ type: 'power', host: 'swarm-worker2', on: false });
  await wait(lab, 7);
  const view = lab.view();
  const { stops } = view.visitors!.recent.findLast(({ failure }) => failure)!;
  expect(view.swarm!.nodes[taskAt(view, stops[0]!)!.nodeId]!.hostname).toBe('swarm-worker2');
});

test('a route leads from the source through the port and along the mesh to its task', () => {
  const entrance = { source: { x: 50, y: 0 }, ports: new Map([['a', { x: 20, y: 10 }]]), isSideways: false };
  const route = routeOf(entrance, 'a', [
    [
      { x: 70, y: 20 },
      { x: 70, y: 40 },
      { x: 80, y: 40 },
    ],
  ]);
  const corners = [route[0]!, ...route.slice(-5)].map(({ x, y }) => [Math.round(x), Math.round(y)].join());
  expect(corners).toEqual(['50,0', '20,10', '20,20', '70,20', '70,40', '80,40']);
  expect(sharesOf(route.slice(-4))).toEqual([0, 50 / 80, 70 / 80, 1]);
  expect(routeOf(entrance, 'a', []).at(-1)!.x).toBe(20);
});
