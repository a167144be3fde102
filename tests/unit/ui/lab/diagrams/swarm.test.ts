import { expect, test } from 'vitest';
import { allWords, DrawnLab, workloadsIn, wordsIn, wordsOf } from './drawn-lab.ts';

const [manager, first, second] = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'];

async function startedSwarm(): Promise<DrawnLab> {
  const lab = DrawnLab.of(3, 1, false);
  await lab.run('docker swarm init --advertise-addr 192.168.99.101');
  return lab;
}

const tokenOf = async (lab: DrawnLab, role: string): Promise<string> =>
  (await lab.run(`docker swarm join-token -q ${role}`)).trim();
const join = (lab: DrawnLab, host: string, token: string, address = '192.168.99.101'): Promise<string> =>
  lab.run(`docker swarm join --token ${token} ${address}:2377`, host);

test('hosts without a swarm show their own containers', async () => {
  const lab = DrawnLab.of(3, 1, false);
  await lab.run('docker run -d --name site nginx', first);
  const picture = await lab.picture('swarm');
  expect(picture.frames).toEqual([]);
  expect(wordsIn(picture, second)).toContain('On its own: An ordinary Docker host');
  expect(workloadsIn(picture, first)).toMatchObject([{ name: 'site' }]);
});

test.each(['worker', 'manager'])(
  'a host with the %s token is a node only after it has its certificate',
  async (role) => {
    const lab = await startedSwarm();
    expect(await join(lab, first, await tokenOf(lab, role))).toContain(`as a ${role}`);
    const [sent, answered] = [await lab.picture('swarm', { step: 1 }), await lab.picture('swarm', { step: 2 })];
    expect(sent.links).toMatchObject([{ from: first, to: manager, label: `${role} token` }]);
    expect(answered.links).toMatchObject([{ from: manager, to: first, label: 'certificate' }]);
    expect(answered.frames![0]!.hosts).toEqual([manager]);
    const joined = await lab.picture('swarm');
    expect(joined.frames![0]!.hosts).toEqual([manager, first]);
    expect(joined.sentence).toContain(`joined as a ${role}`);
  },
);

test('an old token is refused, and a wrong address gets no answer', async () => {
  const lab = await startedSwarm();
  const token = await tokenOf(lab, 'worker');
  await lab.run('docker swarm join-token --rotate worker');
  expect(await join(lab, first, token)).toContain('A valid join token is necessary');
  const refused = await lab.picture('swarm');
  expect(refused.links).toMatchObject([{ from: first, to: manager, stops: 'at end' }]);
  expect(refused.frames![0]!.hosts).toEqual([manager]);
  await join(lab, first, token, '192.168.99.103');
  expect((await lab.picture('swarm')).sentence).toContain('No manager answered at `192.168.99.103:2377`');
});

test('a silent node has the same countdown and task labels as in Replicas, but no count of replicas', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker service create --name web --replicas 3 nginx');
  await lab.wait(3, { type: 'power', host: first, on: false });
  const countdown = async (name: 'swarm' | 'replicas') =>
    wordsIn(await lab.picture(name), first).filter((text) => /^No heartbeat for \d+ s\. Down at \d+ s$/.test(text));
  expect(await countdown('swarm')).toHaveLength(1);
  expect(await countdown('swarm')).toEqual(await countdown('replicas'));
  await lab.wait(30);
  expect(await countdown('swarm')).toEqual([]);
  expect(workloadsIn(await lab.picture('swarm'), first)).toMatchObject([{ state: 'gone' }]);
});

test('heartbeats pulse until a host goes silent, which the manager takes a while to notice', async () => {
  const lab = DrawnLab.of(3);
  const heartbeat = async () => (await lab.picture('swarm')).links!.find(({ from }) => from === first)!;
  const { pulse } = await heartbeat();
  await lab.wait(6);
  expect((await heartbeat()).pulse).toBeGreaterThan(pulse!);
  await lab.wait(1, { type: 'power', host: first, on: false });
  expect(await heartbeat()).toMatchObject({ to: manager, stops: 'midway' });
  expect((await lab.picture('swarm')).sentence).toContain('still counts as Ready');
  const withheld = await lab.picture('swarm', { withheld: true });
  expect(allWords(withheld).join()).not.toMatch(/heartbeat/i);
  expect(withheld.links).toEqual([]);
  await lab.wait(20);
  expect(await lab.run(`docker node inspect -f {{.Status.State}} ${first}`)).toBe('down\n');
  expect((await lab.picture('swarm')).sentence).toContain('marked it Down');
});

test.each([
  [`update --availability drain ${first}`, 'is drained'],
  [`update --availability pause ${first}`, 'is paused'],
  [`update --label-add disk=ssd ${first}`, 'have changed'],
  [`promote ${first}`, 'was promoted'],
  [`promote ${first}; sleep 5; docker node demote ${first}`, 'was demoted'],
])('the sentence follows docker node %s', async (command, words) => {
  const lab = DrawnLab.of(3);
  await lab.run(`docker node ${command}; sleep 8`);
  expect((await lab.picture('swarm')).sentence).toContain(words);
});

test('a host that leaves and joins again leaves its old node behind', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker swarm leave; sleep 25', first);
  const left = await lab.picture('swarm');
  expect(left.frames![0]!.hosts).toEqual([manager, second]);
  expect(left.sentence).toContain('has left');
  await join(lab, first, await tokenOf(lab, 'worker'));
  expect(wordsOf((await lab.picture('swarm')).below).join()).toMatch(/1 old node.*swarm-worker1/);
});

test('a locked manager waits for its key', async () => {
  const lab = DrawnLab.of(3);
  await lab.run('docker swarm update --autolock=true; systemctl restart docker');
  expect(wordsIn(await lab.picture('swarm'), manager)).toContain('Waits for the unlock key');
});

test("a backup of a manager's data is drawn on each host that has one, and other archives aren't", async () => {
  const lab = DrawnLab.of(3);
  await lab.run('tar -C /var/lib/docker -czf swarm.tgz swarm; echo x > x; tar -czf other.tgz x; mkdir folder.tar');
  await lab.run(`scp swarm.tgz ${first}:/tmp/; scp other.tgz ${second}:/tmp/`);
  const picture = await lab.picture('swarm');
  expect(wordsIn(picture, first)).toContain('/tmp/swarm.tgz');
  expect(wordsIn(picture, second)).not.toContain('Backup of the swarm');
});

test('autolock is told as soon as it is on', async () => {
  const lab = DrawnLab.of(2);
  const since = lab.lab.now;
  await lab.run('docker swarm update --autolock');
  expect((await lab.picture('swarm', { since })).sentence).toContain('needs the unlock key after every restart');
});
