import { beforeEach, expect, test } from 'vitest';
import type { Picture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { allWords, DrawnLab, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

const [manager, near, far] = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];
const on = (host: string): string => `--constraint node.hostname==${host}`;

let swarm: DrawnLab;
beforeEach(async () => {
  swarm = DrawnLab.of(3);
  await swarm.run(`docker network create -d overlay --attachable app; docker network create -d overlay other
    docker service create -q --name api --network app ${on(far)} demo/web:1.0
    docker service create -q --name client --network app ${on(near)} alpine sleep 1d`);
});

const inClient = (line: string): Promise<string> =>
  swarm.run(`docker exec $(docker ps -q -f name=client) ${line}`, near);
const drawn = (): Promise<Picture> => swarm.picture('networks');
const told = async (): Promise<string[]> => wordsOf((await drawn()).below);
const crosses = ({ links = [] }: Picture): string[] =>
  links.flatMap(({ lanes, leg, stops }) => (stops ? `${lanes![0]}: ${leg} ${stops}` : []));
const addressOf = async (service: string, host: string): Promise<string> =>
  (
    await swarm.run(
      `docker inspect -f '{{.NetworkSettings.Networks.app.IPAddress}}' $(docker ps -q -f name=${service})`,
      host,
    )
  ).trim();
const virtualIp = async (): Promise<string> =>
  (await swarm.run("docker service inspect -f '{{(index .Endpoint.VirtualIPs 0).Addr}}' api")).split('/')[0]!;

test('an overlay has its tasks and standalone containers, with the addresses that Docker reports', async () => {
  await swarm.run('docker run -d --name probe --network app alpine sleep 1d');
  const [api, probe] = [await addressOf('api', far), await addressOf('probe', manager)];
  const picture = await swarm.picture('networks', { subject: 'app' });
  expect(wordsIn(picture, far)).toEqual(['api.1', api, 'Nothing on other']);
  expect(wordsIn(picture, manager)).toEqual(['app', 'probe', probe, 'other', 'Nothing on other']);
  expect(wordsOf(picture.below)).toContain(`Virtual IPs on app: api ${await virtualIp()}`);
});

test('the address of a task that has been replaced is said to be unused', async () => {
  const old = await addressOf('api', far);
  await swarm.run('docker service update -q --force api');
  await inClient(`timeout 9 wget -qO- ${old}`);
  expect((await drawn()).sentence).toBe(`No running container has the address ${old}.`);
  expect(crosses(await drawn())).toEqual([`app on ${near}: out at end`]);
});

test('a request goes from the name to the virtual IP, through the tunnel, to the task', async () => {
  const [vip, own] = [await virtualIp(), await addressOf('client', near)];
  const before = await drawn();
  const [, seen] = /from ([\d.]+\d)/.exec(await inClient('wget -qO- api'))!;
  const picture = await drawn();
  expect(picture.tiers).toEqual(before.tiers);
  expect(wordsOf(picture.below).join(' | ').replaceAll('\u00a0', ' ')).toBe(
    `client.1 | → api:80 | api = ${vip} | virtual IP: 1 task | New source address | ${own} → ${seen} | ` +
      `VXLAN, 4789/udp | → ${far} | api.1 | Answered: 200`,
  );
  expect(picture.links!.map(({ leg, step }) => `${step} ${leg}`)).toEqual(['1 out', '4 along', '5 in']);
  expect(workloadsIn(picture, far)).toMatchObject([{ id: picture.links![2]!.to, tone: 'good' }]);
  expect(workloadsIn(await swarm.picture('networks', { step: 1 }), far)[0]!.tone).toBeUndefined();
  await swarm.run('true');
  expect((await drawn()).event).toBeUndefined();
});

test.each([
  [far, 'INPUT', `app on ${near}: along at end`, 'Firewall blocks 4789/udp'],
  [near, 'OUTPUT', `app on ${near}: out at end`, 'Firewall blocks 4789/udp'],
  [near, 'INPUT', `app on ${far}: along at end`, 'Firewall blocks the reply: 4789/udp'],
])('a request that its client gives up on stops at the firewall of %s (%s)', async (host, chain, cross, note) => {
  await swarm.run(`iptables -A ${chain} -p udp --dport 4789 -j DROP`, host);
  expect(await inClient('wget -qO- -T 3 api')).toContain('timed out');
  const picture = await drawn();
  expect(crosses(picture)).toEqual([cross]);
  expect(wordsOf(picture.below)).toContain(note);
  const neutral = await swarm.picture('networks', { withheld: true });
  expect(JSON.stringify([allWords(neutral), neutral.tiers])).not.toMatch(/firewall|4789/i);
});

test('a published port that a firewall has blocked is not drawn as open', async () => {
  await swarm.run('docker service update -q --publish-add 8080:80 api');
  await swarm.run('iptables -I DOCKER-USER -p tcp --dport 8080 -j DROP', near);
  for (const line of ['true', `curl -m 2 ${near}:8080`]) {
    await swarm.run(line);
    const picture = await swarm.picture('networks', { focus: ['api'] });
    expect(wordsIn(picture, near)).toContain(':8080 blocked in DOCKER-USER');
    expect(wordsIn(picture, far)).toContain(':8080 open, to the mesh');
    expect(picture.sentence).toContain('still open on 2 other hosts');
  }
});

test.each([
  'iptables -A INPUT -p tcp --dport 8080 -j DROP',
  'ufw allow 7946 && ufw allow 4789/udp && ufw deny 8000:9000/tcp && ufw --force enable',
  'ufw allow 22,7946/tcp && ufw allow 4789,7946/udp && ufw deny 8080 && ufw --force enable',
])("a firewall that Docker's own rules come before is shown as bypassed: %s", async (rule) => {
  await swarm.run('docker service update -q --publish-add 8080:80 api');
  await swarm.run(rule, near);
  const sentence = async (): Promise<string> => (await swarm.picture('networks', { focus: ['api'] })).sentence;
  expect(await sentence()).toContain('has a firewall rule against port');
  expect(await swarm.run(`curl -s -m 2 ${near}:8080`)).toContain('web 1.0');
  expect(await sentence()).toContain('Docker forwarded the request before that rule');
});

test('an unused overlay is drawn on the managers alone once a worker has listed its networks', async () => {
  await swarm.run('docker network ls', near);
  const picture = await swarm.picture('networks', { focus: ['other'] });
  expect(wordsIn(picture, manager)).toContain('other: no containers');
  expect(wordsIn(picture, near)).toContain("other isn't here");
});

test("a name that wasn't found earlier gets no reason from the repaired swarm", async () => {
  const since = swarm.lab.now;
  await swarm.run('docker service create -q --name late nginx');
  await inClient('wget -qO- late');
  await swarm.run('docker service update -q --network-add app late');
  expect((await swarm.picture('networks', { since })).earlier).toBe('Earlier: Name `late` not found');
});

test.each([
  [4789, 'keeps out all traffic'],
  [7946, 'from sharing their tasks’ names'],
])("a rule against the overlay's port %i is drawn on its host, unless it's the cause to find", async (port, words) => {
  await swarm.run(`iptables -A INPUT -p udp --dport ${port} -j DROP`, far);
  const picture = await swarm.picture('networks', { focus: ['app'] });
  expect(picture.sentence).toContain(words);
  expect(wordsIn(picture, far)).toContain(`Firewall blocks ${port === 4789 ? '4789/udp' : port}`);
  expect(wordsIn(picture, near).join()).not.toMatch(/Firewall|deny/);
  expect(wordsIn(await swarm.picture('networks', { focus: ['app'], withheld: true }), far).join()).not.toMatch(
    /Firewall|deny/,
  );
});

test("an alias that is another service's name is pointed out", async () => {
  await swarm.run('docker service create -q --name old --network name=app,alias=api nginx');
  expect((await swarm.picture('networks', { focus: ['app'] })).sentence).toContain('`old` has the alias `api`');
});

test('a cut link and a small MTU stop a packet between the hosts', async () => {
  await swarm.wait(0, { type: 'link.quality', between: [near, far], latency: 0, loss: 0, mtu: 1400 });
  expect(await inClient('ping -c 1 -W 1 -s 1400 tasks.api')).toContain('100% packet loss');
  expect((await drawn()).sentence).toContain('MTU of 1400');
  await swarm.wait(0, { type: 'link', between: [near, far], cut: true });
  await inClient('wget -qO- -T 1 api');
  expect(crosses(await drawn())).toEqual([`app on ${near}: along midway`]);
  expect((await drawn()).sentence).toContain('is cut');
});

test('a wrong port is refused by the task', async () => {
  await inClient('wget -qO- api:81');
  expect(await told()).toContain('Listens on 80, not 81');
});

test('lookups tell a virtual IP from the tasks’ own addresses', async () => {
  const [vip, address] = [await virtualIp(), await addressOf('api', far)];
  await inClient('nslookup api');
  expect((await drawn()).sentence).toContain(`${vip}, which is its virtual IP`);
  await inClient('getent hosts tasks.api');
  expect(await told()).toContain(`tasks.api = ${address}`);
});

test('a name that isn’t found has its reason', async () => {
  await swarm.run('docker service create -q --name db --network other redis; docker service scale api=0; sleep 15');
  const reasons = [];
  for (const name of ['db', 'api', 'nobody']) {
    expect(await inClient(`wget -qO- ${name}`)).toContain('bad address');
    reasons.push((await told()).at(-1));
  }
  expect(reasons).toEqual(['They share no network', 'It has no running task', 'No service has this name']);
});

test('the mesh opens a port on every host, and host mode only beside a task', async () => {
  await swarm.run(`docker service create -q --name web -p 8080:80 ${on(far)} demo/web:1.0
    docker service create -q --name local -p published=9090,target=80,mode=host ${on(far)} demo/web:1.0`);
  expect(wordsIn(await swarm.picture('networks', { subject: 'web' }), near).slice(0, 2)).toEqual([
    ':8080',
    ':8080 open, to the mesh',
  ]);
  expect(wordsIn(await drawn(), near).slice(0, 3)).toEqual([':8080', ':9090', ':9090 closed']);
  expect(await swarm.run(`curl ${near}:9090`)).toContain('Failed to connect');
  expect(await told()).toContain('Refused: no task here');

  await swarm.wait(1, { type: 'request', id: 'page', url: `http://${near}:8080` });
  const { id } = swarm.lab.view().requests.at(-1)!;
  await swarm.run('true');
  const picture = await swarm.picture('networks', { subject: `request ${id}` });
  expect(picture.sentence).toBe(`The mesh on \`${near}\` passed it to \`web.1\`, which answered.`);
});

test('what a task asks by itself isn’t taken for the learner’s request', async () => {
  await swarm.run(
    `docker service create -q --name poll --network app alpine sh -c 'while sleep 0.2; do wget -qO- api:81; done'`,
  );
  await inClient("sh -c 'wget -qO- api; sleep 5'");
  expect(crosses(await drawn())).toEqual([]);
  expect(await told()).toContain('Answered: 200');
});

test('a request that its client gave up on is mentioned, but not explained, during a diagnosis', async () => {
  await swarm.run('iptables -A INPUT -p udp --dport 4789 -j DROP', far);
  await inClient('wget -qO- -T 3 api');
  expect((await swarm.picture('networks', { withheld: true })).sentence).toContain('didn’t get a complete answer');
  expect(crosses(await swarm.picture('networks', { step: 1 }))).toEqual([]);
});

test('a request counts as abandoned because of what happened, whatever the flags of its command', async () => {
  const sentence = async (): Promise<string> => (await swarm.picture('networks', { withheld: true })).sentence;
  await swarm.run('iptables -A INPUT -p udp --dport 4789 -j DROP', far);
  await inClient('timeout 2 wget -qO- api');
  expect(await sentence()).toContain('didn’t get a complete answer');
  await swarm.run('sleep 2; true || curl -m 1 localhost');
  expect(await sentence()).not.toContain('Your request');
});

test('the requests of a loop are counted for each container that answered', async () => {
  await swarm.run('docker service create -q --name web --replicas 3 -p 80:80 nginx; sleep 3');
  await swarm.run('for i in $(seq 6); do curl -s localhost; done');
  const picture = await drawn();
  const tasks = [manager, near, far]
    .flatMap((host) => workloadsIn(picture, host))
    .filter(({ owner }) => owner === 'web');
  expect(tasks.map(({ note }) => note)).toEqual(tasks.map(({ container }) => `${container!.id.slice(0, 6)}… ×2`));
  expect(picture.sentence).toBe('Your 6 requests were answered by 3 different containers.');
});

test('a packet for another overlay stops on its own, and the address stays with its owner', async () => {
  const address = await addressOf('api', far);
  await swarm.run('docker service update -q --network-rm app --network-add other client');
  await inClient(`wget -qO- -T 1 ${address}`);
  expect(crosses(await drawn())).toEqual([`other on ${near}: along at end`]);
  expect(workloadsIn(await drawn(), far)).toMatchObject([{ note: address }]);
});

test('a container has the interfaces that it reports itself', async () => {
  await swarm.run('docker service update -q --publish-add 80:80 client');
  const reported = [...(await inClient('ifconfig')).matchAll(/^(eth\d).*\s+inet addr:(\S+)/gm)];
  expect(reported).toHaveLength(3);
  const words = wordsIn(await swarm.picture('networks', { focus: ['docker_gwbridge', 'ingress'] }), near);
  expect(words.filter((text) => text.startsWith('eth')).sort()).toEqual(
    reported.map(([, name, ip]) => `${name} ${ip}`).sort(),
  );
  const asking = await swarm.picture('networks', { focus: ['docker_gwbridge'], withheld: true });
  expect(wordsIn(asking, near).join()).not.toContain('eth');
});

test('an overlay looks the same on every host until something uses it', async () => {
  const bands = async () => {
    const picture = await swarm.picture('networks', { focus: ['other'] });
    return [manager, far].map((host) => [
      wordsIn(picture, host).at(-1),
      picture.hosts![host]!.lacks!.includes('other'),
    ]);
  };
  const unused = ['Nothing on other', true];
  expect(await bands()).toEqual([unused, unused]);
  await swarm.run('docker service update -q --network-add other client');
  expect(await bands()).toEqual([
    ['other: no containers', false],
    ["other isn't here", true],
  ]);
});

test('a manager only lists an overlay that runs elsewhere, whether or not details are withheld', async () => {
  const lab = DrawnLab.of(3);
  await lab.run(`docker network create -d overlay back
    docker service create -q --name db --network back --constraint node.hostname==${near} redis`);
  for (const withheld of [false, true]) {
    const picture = await lab.picture('networks', { focus: ['back'], withheld });
    expect(wordsIn(picture, manager)).toEqual(['back', 'back: no containers']);
    expect(wordsIn(picture, far)).toEqual(["back isn't here"]);
  }
});

// As in the recordings overlay-networks, ingress and 142-inside-the-mesh.
test.each([
  ['app', 'lb-app', () => inClient('wget -qO- api')],
  ['ingress', 'ingress-sbox', () => swarm.run(`curl -s ${near}`)],
])('on %s, the sender becomes %s of the first host, before the packet leaves it', async (network, endpoint, ask) => {
  await swarm.run('docker service update -q --publish-add 80:80 api');
  const format = `{{(index .Containers "${endpoint}").IPv4Address}}`;
  const [address] = (await swarm.run(`docker network inspect -f '${format}' ${network}`, near)).split('/');
  expect(await ask()).toContain(`from ${address}`);
  const { steps } = (await swarm.picture('networks', { focus: [network] })).event!;
  expect(steps[2]).toMatch(new RegExp(`^The load balancer on \`${near}\` .* its own, ${address}\\.$`));
  expect(steps[3]).toContain('leaves for');
});

test('a service in focus that has no virtual IP stands out', async () => {
  await swarm.run('docker service create -q --name direct --network app --endpoint-mode dnsrr nginx');
  const picture = await swarm.picture('networks', { focus: ['direct', 'app'] });
  expect(wordsOf(picture.below)).toEqual(
    expect.arrayContaining(['direct no VIP (dnsrr)', 'Virtual IPs on app: direct has none']),
  );
});

test('a failure of this step stays in sight after its repair', async () => {
  const since = swarm.lab.now;
  await swarm.run('iptables -A INPUT -p udp --dport 4789 -j DROP', far);
  await inClient('wget -qO- -T 1 api');
  const earlier = async (from: number, withheld = false) =>
    (await swarm.picture('networks', { since: from, withheld })).earlier;
  expect(await earlier(since)).toBeUndefined();
  await swarm.run('iptables -D INPUT 1', far);
  await inClient("sh -c 'for i in 1 2 3 4 5; do wget -qO- api; done'");
  expect(await earlier(since)).toBe(`Earlier: The firewall on \`${far}\` stopped the packet to 4789/udp.`);
  expect(await earlier(since, true)).toBeUndefined();
  expect(await earlier(swarm.lab.now)).toBeUndefined();
});

test("a container's request to itself leaves the overview in place", async () => {
  await swarm.run('docker exec $(docker ps -q -f name=api) wget -qO- localhost', far);
  expect((await swarm.picture('networks', { focus: ['app'] })).sentence).toContain('The overlay network `app` has');
});

test("an overlay's virtual IPs are held back while a prediction is open", async () => {
  const words = async (withheld: boolean): Promise<string> =>
    allWords(await swarm.picture('networks', { focus: ['app'], withheld })).join();
  expect(await words(false)).toContain('Virtual IPs');
  expect(await words(true)).not.toMatch(/Virtual IPs|VIP/);
});

test.each([
  ['api', '`poller.1` calls one virtual IP, and reaches the only task behind it.'],
  ['tasks.api', '`poller.1` calls one task at its own address.'],
])('the calls that a service in focus makes to %s are drawn', async (name, sentence) => {
  await swarm.run(
    `docker service create -q --name poller --network app alpine sh -c 'while :; do wget -qO- ${name}; sleep 1; done'`,
  );
  const picture = await swarm.picture('networks', { focus: ['poller'] });
  expect(picture.sentence).toBe(sentence);
  expect(picture.links!.map(({ to }) => to)).toEqual([workloadsIn(picture, far)[0]!.id]);
  expect((await swarm.picture('networks', { focus: ['poller'], withheld: true })).links).toEqual([]);
});

test('replicas that answer differently show how their answers begin', async () => {
  await swarm.run(`docker service create -q --name site --mode global -p 80:80 nginx
    docker exec $(docker ps -q -f name=site) sh -c 'echo hi > /usr/share/nginx/html/index.html'`);
  await swarm.run('for i in $(seq 6); do curl -s 127.0.0.1; done');
  const picture = await drawn();
  expect(wordsIn(picture, manager)).toContain('hi ×2');
  expect(wordsIn(picture, far)).toContain('<!DOCTYPE html> ×2');
});

test.each([
  ['', 300, 'but sends nothing on it'],
  ['', 1000, 'forgot the idle connection'],
  ['', 1250, 'forgot the idle connection'],
  ['--sysctl net.ipv4.tcp_keepalive_time=600', 1000, 'a keepalive every 10 min'],
])('a pool with the options "%s" after %d seconds: %s', async (options, seconds, words) => {
  const lab = DrawnLab.of(1);
  await lab.run('docker network create -d overlay app; docker service create -q --name api --network app nginx');
  await lab.run(`docker service create -q --name pool --network app -e EVERY=1200 ${options} demo/pool:1`);
  await lab.wait(seconds);
  expect((await lab.picture('networks', { focus: ['pool'] })).sentence).toContain(words);
});
