import { beforeEach, expect, test } from 'vitest';
import type { Picture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { allShapes, DrawnLab, wordsIn, wordsOf } from './drawn-lab.ts';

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
const crosses = ({ links = [] }: Picture): string[] =>
  links.flatMap(({ from, to, stops }) => (stops ? `${from} ${to} ${stops}` : []));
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
  expect(wordsIn(picture, far)).toEqual([`api.1 ${api}`]);
  expect(wordsIn(picture, manager)).toEqual([`probe ${probe}`]);
  expect(wordsOf(picture.below)).toContain(`api ${await virtualIp()}`);
});

test('a request goes from the name to the virtual IP, through the tunnel, to the task', async () => {
  const [vip, address] = [await virtualIp(), await addressOf('api', far)];
  await inClient('wget -qO- api');
  const picture = await drawn();
  expect(wordsIn(picture, near)).toEqual(['client.1 asks', `api = ${vip}`, 'virtual IP: 1 task', 'Out: 4789/udp']);
  expect(wordsIn(picture, far)).toEqual([`api.1 ${address}`, 'Answered: 200', 'In: unwrapped']);
  expect(picture.links!.map(({ to, step }) => `${step} ${to}`)).toEqual([
    '1 balancer',
    '2 departure',
    '3 arrival',
    '4 target',
  ]);
  expect(wordsIn(await swarm.picture('networks', { step: 1 }), far)).not.toContain('Answered: 200');
  await swarm.run('true');
  expect((await drawn()).event).toBeUndefined();
});

test.each([
  [far, 'INPUT', 'departure arrival at end', 'Firewall blocks 4789/udp'],
  [near, 'OUTPUT', 'balancer departure at end', 'Firewall blocks 4789/udp'],
  [near, 'INPUT', 'arrival departure at end', 'Firewall blocks the reply: 4789/udp'],
])('a request that its client gives up on stops at the firewall of %s (%s)', async (host, chain, cross, note) => {
  await swarm.run(`iptables -A ${chain} -p udp --dport 4789 -j DROP`, host);
  expect(await inClient('wget -qO- -T 3 api')).toContain('timed out');
  const picture = await drawn();
  expect(crosses(picture)).toEqual([cross]);
  expect(wordsIn(picture, host)).toContain(note);
  const neutral = await swarm.picture('networks', { withheld: true });
  expect(JSON.stringify([wordsOf(allShapes(neutral)), neutral.sentence, neutral.tiers])).not.toMatch(/firewall|4789/i);
});

test('a cut link and a small MTU stop a packet between the hosts', async () => {
  await swarm.wait(0, { type: 'link.quality', between: [near, far], latency: 0, loss: 0, mtu: 1400 });
  expect(await inClient('ping -c 1 -W 1 -s 1400 tasks.api')).toContain('100% packet loss');
  expect((await drawn()).sentence).toContain('MTU of 1400');
  await swarm.wait(0, { type: 'link', between: [near, far], cut: true });
  await inClient('wget -qO- -T 1 api');
  expect(crosses(await drawn())).toEqual(['departure arrival midway']);
  expect((await drawn()).sentence).toContain('is cut');
});

test('a wrong port is refused by the task', async () => {
  await inClient('wget -qO- api:81');
  expect(wordsIn(await drawn(), far)).toContain('Listens on 80, not 81');
});

test('lookups tell a virtual IP from the tasks’ own addresses', async () => {
  const [vip, address] = [await virtualIp(), await addressOf('api', far)];
  await inClient('nslookup api');
  expect((await drawn()).sentence).toContain(`one virtual IP, ${vip}`);
  await inClient('getent hosts tasks.api');
  expect(wordsIn(await drawn(), near)).toContain(`tasks.api = ${address}`);
});

test('a name that isn’t found has its reason', async () => {
  await swarm.run('docker service create -q --name db --network other redis; docker service scale api=0; sleep 15');
  const reasons = [];
  for (const name of ['db', 'api', 'nobody']) {
    expect(await inClient(`wget -qO- ${name}`)).toContain('bad address');
    reasons.push(wordsIn(await drawn(), near)[2]);
  }
  expect(reasons).toEqual(['They share no network', 'It has no running task', 'No service has this name']);
});

test('the mesh opens a port on every host, and host mode only beside a task', async () => {
  await swarm.run(`docker service create -q --name web -p 8080:80 ${on(far)} demo/web:1.0
    docker service create -q --name local -p published=9090,target=80,mode=host ${on(far)} demo/web:1.0`);
  expect(wordsIn(await swarm.picture('networks', { subject: 'web' }), near)[0]).toBe(':8080 open, to the mesh');
  expect(wordsIn(await drawn(), near)[0]).toBe(':9090 closed');
  expect(await swarm.run(`curl ${near}:9090`)).toContain('Failed to connect');
  expect(wordsIn(await drawn(), near)).toContain('Refused: no task here');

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
  expect(wordsIn(await drawn(), far)).toContain('Answered: 200');
});

test('a request that its client gave up on is mentioned, but not explained, during a diagnosis', async () => {
  await swarm.run('iptables -A INPUT -p udp --dport 4789 -j DROP', far);
  await inClient('wget -qO- -T 3 api');
  expect((await swarm.picture('networks', { withheld: true })).sentence).toContain('didn’t get a complete answer');
  expect(wordsIn(await swarm.picture('networks', { step: 1 }), far)).toContain('In: 4789/udp');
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
  const { below, sentence } = await swarm.picture('networks');
  expect(wordsOf(below).join()).toMatch(/web\.1 \(\w{12}\) ×2,web\.2 .* ×2,web\.3 .* ×2/);
  expect(sentence).toBe('Your 6 requests were answered by 3 different containers.');
});
