// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { advanceTo, type Lab, type View } from '../../../src/lab/index.ts';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import { illustrationOf } from '../../../src/lab/why/illustration.ts';
import { finish } from '../../../src/why/ask.ts';
import { play } from './cases/play.ts';
import { requestCases } from './cases/requests.ts';
import { serviceCases } from './cases/services.ts';
import { deploy, drain, node, pinned, power, promote, stack, update, web, type Step } from './cases/steps.ts';

/** `shows` has the diagram, its subject, and `now` or else the states of the service's tasks at the chosen moment. */
type Situation = readonly [steps: readonly Step[], subject: string, shows: RegExp];

const known = (name: string, shows: RegExp): Situation => {
  const [steps, subject] = { ...serviceCases, ...requestCases }[name]!;
  return [steps, subject, shows];
};
const upstream = "echo 'server { location / { proxy_pass http://api; } }' > a.conf; docker config create a a.conf";
const [blocked] = requestCases['a blocked tunnel']!;
const onWorkers = '--constraint node.role==worker';
const displaced = (flags: string, fault: Step): Step[] => [
  node('--availability pause', 'worker2'),
  web(`${onWorkers} ${flags}`),
  3,
  node('--availability active', 'worker2'),
  fault,
  40,
];

const situations: Readonly<Record<string, Situation>> = {
  'a mistyped tag that was rolled back': [
    [web('--update-failure-action rollback'), 3, update('--image nginx:nope'), 40],
    'web',
    /^replicas web .*rejected/,
  ],
  'a health check without its program': known('a health check without its program', /^replicas web .*starting/),
  'a wrong target port': known('a running service with the wrong target port', /^networks web now/),
  'a pinned service whose node is down': [[web(pinned), 3, power('worker1'), 40], 'web', /^placement web now/],
  'a mistyped constraint': [[web('--constraint node.label.env==prod')], 'web', /^placement web now/],
  'a visitor who was sent to a dead host': [
    [web('-p 80:80 --replicas 3'), 3, { type: 'visitors', port: 80 }, 3, power('worker1'), 30],
    'visit',
    /^replicas \S+ running,running,running$/,
  ],
  'a restart loop': [[web('', 'ubuntu'), 30], 'web', /^replicas web .*complete/],
  'a host-mode port': known('a host-mode port', /^networks request \d+ now/),
  'an image that only one node has': known('an image that only one node has', /^replicas web .*rejected/),
  'an unknown upstream': [
    [upstream, web('--config src=a,target=/etc/nginx/conf.d/default.conf'), 30],
    'web',
    /^networks web (?!now)/,
  ],
  'a relative bind mount': [
    [stack('image: nginx, volumes: ["./site:/a"]'), deploy, 20],
    'app_web',
    /^data app_web .*rejected/,
  ],
  'an ignored .env file': known('an unset variable in a program that exits', /^replicas app_web .*failed/),
  'a paused update': known('a paused update', /^replicas web .*rejected/),
  'a volume that stayed behind': [displaced('--mount src=data,dst=/a', drain), 'web', /^data web now/],
  'a memory kill': [[web('--limit-memory 32m', 'alpine tail /dev/zero'), 30], 'web', /^replicas web .*failed/],
  'MySQL with little memory': [
    [web('--limit-memory 32m -e MYSQL_ROOT_PASSWORD=x', 'mysql:8'), 60],
    'web',
    /^replicas web/,
  ],
  'a lost quorum': [[promote, 5, web(), power('worker1'), power('worker2'), 40], 'web', /^managers swarm-manager now/],
  'a firewall that drops a request': known('a blocked tunnel', /^networks request \d+ now/),
  'a firewall that has been opened since': [
    [...blocked, 'worker1# iptables -F INPUT'],
    'request',
    /^networks request \d+ running/,
  ],
  'a firewall between nodes': known('a service behind a firewall', /^networks web now/),
  'a 404 from the proxy': known('labels that Traefik does not read', /^routes request \d+ now/),
  'a node that is down': [[power('worker1'), 30], 'swarm-worker1', /^swarm swarm-worker1 now/],
  'a placed task': [[web(), 9], 'web.1', /^placement web/],
  'a mistyped command': [['dokcer ps'], 'command', /^nothing/],
};

async function viewAt(lab: Lab, at: number | undefined): Promise<View> {
  if (at === undefined) return lab.view();
  const copy = lab.blankCopy();
  copy.replay(lab.script().lines.filter((line) => line.at <= at));
  await advanceTo(copy, at);
  return copy.view();
}

async function answered(steps: readonly Step[], subject: string) {
  const { lab, question } = await play(steps, subject);
  return { lab, chain: await finish(new Explainer(lab).ask(question)) };
}

it.each(Object.entries(situations))('chooses a diagram for %s', async (_, [steps, asked, shows]) => {
  const { lab, chain } = await answered(steps, asked);
  const { diagram = 'nothing', subject, at } = illustrationOf(chain) ?? {};
  const view = await viewAt(lab, at);
  const states = Object.values(view.swarm?.tasks ?? {}).map(({ state }) => state);
  const kinds = chain.mainLine.map((index) => chain.events[index]!.kind).join(' ');
  expect(`${diagram} ${subject} ${at === undefined ? 'now' : states.join()}`, kinds).toMatch(shows);
  if (subject?.startsWith('request ')) expect(view.requests.map(({ id }) => `request ${id}`)).toContain(subject);
  if (diagram !== 'nothing')
    for (const event of chain.events) expect(illustrationOf(chain, event)!.at ?? 0).toBeLessThanOrEqual(lab.now);
});

it('shows a replaced task on its old host, just after the power was cut', async () => {
  const { lab, chain } = await answered(displaced('', power('worker1')), 'first task');
  const whole = illustrationOf(chain)!;
  expect(whole).toMatchObject({ diagram: 'replicas', subject: 'web' });
  const { hosts, swarm } = await viewAt(lab, whole.at);
  expect(hosts['swarm-worker1']!.powered).toBe(false);
  expect(Object.values(swarm!.tasks).map(({ state }) => state)).toEqual(['running']);
  const down = chain.events.find(({ kind }) => kind === 'dispatcher.down')!;
  expect(illustrationOf(chain, down)).toEqual({ ...whole, at: down.at });
});

it('only imports types', () => {
  expect(readFileSync('src/lab/why/illustration.ts', 'utf8')).not.toMatch(/^import (?!type )/m);
});
