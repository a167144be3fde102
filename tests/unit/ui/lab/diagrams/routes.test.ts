import { beforeEach, expect, test } from 'vitest';
import type { Picture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { allShapes, allWords, DrawnLab, wordsOf } from './drawn-lab.ts';

let swarm: DrawnLab;
beforeEach(async () => {
  swarm = DrawnLab.of(3);
  await swarm.run('docker network create -d overlay edge; docker network create -d overlay inner');
});

const traefik = (role = 'manager'): Promise<string> =>
  swarm.run(`docker service create -q --name proxy --network edge -p 80:80 --constraint node.role==${role} \
    --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock \
    traefik:v3.6 --providers.swarm --providers.swarm.exposedByDefault=false --entrypoints.web.address=:80; sleep 2`);
const site = (name: string, port: number, more = '--network edge'): Promise<string> =>
  swarm.run(`docker service create -q --name ${name} ${more} -l traefik.enable=true \
    -l 'traefik.http.routers.${name}.rule=Host(\`${name}.test\`)' \
    -l traefik.http.services.${name}.loadbalancer.server.port=${port} demo/web:1.0`);
const statusOf = (name: string, path = ''): Promise<string> =>
  swarm.run(`curl -s -o /dev/null -w '%{http_code}' -H 'Host: ${name}.test' localhost${path}`);
const drawn = (): Promise<Picture> => swarm.picture('routes');
const column = ({ columns }: Picture, i: number): string[] =>
  wordsOf(columns![i]).map((text) => text.replaceAll('\ue000', '`'));
const crosses = ({ links = [] }: Picture): string[] =>
  links.flatMap(({ to, stops }) => (stops ? to.split(' ', 2).join(' ') : []));

test('without a proxy, it says so and shows the hosts', async () => {
  await swarm.run('docker service create -q --name web nginx');
  const picture = await drawn();
  expect(picture.sentence).toContain('No reverse proxy');
  expect(picture.columns).toBeUndefined();
});

test('a rule only appears once Traefik has read it, and then a request takes it to the task that answers', async () => {
  await traefik();
  await site('shop', 80, '--network edge --replicas 2 --hostname "shop.{{.Task.Slot}}" -d');
  expect(await statusOf('shop')).toBe('404');
  expect(column(await drawn(), 1)).toEqual([
    'is the proxy, on swarm-manager',
    'proxy.1',
    'swarm-manager',
    'It has no rules yet.',
    'No rule matches: answers 404',
    '* → 404',
  ]);
  expect(crosses(await drawn())).toEqual(['no rule']);

  await swarm.run('sleep 30');
  expect(column(await drawn(), 1).slice(3)).toEqual(['Host(`shop.test`)', '→ shop:80']);
  for (let i = 0; i < 2; i++) {
    const [task] = /shop\.\d/.exec(await swarm.run("curl -s -H 'Host: shop.test' localhost"))!;
    const { sentence, event } = await drawn();
    expect(sentence).toBe(`The proxy passed \`shop.test\` to \`${task}\`, which answered 200.`);
    expect(event!.steps).toHaveLength(3);
  }
  expect((await swarm.picture('routes', { since: 0 })).earlier).toContain('no usable rule for `shop.test`');
  expect((await swarm.picture('routes', { since: 0, withheld: true })).earlier).toBeUndefined();
});

test.each([
  [8080, 'edge', 'Listens on 80, not 8080'],
  [80, 'inner', 'Not on the proxy’s network'],
])('a request for port %i on the network %s stops on its way to the task', async (port, network, note) => {
  await site('blog', port, `--network ${network}`);
  await traefik();
  const status = await statusOf('blog');
  expect(status).toMatch(/^50[24]$/);
  const picture = await drawn();
  expect(column(picture, 0)).toContain(`You got status ${status}`);
  expect(column(picture, 2)).toContain(note);
  expect(crosses(picture)).toEqual(['backend blog@swarm']);
  const neutral = await swarm.picture('routes', { withheld: true });
  expect(allWords(neutral).join()).not.toMatch(/rule|listens|network/i);
});

test('a firewall between the proxy and a task is named', async () => {
  await site('blog', 80, '--network edge --constraint node.hostname==swarm-worker1');
  await traefik();
  await swarm.run('iptables -A INPUT -p udp --dport 4789 -j DROP', 'swarm-worker1');
  expect(await statusOf('blog')).toBe('504');
  expect(column(await drawn(), 2)).toContain('Firewall blocks 4789/udp');
});

test('a Traefik on a worker says why it has no rules', async () => {
  await site('shop', 80);
  await traefik('worker');
  expect(await swarm.run('docker service logs proxy')).toContain('not a swarm manager');
  const picture = await drawn();
  expect(column(picture, 1)[3]).toContain('not a swarm manager');
  expect(picture.sentence).toContain('`swarm-worker1` isn’t a manager');
});

test('visitors pulse along their rule', async () => {
  await site('shop', 80);
  await traefik();
  await swarm.wait(2, { type: 'visitors', port: 80, domain: 'shop.test' });
  const pulses = async () => (await drawn()).links!.map(({ pulse }) => pulse!);
  const before = await pulses();
  await swarm.wait(1);
  expect((await pulses()).map((at, i) => at > before[i]!)).toEqual([true, true]);
});

test('the locations of an nginx that passes requests on are its rules', async () => {
  await swarm.run(`docker service create -q --name api --network edge --replicas 2 demo/web:1.0
    echo 'server { location / { return 200 hi; } location /api/ { proxy_pass http://api/; } }' | docker config create site -
    docker service create -q --name web --network edge -p 80:80 --config source=site,target=/etc/nginx/conf.d/default.conf nginx`);
  expect(await statusOf('any', '/api/')).toBe('200');
  const picture = await drawn();
  expect(column(picture, 1).slice(3)).toEqual([
    'location /',
    '→ own answer',
    'location /api/',
    '→ api:80',
    '+1 more rule',
  ]);
  expect(column(picture, 2).slice(1)).toEqual(['api', 'virtual IP for 2 tasks']);
  expect(picture.links![0]).toMatchObject({ from: 'asked any.test/api/', to: 'rule 1' });
  await statusOf('any', '/about');
  expect((await drawn()).sentence).toContain('itself');
  await swarm.run('docker service scale api=0; sleep 15');
  expect(column(await drawn(), 2).slice(1)).toEqual(['api', 'Has no running task']);
});

test('a proxy with several tasks is described as a whole, unless one of them has a problem', async () => {
  await site('shop', 80);
  await traefik();
  await swarm.run('docker service scale proxy=3; sleep 20');
  expect((await drawn()).sentence).toBe('Each of the 3 tasks of `proxy` has 1 routing rule.');

  await swarm.run('docker node update --availability drain swarm-worker2');
  await swarm.run('docker service update -q --force --replicas 2 --constraint-rm node.role==manager proxy; sleep 20');
  const picture = await drawn();
  expect(picture.sentence).toMatch(/^`proxy\.\d` can’t list the swarm’s services/);
  expect(column(picture, 1)[0]).toContain('swarm-worker1');
});

test('every rule and task is drawn in full, and only those that aren’t in use may be left out', async () => {
  const long = 'a-name-that-is-much-longer-than-any-column-on-a-phone';
  for (const name of ['a', 'b', 'c', 'd', long]) await site(name, 80, '--network edge --replicas 2');
  await traefik();
  await statusOf('d');
  const picture = await drawn();
  expect(column(picture, 1)).toContain(`Host(\`${long}.test\`)`);
  const boxes = allShapes(picture).filter(({ id }) => /^(rule|backend) /.test(id ?? ''));
  expect(boxes).toHaveLength(15);
  const kept = boxes.filter(({ isOptional, isSpare }) => !isOptional && !isSpare);
  expect(kept.map(({ id }) => id)).toEqual(picture.links!.filter(({ step }) => step).map(({ to }) => to));
  expect(wordsOf(allShapes(picture).filter(({ counts }) => counts === 'optional'))).toEqual(['+4 more rules']);
});
