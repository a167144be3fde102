import { beforeEach, expect, test } from 'vitest';
import { requestSubject, type Scene } from '../../../../src/ui/lab/diagrams/diagram.ts';
import { ownJourney } from '../../../../src/ui/lab/diagrams/own-journey.ts';
import type { LastCommand } from '../../../../src/ui/lab/why/last-commands.ts';
import { ownRequest } from '../../../../src/ui/lab/why/problems.ts';
import { browse, Site } from '../../lab/journeys/site.ts';

let site: Site;
let command: LastCommand | undefined;
beforeEach(async () => {
  site = await Site.create();
  site.lab.output.subscribe((message) => {
    if (message.type === 'command') command = message;
    if (message.type === 'command.done' && message.id === command?.id) command = { ...command, endedAt: message.at };
  });
  for (const host of ['swarm-manager', 'swarm-worker1'])
    await site.wait(1, { type: 'terminal.open', terminal: host, host, cols: 80, rows: 24 });
});

const type = (line: string, terminal = 'swarm-manager'): Promise<void> =>
  site.wait(10, { type: 'terminal.input', terminal, data: `${line}\r` });
const journeyIn = (scene: Partial<Scene>) => ownJourney(site.lab.cluster.journal.recent, scene as Scene);
/** Where the learner's own journey and request went. */
const own = () => [journeyIn({ command })?.to, ownRequest(site.lab.view(), command)?.to];

test('two requests that end in the same instant on one port have their own journeys', async () => {
  await site.wait(1, browse('one'), browse('two'));
  const { requests } = site.lab.view();
  expect(requests[0]!.at).toBe(requests[1]!.at);
  expect(requests.map((request) => journeyIn({ request, subject: requestSubject(request.id) })?.to)).toEqual([
    'one',
    'two',
  ]);
});

test.each([
  ['curl mine'],
  ['ssh swarm-worker1 curl mine'],
  ['ssh swarm-worker1', 'curl mine'],
  ['docker run --rm alpine wget mine'],
  ['docker -H ssh://swarm-worker1 run --rm alpine wget mine'],
  ['docker run -it alpine sh', 'wget mine'],
  ['docker run -d --name box alpine sleep 1d', 'docker exec box wget mine'],
  ['ssh swarm-worker1 docker run -d --name box alpine sleep 1d', 'docker -H ssh://swarm-worker1 exec box wget mine'],
  ['echo docker run alpine wget mine > try.sh', 'sh try.sh'],
])('a request is the learner’s own while another terminal polls: %s', async (...lines) => {
  await type('while sleep 0.5; do curl other; done', 'swarm-worker1');
  for (const line of lines.slice(0, -1)) await type(line);
  site.lab.input({ type: 'terminal.input', terminal: 'swarm-manager', data: `${lines.at(-1)}; sleep 1\r` });
  for (let i = 0; i < 100 && !site.lab.view().requests.some(({ to }) => to === 'mine'); i++) await site.wait(0.1);
  await site.wait(1);
  expect(own()).toEqual(['mine', 'mine']);
});

const poller = "alpine sh -c 'while sleep 1; do wget other; done'";

test.each([
  [`docker run -d ${poller}`],
  [`docker run -d ${poller}`, 'docker run alpine sleep 20'],
  [`docker service create -d --network host ${poller}; sleep 20`],
  ["docker run --health-cmd 'wget other' --health-interval 1s alpine sleep 20"],
])('what a container asks by itself isn’t: %s', async (...lines) => {
  for (const line of lines) await type(line);
  expect(site.lab.view().requests.at(-1)).toMatchObject({ to: 'other' });
  expect(own()).toEqual([undefined, undefined]);
});

test('nor is what a server asks to answer the learner', async () => {
  await type('docker run -d -p 80:80 demo/api:1; sleep 1; curl swarm-manager');
  const [onward] = site.lab.view().requests;
  expect([onward!.to, onward!.sentBy]).toEqual(['db', undefined]);
  expect(own()).toEqual(['swarm-manager', 'swarm-manager']);
});
