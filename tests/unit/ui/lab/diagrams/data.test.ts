import { beforeEach, expect, test } from 'vitest';
import { readDetails } from '../../../../../src/lab/details/index.ts';
import { hostRows } from '../../../../../src/ui/lab/map/model/hosts.ts';
import { commonWords } from '../../../../../src/ui/words/sections/common.ts';
import { allShapes, allWords, DrawnLab, symbolsOf, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

const [manager, first, second] = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
const on = (host: string): string => `node.hostname==${host}`;
const move = `docker service update -q --constraint-rm ${on(first)} --constraint-add ${on(second)} db`;

let swarm: DrawnLab;
beforeEach(async () => {
  swarm = DrawnLab.of(3);
  await swarm.run('printf hunter2 | docker secret create password -');
});

const create = (options: string): Promise<string> =>
  swarm.run(`docker service create -q --name db --init --constraint ${on(first)} ${options} alpine sleep 9999`);

test('no disks are drawn while what is in focus has yet to be created', async () => {
  await swarm.run('docker secret rm password');
  await swarm.run('docker run -d -v /data nginx', first);
  expect((await swarm.picture('data')).hosts![first]!.shelf).toMatchObject([{ is: 'store' }]);
  expect((await swarm.picture('data', { focus: ['page'] })).hosts![first]!.shelf).toEqual([]);
});

test('a secret follows its task to another node, and a volume stays behind', async () => {
  await create('--secret password --mount source=orders,target=/data');
  await swarm.run('docker exec $(docker ps -q) touch /data/memo', first);
  expect(wordsIn(await swarm.picture('data'), first)).toEqual(
    expect.arrayContaining(['password mounted at /run/secrets/password', 'Volume orders, holds memo']),
  );
  await swarm.run(move);
  const picture = await swarm.picture('data');
  expect(await swarm.run('docker exec $(docker ps -q) ls /data /run/secrets', second)).toBe(
    '/data:\n\n/run/secrets:\npassword\n',
  );
  expect(picture.sentence).toContain(`Your data is still on \`${first}\``);
  expect(wordsIn(picture, first)).toContain('Volume orders, left behind, holds memo');
  expect(wordsIn(picture, first)).not.toContain('password, in memory');
  expect(wordsIn(picture, second)).toEqual(expect.arrayContaining(['password, in memory', 'Volume orders, empty']));
  const withheld = await swarm.picture('data', { withheld: true });
  expect(allWords(withheld).join()).not.toMatch(/orders|password|volume/i);
});

test('while a replacement waits to start, the volume with the data is the one that is named', async () => {
  await create('--mount source=orders,target=/data --restart-delay 1m');
  await swarm.run(`docker service update -q --constraint-rm ${on(first)} db`);
  await swarm.wait(25, { type: 'power', host: first, on: false });
  const picture = await swarm.picture('data');
  expect([manager, second].flatMap((host) => wordsIn(picture, host))).toContain('Volume orders, not mounted, empty');
  expect(picture.sentence).toContain(`is on \`${first}\`, which is off`);
});

test('a secret goes only to the node that needs it, and its value is never read', async () => {
  expect(wordsOf((await swarm.picture('data')).above)).toContain('Secret password, unused');
  await create('--secret source=password,target=/etc/key');
  expect((await swarm.picture('data', { step: 2 })).links).toMatchObject([
    { from: 'secret password', to: first, step: 2 },
  ]);
  expect(wordsIn(await swarm.picture('data', { step: 2 }), first).join()).not.toContain('/etc/key');
  expect(wordsIn(await swarm.picture('data', { step: 3 }), first)).toContain('/etc/key');
  expect(JSON.stringify(readDetails(swarm.lab.cluster, 'data'))).not.toMatch(new RegExp(`hunter2|${btoa('hunter')}`));
});

test('a rotation leaves the old secret unused', async () => {
  await create('--secret password');
  await swarm.run(
    'printf new | docker secret create v2 -; docker service update -q --secret-rm password --secret-add v2 db',
  );
  const picture = await swarm.picture('data');
  expect(wordsOf(picture.above)).toEqual(expect.arrayContaining(['Secret v2', 'Secret password, unused']));
});

test('while a task is being replaced, each secret says which task it belongs to', async () => {
  await swarm.run('printf new | docker secret create v2 -');
  await swarm.run(
    'docker service create -q --name db --secret password --constraint node.role==manager alpine sleep 1d',
  );
  await swarm.run('docker service update -d --secret-rm password --secret-add v2 db; sleep 4');
  const words = wordsIn(await swarm.picture('data'), 'swarm-manager').join();
  expect(words).toContain('password, in the old task');
  expect(words).toContain('v2, for the new task');
});

test('a service that only has variables shows their values only if an author has put it in focus', async () => {
  await create('-e PASSWORD=hunter2');
  const focused = await swarm.picture('data', { focus: ['db'] });
  expect(focused.sentence).toContain('in plain text');
  expect(wordsOf(focused.above)).toContain('PASSWORD=hunter2');
  const picture = await swarm.picture('data', { subject: 'db' });
  expect(wordsOf(picture.above)).toContain('PASSWORD=…');
  expect(JSON.stringify(picture)).not.toContain('hunter2');
});

test('a bound path is looked for on each host', async () => {
  await swarm.run(
    'mkdir -p /srv/conf; docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf nginx; sleep 9',
  );
  const picture = await swarm.picture('data');
  expect(picture.sentence).toContain('missing on 2 hosts');
  expect(wordsIn(picture, manager)).toContain('/srv/conf mounted at /conf');
  expect(wordsIn(picture, first)).toContain('Path /srv/conf, not on this host');
});

test('a standalone container’s volume outlives it', async () => {
  const lab = DrawnLab.of(1, 1, false);
  await lab.run('docker run -d --name site -v pages:/pages nginx; docker exec site touch /pages/a /pages/b');
  expect(wordsIn(await lab.picture('data'), manager)).toContain('pages mounted at /pages');
  await lab.run('docker rm -f site');
  expect(wordsIn(await lab.picture('data'), manager)).toContain('Volume pages, not mounted, holds 2 files');
});

test('a secret is in use while any container has it', async () => {
  await create('--secret password');
  await swarm.run(`docker service create -q --name api --constraint ${on(second)} --secret password nginx`);
  expect((await swarm.picture('data')).sentence).toBe(`\`password\` went to \`${second}\`, where \`api\` runs.`);
  await swarm.run('docker service rm api; docker service update -d --update-order start-first --secret-rm password db');
  expect(wordsOf((await swarm.picture('data')).above)).toContain('Secret password');
});

test('a service whose volume is on a dead host is said not to be running', async () => {
  const swarm = DrawnLab.of(3);
  await swarm.run(
    'docker service create -q --name db --constraint node.hostname==swarm-worker1 --mount source=rows,target=/data redis',
  );
  await swarm.wait(40, { type: 'power', host: 'swarm-worker1', on: false });
  expect((await swarm.picture('data')).sentence).toBe(
    '`db` isn’t running. Its volume `rows` is on `swarm-worker1`, which is off.',
  );
  const { below } = await swarm.picture('data', { withheld: true });
  expect(wordsOf(below)).toEqual(['db should have 1 replica', 'db', '0/1\u2002Pending']);
  expect(symbolsOf(below)).toMatchObject([{ label: '1', look: 'pending' }]);
});

test("a database's new volume isn't mistaken for a copy, although the database fills it", async () => {
  const swarm = DrawnLab.of(3);
  await swarm.run(
    'docker service create -q --name db -e POSTGRES_PASSWORD=x --mount source=rows,target=/var/lib/postgresql/data postgres:16',
  );
  await swarm.run(
    'sleep 10; docker node update --availability drain $(docker service ps db --format {{.Node}}); sleep 40',
  );
  expect((await swarm.picture('data')).sentence).toContain('is a new volume that started empty');
});

test('a crowded disk still shows the volume whose files were left behind', async () => {
  await create('--secret password --mount source=orders,target=/wrong --mount target=/data');
  await swarm.run('docker exec $(docker ps -q) touch /data/memo', first);
  await swarm.run('docker service update -q --force db');
  const picture = await swarm.picture('data');
  expect(picture.sentence).toContain('The old files are left behind');
  expect(wordsIn(picture, first)).toEqual(
    expect.arrayContaining(['Anonymous volume, left behind, holds memo', 'Volume orders, empty']),
  );
});

test('a crowded disk still shows the path that is missing', async () => {
  await create('--secret password --mount source=orders,target=/data');
  await swarm.run('docker service update -d --mount-add type=bind,source=/srv/site,target=/site db; sleep 20');
  expect(wordsIn(await swarm.picture('data'), first)).toContain('Path /srv/site, not on this host');
});

test("a drill's replay is about the service that has kept data the longest", async () => {
  await swarm.run('docker service create -q --name web --secret password nginx');
  await create('--secret password --mount source=orders,target=/data');
  await swarm.run('docker service create -q --name backup --mount source=dumps,target=/dumps nginx');
  expect((await swarm.picture('data')).question?.name).toBe('backup');
  await swarm.wait(1, {
    type: 'drill',
    drill: { port: 80, expect: 'Shop', orders: '/orders', before: [], events: [] },
  });
  const { question, sentence } = await swarm.picture('data');
  expect(question?.name).toBe('db');
  expect(sentence).toContain('`orders`');
});

test("a drill's focus reaches the view, and decides what its replay is about", async () => {
  await create('--mount source=orders,target=/data');
  await swarm.run('docker service create -q --name backup --mount source=dumps,target=/dumps nginx');
  const drill = { port: 80, expect: 'Shop', orders: '/orders', before: [], events: [], focus: ['dumps'] };
  await swarm.wait(1, { type: 'drill', drill });
  const { focus = [] } = swarm.lab.view().drill!;
  expect((await swarm.picture('data', { focus })).question?.name).toBe('backup');
});

test('a disk that a drill has destroyed is gone with its data, unlike one that is only off', async () => {
  await create('--secret password --mount source=orders,target=/data');
  await swarm.run('docker exec $(docker ps -q) touch /data/memo', first);
  const title = { en: 'Fire', ko: '화재' };
  const before = [
    { title, power: { host: first, on: false }, wait: 30_000_000 },
    { title, power: { host: first, on: false }, losesDisk: true },
  ];
  const trouble = () => hostRows(swarm.lab.view(), commonWords.en)[1]!.trouble;
  await swarm.wait(25, { type: 'drill', drill: { port: 80, expect: 'Shop', orders: '/orders', before, events: [] } });
  expect(trouble()).toBe('poweredOff');
  expect((await swarm.picture('data')).sentence).toContain('which is off');

  await swarm.wait(10);
  expect(trouble()).toBe('diskLost');
  const picture = await swarm.picture('data');
  expect(picture.sentence).toBe(`The disk of \`${first}\` is gone, and so is the data that \`db\` kept on it.`);
  expect(picture.hosts![first]!.shelf).toMatchObject([{ note: 'lost', label: 'Volume `orders`, lost', tone: 'bad' }]);
  expect(wordsIn(picture, first).join()).not.toContain('memo');
  expect(wordsIn(await swarm.picture('data', { locale: 'ko' }), first)).toContain('유실됨');

  await swarm.run(move);
  const moved = await swarm.picture('data');
  expect(moved.sentence).toBe(
    `The data on \`${first}\` is gone. On \`${second}\`, \`orders\` is a new volume that started empty.`,
  );
  expect(wordsIn(moved, first).join()).not.toContain('left behind');
  expect(moved.event).toBeUndefined();
});

test("a step about a secret shows the variable that it replaces, and not the image's anonymous volumes", async () => {
  await swarm.run('docker service create -q --name cache --secret password redis');
  await swarm.run('docker service create -q --name reports -e DB_PASSWORD=tea nginx');
  await swarm.run('docker service update -q --force cache');
  const words = wordsOf(allShapes(await swarm.picture('data', { focus: ['reports', 'password'] })));
  expect(words.join()).toContain('DB_PASSWORD=');
  expect(words.join()).not.toMatch(/anonymous/i);
});

test('a focus on a host shows the log that has filled its disk, and then its limit', async () => {
  await swarm.run(
    `docker service create -q --name api --constraint ${on(first)} -e MEGABYTES=20 demo/chatty:1; sleep 480`,
  );
  const focus = [first];
  expect((await swarm.picture('data', { focus })).sentence).toBe(
    `The log of \`api.1\` has filled the disk of \`${first}\`.`,
  );
  await swarm.run('truncate -s 0 /var/lib/docker/containers/*/*-json.log', first);
  await swarm.run('docker service update -q --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 api');
  expect(wordsIn(await swarm.picture('data', { focus }), first).at(-1)).toBe('at most 30\u00a0MB');
});

test('a focus on several hosts counts the images that pruning removes', async () => {
  const unused = async () => wordsIn(await swarm.picture('data', { focus: [first, second] }), first).at(-1);
  const listed = new Set((await swarm.run('docker images -q', first)).trim().split('\n'));
  expect(await unused()).toBe(`${listed.size} unused images`);
  await swarm.run('docker image prune -af', first);
  expect(await unused()).toBe('Images: 0\u00a0MiB');
});

test('a service with a volume shows its constraint, and waits if no node meets it', async () => {
  await swarm.run(
    'docker service create -d --name db --mount source=orders,target=/data --constraint node.hostname==typo redis; sleep 2',
  );
  expect(wordsOf((await swarm.picture('data')).below)).toEqual([
    'db should have 1 replica',
    'db',
    '0/1\u2002Pending',
    'hostname==typo',
    'db may only run where node.hostname==typo',
  ]);
});

test('inspecting a config shows how its content is decoded, and inspecting a secret shows none', async () => {
  await swarm.run('printf "level: 디버그\\nport: 5000\\n" | docker config create page -');
  await swarm.run('docker config inspect page');
  expect(wordsOf((await swarm.picture('data')).below)).toContain('level: 디버그 p…');
  await swarm.run('docker secret inspect password');
  expect(wordsOf((await swarm.picture('data')).below)).toEqual(['secret inspect', 'password', 'Value not shown']);
});

test.each([
  ['/etc/nginx/nginx.conf.bak', false],
  ['/usr/share/nginx/html/index.html', true],
])('whether a config at %s is over one of the image’s files: %s', async (target, isOver) => {
  await swarm.run('echo hello | docker config create page -');
  await swarm.run(
    `docker service create -q --name db --constraint ${on(first)} --config source=page,target=${target} nginx`,
  );
  const words = wordsIn(await swarm.picture('data', { focus: ['page'] }), first);
  expect(words.includes('The image’s own file: not used')).toBe(isOver);
});

test('a standalone container says which of its files would go with it', async () => {
  await swarm.run('docker run -dit --name one -v kept:/data -v /root:/home alpine');
  await swarm.run('docker exec one touch /data/inside /tmp/outside');
  expect(wordsIn(await swarm.picture('data'), manager)).toEqual(
    expect.arrayContaining(['/root mounted at /home', 'Folder /root, empty', '/tmp/outside is only in this container']),
  );
});

test('the node that a service with a volume is pinned to shows its label', async () => {
  await swarm.run(`docker node update --label-add data=db --label-add rack=r1 ${first}`);
  await create('--constraint node.labels.data==db --mount src=data,dst=/data');
  expect(wordsIn(await swarm.picture('data'), first).filter((each) => each.includes('='))).toEqual(['data=db']);
});

test('the sentence after a rotation never speaks of volumes that aren’t drawn', async () => {
  await swarm.run('for s in old new; do printf x | docker secret create $s -; done');
  await swarm.run('docker service create -q --name cache --secret old redis');
  await swarm.run('docker service update -q --secret-rm old --secret-add new cache; sleep 1');
  expect((await swarm.picture('data', { since: swarm.lab.now })).sentence).not.toContain('volume');
});

test('one badge stands for all of a task’s secrets, and names each', async () => {
  await swarm.run('printf x | docker secret create token -');
  await create('--secret password --secret token');
  expect(workloadsIn(await swarm.picture('data'), first)[0]!.badges).toEqual([
    { icon: 'key', label: '`password` mounted at `/run/secrets/password`, `token` mounted at `/run/secrets/token`' },
  ]);
});

test('a service that fails beside a new volume isn’t said to have left its only one behind', async () => {
  await create('--mount source=orders,target=/data');
  const moved = `--constraint-rm node.hostname==${first} --constraint-add node.hostname==${second}`;
  await swarm.run(`docker service update -d ${moved} --entrypoint false --restart-delay 1m db; sleep 20`);
  expect((await swarm.picture('data')).sentence).toContain(`\`db\` has failed on \`${second}\``);
});
