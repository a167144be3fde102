import { beforeEach, expect, test } from 'vitest';
import { readDetails } from '../../../../../src/lab/details/index.ts';
import { taskRows } from '../../../../../src/ui/lab/map/model/tasks.ts';
import { containerAt } from '../../../../../src/ui/lab/map/visitors/visits.ts';
import { common } from '../../../../../src/ui/words/en/index.ts';
import { allShapes, allWords, DrawnLab, shapesIn, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

const worker = 'swarm-worker1';
let swarm: DrawnLab;
beforeEach(() => void (swarm = DrawnLab.of(3)));

const web = (options = '', image = 'nginx:1.27') =>
  swarm.run(`docker service create -q --name web --replicas 3 ${options} ${image}`);
const statusOf = async (host: string) => (await swarm.run(`docker node inspect -f {{.Status.State}} ${host}`)).trim();
const numberIn = (words: string[], pattern: RegExp): number => Number(pattern.exec(words.join())![1]);

test('each task is on the host that Docker lists for it', async () => {
  await web();
  const picture = await swarm.picture('replicas');
  const listed = await swarm.run('docker service ps web --format {{.Node}}');
  expect(
    listed
      .trim()
      .split('\n')
      .map((host) => workloadsIn(picture, host)[0]!.name),
  ).toEqual(['web.1', 'web.2', 'web.3']);
  expect(picture.sentence).toBe('`web` has 3 tasks running, as requested.');
});

test('new tasks are played from their creation to their start, and the others stay', async () => {
  await web();
  await swarm.run('sleep 2; docker service scale web=5');
  expect((await swarm.picture('replicas')).event?.steps[0]).toContain('was 2 tasks short');
  const picture = await swarm.picture('replicas', { step: 2 });
  const tasks = Object.keys(picture.hosts!).flatMap((host) => workloadsIn(picture, host));
  expect(tasks).toHaveLength(5);
  expect(tasks.flatMap(({ name, tone }) => (tone ? name : [])).sort()).toEqual(['web.4', 'web.5']);
});

test('the manager counts a dead task until the second at which the meter says its node will be Down', async () => {
  await web();
  await swarm.wait(3, { type: 'power', host: worker, on: false });
  const picture = await swarm.picture('replicas');
  expect(wordsOf(picture.above)).toContain('The manager counts 3, but 2 really run');
  const words = wordsIn(picture, worker);
  expect(words).toContain('gone');
  const left = numberIn(words, /Down at (\d+)/) - numberIn(words, /No heartbeat for (\d+)/);
  await swarm.wait(left - 2.2);
  expect(await statusOf(worker)).toBe('ready');
  await swarm.wait(2.5);
  expect(await statusOf(worker)).toBe('down');
  const replacing = await swarm.picture('replicas');
  expect(replacing.sentence).toContain('is Down, so the manager is replacing');
  expect(
    Object.keys(replacing.hosts!)
      .flatMap((host) => wordsIn(replacing, host))
      .join(),
  ).toMatch(/Restart delay: [1-5]\ss/);
  await swarm.wait(10);
  const { sentence, above } = await swarm.picture('replicas');
  expect(sentence).toMatch(/has replaced the one on `swarm-worker1`/);
  expect(await swarm.run('docker service ls --format {{.Replicas}}')).toBe('4/3\n');
  expect(wordsOf(above)).toContain('3 running');
  await swarm.run('docker service create -d --name other nginx');
  // The lost task that `docker service ls` counts has no place, in the spec or on the service's button.
  expect(wordsOf((await swarm.picture('replicas', { focus: ['web'] })).above)).toEqual(
    expect.arrayContaining(['3/3', '3 running']),
  );
  expect(wordsOf((await swarm.picture('replicas', { focus: ['other'] })).above)[0]).toBe('web');
});

test('a task on a host that is cut off still runs after the manager has replaced it', async () => {
  await web();
  await swarm.wait(40, { type: 'link', between: ['swarm-manager', worker], cut: true });
  const picture = await swarm.picture('replicas');
  expect(wordsOf(picture.above)).toContain('4 running, 1 of them on a lost node');
  expect(wordsIn(picture, worker)).toContain('still running');
  const withheld = await swarm.picture('replicas', { withheld: true });
  expect(allWords(withheld).join()).not.toMatch(/really|still running|heartbeat|given up|lost node/i);
});

test('health checks are drawn as they pass and fail, and those of the start period do not count', async () => {
  const check = '--health-cmd "test -e /ok" --health-interval 5s --health-start-period 30s';
  await swarm.run(`docker service create -d --name api --constraint node.role==manager ${check} nginx; sleep 13`);
  const cells = async () =>
    shapesIn(await swarm.picture('replicas'), 'swarm-manager').flatMap((shape) =>
      shape.is === 'cells' ? shape.cells.map(({ look, tone }) => `${look} ${tone}`) : [],
    );
  expect(await cells()).toEqual(['fail quiet', 'fail quiet']);
  await swarm.run('docker exec $(docker ps -q) touch /ok; sleep 5; docker exec $(docker ps -q) rm /ok; sleep 10');
  expect((await cells()).slice(-4)).toEqual(['pass good', 'fail bad', 'fail bad', 'empty undefined']);
  expect(await swarm.run('docker inspect -f {{.State.Health.FailingStreak}} $(docker ps -q)')).toBe('2\n');
  expect(wordsIn(await swarm.picture('replicas'), 'swarm-manager').join()).toContain('. 1 more failure ends it');
});

test('an update shows its progress and its delay, and a failed one that it has paused', async () => {
  await web('--update-delay 20s');
  await swarm.run('docker service update -d --image nginx:1.28 web; sleep 12');
  const picture = await swarm.picture('replicas');
  expect(wordsOf(picture.above)).toContain('3 running, 1 of them new');
  expect(wordsOf(picture.below).join()).toMatch(/1\.27 →,1\.28,.*,delay,Delay: next in \d+ s/);
  expect((await swarm.picture('replicas', { withheld: true })).sentence).not.toContain('as its spec says');
  await swarm.run('sleep 90; docker service update -d --image nginx:none web; sleep 15');
  expect((await swarm.picture('replicas')).sentence).toContain('has paused');
});

test('a job counts its completed runs', async () => {
  await swarm.run(
    'docker service create -d --name job --mode replicated-job --replicas 5 --max-concurrent 2 alpine sleep 10; sleep 17',
  );
  expect(await swarm.run('docker service ls --format {{.Replicas}}')).toContain('2/5 completed');
  expect(wordsOf((await swarm.picture('replicas')).above)).toContain('2 of 5 completed');
  await swarm.wait(60);
  expect((await swarm.picture('replicas')).sentence).toContain('is complete');
});

test('a slot that its restart policy leaves empty says so', async () => {
  await swarm.run('docker service create -d --name once --restart-condition none alpine false; sleep 15');
  const picture = await swarm.picture('replicas');
  expect(picture.sentence).toContain('allows no replacement');
  expect(wordsOf(picture.below)).toEqual(['once.1 Failed: task: non-zero exit (1)']);
  expect(allShapes(picture)).toContainEqual(
    expect.objectContaining({ text: 'none', label: 'The restart condition is `none`.', tone: 'warn' }),
  );
});

test('it is about the service that was changed last, unless the learner picks another', async () => {
  await web();
  await swarm.run('docker service create -q --name db redis');
  expect((await swarm.picture('replicas')).question?.name).toBe('db');
  await swarm.run('docker service scale -d web=2; sleep 1');
  expect((await swarm.picture('replicas')).question?.name).toBe('web');
  expect((await swarm.picture('replicas', { subject: 'db' })).question?.name).toBe('db');
});

test('without a swarm, visitors reach a standalone container until its host dies', async () => {
  const alone = DrawnLab.of(1);
  await alone.run('docker swarm leave -f; docker run -d --name web -p 8080:80 demo/web:1.0');
  await alone.wait(5, { type: 'visitors', port: 8080 });
  const view = alone.lab.view();
  expect(containerAt(view, view.visitors!.recent.at(-1)!.stops[0]!)?.name).toBe('web');
  expect(await alone.picture('replicas')).toMatchObject({
    hasVisitorPaths: true,
    sentence: 'Running containers: `web`.',
  });
  await alone.run('docker run --name once alpine true');
  expect((await alone.picture('replicas')).sentence).toBe('Running containers: `web`. Stopped containers: `once`.');
  await alone.wait(5, { type: 'power', host: 'swarm-manager', on: false });
  const picture = await alone.picture('replicas');
  expect(picture.sentence).toContain('No containers are running');
  expect(workloadsIn(picture, 'swarm-manager')).toEqual([]);
});

test('standalone containers that share a name are counted', async () => {
  await swarm.run(`docker run -d --name web nginx; ssh ${worker} docker run -d --name web nginx`);
  expect((await swarm.picture('replicas')).sentence).toBe('Running containers: `web`\u00a0×2.');
});

test('a task that is rejected again and again is never said to get no replacement', async () => {
  await swarm.run('docker service create -d --name typo nginx:nope');
  const sentences = new Set<string | undefined>();
  for (let i = 0; i < 30; i++) {
    await swarm.wait(0.5);
    sentences.add((await swarm.picture('replicas')).sentence);
  }
  expect([...sentences].join()).toContain('is replacing it');
  expect([...sentences].join()).not.toContain('no replacement');
});

test('details that lag behind the view make no node look silent', async () => {
  await web();
  const details = structuredClone(readDetails(swarm.lab.cluster, 'replicas'));
  await swarm.wait(9);
  expect((await swarm.picture('replicas', { details })).sentence).toContain('3 tasks running');
});

test("a task that was stopped for its health check isn't ticked off, although it is Complete", async () => {
  await swarm.run(
    'docker service create -d --name sick --health-cmd false --health-interval 1s --restart-delay 1h nginx; sleep 20',
  );
  const ended = taskRows(swarm.lab.view(), common).find(({ look }) => look === 'past');
  expect(ended).toMatchObject({ word: 'Complete', glyph: 'shutdown' });
});

test('an update policy shows before any update, and the last wait is no longer called replacing', async () => {
  await web('--update-parallelism 3 --update-delay 10s');
  expect(wordsOf(allShapes(await swarm.picture('replicas')))).toContain(
    'Updates replace 3 tasks at a time, 10 s apart.',
  );
  await swarm.run('docker service update -d --force web; sleep 8');
  expect((await swarm.picture('replicas')).sentence).toContain('Every task of `web` is new');
});

test("a global service isn't said to have the number that its spec asks for", async () => {
  await swarm.run('docker service create -q --name agent --mode global nginx');
  expect((await swarm.picture('replicas')).sentence).toBe('`agent` has a task on every suitable node.');
});

test('an update without a new image names its settings, but no text that may be secret', async () => {
  await web();
  await swarm.run('docker service update -q --limit-memory 64M --env-add KEY=hunter2 web');
  const changes = async () => allWords(await swarm.picture('replicas')).filter((text) => /^Changed|hunter2/.test(text));
  expect(new Set(await changes())).toEqual(new Set(['Changed: environment', 'Changed: resources.limits.memory: 64M']));
  await swarm.run('docker service update -q --force web');
  expect(await changes()).toEqual([]);
});

test('a replacement follows the task that ended, not a newer one that was rolled back', async () => {
  await swarm.run(`docker service create -q --name web --constraint node.role==manager \
    --update-order start-first --update-failure-action rollback nginx:1.27`);
  await swarm.run(`docker service update -q --constraint-rm node.role==manager --constraint-add node.role==worker \
    --image nginx:none web; sleep 9; docker kill $(docker ps -q); sleep 9`);
  expect((await swarm.picture('replicas')).sentence).toBe('A new `web.1` has replaced the old one on `swarm-manager`.');
});

test('a replacement from before the step began is no longer told', async () => {
  await web();
  await swarm.run('docker kill $(docker ps -q); sleep 9');
  expect((await swarm.picture('replicas')).sentence).toMatch(/has replaced/);
  expect((await swarm.picture('replicas', { since: swarm.lab.now })).sentence).toMatch(/as requested/);
});

test('a job that has run again tells its runs apart', async () => {
  await swarm.run(
    'docker service create -q --name once --mode replicated-job --constraint node.role==manager alpine true',
  );
  await swarm.run('docker service update -q --force once');
  const picture = await swarm.picture('replicas');
  expect(workloadsIn(picture, 'swarm-manager').filter(({ state }) => state === 'earlier run')).toHaveLength(1);
});

test('a task in a slot that was scaled away is no replacement', async () => {
  await web();
  await swarm.run(
    'docker service update -q --force web; docker service scale web=1; sleep 20; docker service scale web=3',
  );
  expect((await swarm.picture('replicas')).sentence).toBe('`web` has 3 tasks running, as requested.');
});

test("a Prometheus's alert rules are drawn with their states, for as long as it runs", async () => {
  const rules = '{groups: [{name: g, rules: [{alert: Always, expr: vector(1)}, {alert: Never, expr: vector(1) > 2}]}]}';
  await swarm.run(`mkdir p; echo '${rules}' > p/rules.yml; echo 'rule_files: [rules.yml]' > p/prometheus.yml`);
  await web();
  await swarm.run('docker run -d --name monitor -v /root/p:/etc/prometheus prom/prometheus; sleep 90');
  const picture = await swarm.picture('replicas');
  expect(wordsOf(picture.below)).toEqual(['Always firing', 'Always is firing', 'Never inactive', 'Never is quiet']);
  await swarm.run('docker stop monitor');
  expect(wordsOf((await swarm.picture('replicas')).below)).toEqual([]);
});

test('tasks that ended in different ways are compared, but only in that step', async () => {
  const lab = DrawnLab.of(2);
  await lab.run('docker service create -q --name web --replicas 2 nginx');
  await lab.run('docker stop $(docker ps -q)');
  await lab.run('docker kill $(docker ps -q); sleep 8', 'swarm-worker1');
  expect(wordsOf((await lab.picture('replicas')).below).join()).toMatch(/Complete.*Failed/);
  const later = await lab.picture('replicas', { since: lab.lab.now });
  expect([later.sentence, later.below]).toEqual(['`web` has 2 tasks running, as requested.', []]);
});

test('`docker ps` marks the containers of its own host', async () => {
  const lab = DrawnLab.of(2);
  await lab.run('docker service create -q --name web --replicas 2 nginx');
  await lab.run('docker ps', 'swarm-worker1');
  const picture = await lab.picture('replicas');
  const notes = ['swarm-manager', 'swarm-worker1'].map((host) => workloadsIn(picture, host)[0]!.note);
  expect(notes).toEqual([undefined, expect.stringMatching(/^web\.\d\.\w{3}…$/)]);
});

test('a shorter history is drawn slot by slot, beside a changed restart delay', async () => {
  const lab = DrawnLab.of(1);
  await lab.run('docker service create -q --name web --restart-delay 9s nginx; docker service update -q --force web');
  await lab.run('docker swarm update --task-history-limit 3');
  const { above, below } = await lab.picture('replicas');
  expect(wordsOf(above)).toContain('A replacement waits 9 s before it starts.');
  expect(wordsOf(below)).toEqual(['web.1: 2 of 3', '2/3']);
});

test('a service in focus that is removed during the step is said to be gone', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker service create -q --name web --replicas 5 nginx');
  const since = lab.lab.now;
  await lab.run('docker service create -qd --name other nginx; docker service rm web');
  expect((await lab.picture('replicas', { since, focus: ['web'] })).sentence).toContain('has been removed');
});

test('an update that has rolled itself back shows the failure that set that off', async () => {
  const lab = DrawnLab.of(2);
  const policy = '--update-failure-action rollback --update-order start-first';
  await lab.run(`docker service create -q --name web ${policy} nginx:1.27`);
  await lab.run('docker service update -d --image nginx:1.277 web; sleep 40');
  expect(wordsOf((await lab.picture('replicas')).below)).toEqual([
    expect.stringMatching(/^web.1 nginx:1.277 Rejected: .*not found/),
  ]);
  expect((await lab.picture('replicas', { withheld: true })).below).toEqual([]);
  await lab.run('docker service update -q --force web; docker service rollback -q web');
  expect(wordsOf((await lab.picture('replicas')).below).join()).not.toContain('Rejected');
});
