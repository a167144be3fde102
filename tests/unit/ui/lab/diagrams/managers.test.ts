import { beforeEach, expect, test } from 'vitest';
import { diagramNames } from '../../../../../src/lab/details/names.ts';
import type { Input } from '../../../../../src/lab/index.ts';
import { hostRows } from '../../../../../src/ui/lab/map/model/hosts.ts';
import { commonWords } from '../../../../../src/ui/words/sections/common.ts';
import { allWords, DrawnLab, wordsIn, wordsOf } from './drawn-lab.ts';

const [first, second, third] = ['swarm-manager', 'swarm-manager2', 'swarm-manager3'];
const power = (host: string, on: boolean): Input => ({ type: 'power', host, on });
const isolate = (cut: boolean): Input[] =>
  [second, third].map((other) => ({ type: 'link', between: [first, other], cut }));

const minority = '1 of 3: no majority. Can’t list or change anything';

let swarm: DrawnLab;
beforeEach(async () => {
  swarm = DrawnLab.of(4, 3);
  await swarm.run('docker service create -q --name web nginx');
});

const leaderOf = async (host: string): Promise<string> =>
  /(\S+) Leader/.exec(await swarm.run("docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'", host))![1]!;

test('a change is played as it spreads from the leader to a majority', async () => {
  await swarm.run('docker service scale -d web=2; sleep 2');
  const picture = await swarm.picture('managers');
  expect(picture.sentence).toMatch(/stored on 3 of 3 managers.*committed/);
  expect(wordsOf(picture.below).join()).toContain('scale web to 2');
  expect(wordsIn(picture, 'swarm-worker1')).toEqual(['Worker']);
  expect(picture.hosts!['swarm-worker1']!.isDimmed).toBe(true);
  expect(picture.event?.steps).toHaveLength(3);
  const sent = await swarm.picture('managers', { step: 1 });
  expect(wordsOf(sent.above)).toContain('Copies so far: 1. 2 needed');
  expect(wordsIn(sent, second).join()).toContain('1 missing');
});

test('a recording leaves out the changes of its set-up', async () => {
  await swarm.wait(5);
  const span = { origin: swarm.lab.now, until: Infinity };
  const before = await swarm.picture('managers', { span });
  expect([before.below, before.event]).toEqual([[], undefined]);
  await swarm.run('docker service scale -d web=2; sleep 2');
  expect(wordsOf((await swarm.picture('managers', { span })).below).join()).toContain('scale web to 2');
});

test('the followers count down to an election, and its winner is the leader that Docker reports', async () => {
  await swarm.wait(5, power(first, false));
  const waiting = await swarm.picture('managers');
  expect(waiting.sentence).toContain('The leader has gone silent');
  expect(wordsIn(waiting, second).join()).toMatch(/Election in \d+ s/);

  await swarm.wait(25);
  const winner = await leaderOf(second);
  const voter = winner === second ? third : second;
  const elected = await swarm.picture('managers');
  expect(elected.sentence).toBe(`\`${winner}\` was elected leader with 2 of 3 votes.`);
  expect(elected.links).toContainEqual(expect.objectContaining({ from: voter, to: winner, label: 'vote' }));
  expect(elected.hosts![winner]!.crown).toMatchObject({ glyph: 'leader' });
  expect((await swarm.picture('managers', { step: 1 })).hosts![winner]!.crown).toBe('none');
});

test('a leader that is cut off stores a change that is never committed, and loses it when it is back', async () => {
  await swarm.wait(2, ...isolate(true), {
    type: 'exec',
    id: 'scale',
    host: first,
    command: 'docker service scale -d web=9',
  });
  const apart = await swarm.picture('managers');
  expect(apart.breaks).toEqual([first]);
  expect(wordsOf(apart.above)).toEqual(expect.arrayContaining([minority, '2 of 3: a majority. Can elect a leader']));
  expect(wordsIn(apart, first)).toContain('Stale leader');
  expect(apart.sentence).toMatch(/only 1 of 3 managers.*isn’t committed/);

  await swarm.wait(40);
  expect(wordsOf((await swarm.picture('managers')).below).join()).toContain('will be discarded');
  await swarm.wait(60, ...isolate(false));
  expect(wordsOf((await swarm.picture('managers')).below).join()).not.toContain('to 9');
  expect(await swarm.run('docker service ls --format {{.Replicas}}')).toBe('1/1\n');
});

test('a firewall divides the managers as a cut link does', async () => {
  await swarm.run(
    'sleep 2; for chain in INPUT OUTPUT; do iptables -A $chain -p tcp --dport 2377 -j DROP; iptables -A $chain -p tcp --sport 2377 -j DROP; done; sleep 8',
    third,
  );
  expect((await swarm.picture('managers')).sentence).toMatch(/`swarm-manager3` is out of reach, but 2 of 3/);
});

test.each([
  'iptables -A INPUT -p tcp --dport 2377 -j DROP',
  'iptables -A OUTPUT -p tcp --dport 2377 -j REJECT',
  'iptables -P INPUT DROP',
])('`%s` shows as a split at once, before any manager has noticed', async (rule) => {
  await swarm.run(`sleep 2; ${rule}`, third);
  const picture = await swarm.picture('managers');
  expect(picture.breaks).toEqual([second]);
  expect(wordsOf(picture.above)).toEqual(expect.arrayContaining(['2 of 3: a majority. Accepts changes', minority]));
  expect(wordsIn(picture, third)).toContain('Follower');
});

test.each([
  'iptables -A INPUT -p tcp --dport 80 -j DROP',
  'iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT; iptables -P INPUT DROP',
])('`%s` lets the heartbeats through, so it is no split', async (rule) => {
  await swarm.run(`${rule}; sleep 5`, third);
  expect(wordsOf((await swarm.picture('managers')).above)).toContain('3 of 3: a majority. Accepts changes');
});

test('without a majority, nobody has the crown and nobody reports a node as Down', async () => {
  await swarm.wait(40, power(first, false), power(third, false));
  const picture = await swarm.picture('managers');
  expect(picture.sentence).toContain('Only 1 of 3 managers can vote, and a change needs 2');
  const crowns = hostRows(swarm.lab.view(), commonWords.en).map(
    ({ name, manager }) => picture.hosts![name]!.crown ?? manager ?? 'none',
  );
  expect(crowns).toEqual(['none', 'none', 'none', 'none']);
  expect(wordsIn(picture, second)).toContain('Candidate');
});

test('no diagram calls a lost leader Down until its successor does', async () => {
  const status = (): string | undefined => hostRows(swarm.lab.view(), commonWords.en)[0]!.status?.word;
  await swarm.wait(4, power(first, false));
  expect(status()).toBeUndefined();
  for (const name of diagramNames) {
    const picture = await swarm.picture(name);
    expect(allWords(picture).join(), name).not.toMatch(/\bdown\b/i);
  }
  await swarm.wait(90);
  expect(status()).toBe('Down');
  expect(await swarm.run(`docker node inspect -f {{.Status.State}} ${first}`, second)).toBe('down\n');
});

test('while its details are withheld, it says nothing about a majority', async () => {
  expect(JSON.stringify(await swarm.picture('managers', { withheld: true }))).not.toMatch(/majority|needed/);
});

test('a change is no longer told once another command has run', async () => {
  await swarm.run('docker node ls');
  const picture = await swarm.picture('managers');
  expect(picture.sentence).toMatch(/leads 3 managers/);
  expect(picture.event).toBeUndefined();
});

test('after a forced recovery, the manager that was dropped is drawn with its old state', async () => {
  const lab = DrawnLab.of(2, 2);
  await lab.wait(30, { type: 'power', host: 'swarm-manager2', on: false });
  await lab.run('docker swarm init --force-new-cluster --advertise-addr 192.168.99.101');
  await lab.wait(20, { type: 'power', host: 'swarm-manager2', on: true });
  const picture = await lab.picture('managers');
  expect(picture.sentence).toContain('is the only manager');
  expect(wordsIn(picture, 'swarm-manager2')).toContain('Still thinks it’s 1 of 2 managers');
});
