// @module-tag slow
import { expect, test } from 'vitest';
import { rehearse, type Rehearsal } from '../../../../../src/features/rehearsal/model/index.ts';
import { findingIn, quick, stackOf, twoHosts } from '../stacks.ts';

/* Outages for which the stack file suggests the wrong cause. */

const kindsFor = ({ findings }: Rehearsal, name: string): string[] =>
  findings.flatMap(({ service, kind }) => (service === name ? kind : []));

const released = (textOf: (version: number) => string, beside = {}): Promise<Rehearsal> =>
  rehearse({ name: 'shop', before: stackOf(textOf(1), beside), stack: stackOf(textOf(2), beside), ...quick });

const proxy = 'image: "nginx:1.27", configs: [{ source: site, target: /etc/nginx/conf.d/default.conf }]';
const configs = 'configs: { site: { file: ./site.conf } }';
const passingTo = (upstream: string) => ({
  'site.conf': `server { listen 80; resolver 127.0.0.11; location / { set $to ${upstream}; proxy_pass http://$to; } }`,
});

test("only a task that isn't ready gets requests too early, and a proxy isn't blamed for its backend", async () => {
  const overlapping = 'deploy: { update_config: { order: start-first } }';
  const rehearsal = await released(
    (version) => `services:
  api: { image: "nginx:1.27", environment: [V=${version}] }
  front: { ${proxy}, environment: [V=${version}], ports: ["80:80"], ${overlapping} }
  edge: { ${proxy}, ports: [{ target: 80, published: 81, mode: host }] }
  late:
    image: nginx:1.27
    command: sh -c 'sleep ${version * 4}; exec nginx -g "daemon off;"'
    ports: ["82:80"]
    ${overlapping}
${configs}`,
    passingTo('api'),
  );
  expect.soft(kindsFor(rehearsal, 'front')).toContain('lost-requests');
  expect.soft(kindsFor(rehearsal, 'edge')).toContain('lost-requests');
  expect.soft(kindsFor(rehearsal, 'late')).toContain('too-early');
});

test('tasks that Swarm stops have not failed, even with start-first', async () => {
  const on = (role: string) =>
    stackOf(`services:
  web:
    image: nginx:1.27
    deploy: { mode: global, update_config: { order: start-first }, placement: { constraints: [node.role == ${role}] } }
`);
  const rehearsal = await rehearse({ name: 'shop', before: on('manager'), stack: on('worker'), ...quick, ...twoHosts });
  expect(kindsFor(rehearsal, 'web')).not.toContain('ends-meanwhile');
  expect(findingIn(rehearsal, 'gap').suggestion).toBeUndefined();
});

test('a port that responds with an error has a listener', async () => {
  const stack = stackOf(`services:\n  front: { ${proxy}, ports: ["80:80"] }\n${configs}`, passingTo('127.0.0.1:9'));
  const { what } = findingIn(await rehearse({ name: 'shop', stack, ...quick }), 'silent-port');
  expect(what.en).toContain('status 502');
});

test('Engine 28 is blamed for the ports that it closes when a start-first service gains one', async () => {
  const publishing = (ports: string) =>
    stackOf(`services:\n  web: { image: nginx, ports: [${ports}], deploy: { update_config: { order: start-first } } }`);
  const input = { name: 'shop', before: publishing('"80:80"'), stack: publishing('"80:80", "81:80"'), ...quick };
  const { severity, what } = findingIn(await rehearse({ ...input, engine: 28 }), 'silent-port');
  expect([severity, what.en]).toEqual(['error', expect.stringContaining('Before Engine 29.7')]);
  expect((await rehearse({ ...input, engine: 29 })).silentPorts).toEqual([]);
});

test('the restart policy is blamed only if it refused a new task', async () => {
  const stack = stackOf(`services:
  web: { image: "nginx:1.27", deploy: { placement: { constraints: [node.hostname == a] } } }
  agent:
    image: nginx:1.27
    deploy: { mode: global, restart_policy: { condition: none }, placement: { constraints: [node.hostname == b] } }
  spent:
    image: alpine:3.19
    command: sh -c 'mkdir /tmp/tried && exit 1; sleep 1d'
    volumes: ["/tmp:/tmp"]
    deploy: { restart_policy: { max_attempts: 1 }, placement: { constraints: [node.hostname == b] } }
`);
  const rehearsal = await rehearse({ name: 'shop', stack, skipFixes: true, ...twoHosts });
  expect.soft(kindsFor(rehearsal, 'agent')).toContain('stays-down');
  expect.soft(kindsFor(rehearsal, 'spent')).toContain('not-restarted');
});
