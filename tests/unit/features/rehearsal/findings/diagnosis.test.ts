import { expect, test } from 'vitest';
import { rehearse } from '../../../../../src/features/rehearsal/model/index.ts';
import { jsonOf } from '../../../../../src/features/rehearsal/model/report/json.ts';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../../src/lab/index.ts';
import { twinLine } from '../../../../../src/twin/index.ts';
import { deployed, findingIn, noRetries, quick, stackOf, twoHosts } from '../stacks.ts';

/* Failures whose messages point at the wrong cause. */

test("a full node that the constraints rule out isn't why a task is pending", async () => {
  const on = (role: string) => `placement: { constraints: [node.role == ${role}] }`;
  const stack = stackOf(`services:
  big: { image: "nginx:1.27", deploy: { ${on('worker')}, resources: { reservations: { memory: 15G } } } }
  web:
    image: nginx:1.27
    ports: [{ target: 80, published: 80, mode: host }]
    deploy: { replicas: 2, ${on('manager')}, resources: { reservations: { memory: 2G } } }
`);
  const rehearsal = await rehearse({ name: 'shop', stack, ...quick, ...twoHosts });
  expect(findingIn(rehearsal, 'host-port-taken').service).toBe('web');
});

test('a task that runs out of memory is traced to its limit', async () => {
  const rehearsal = await deployed(`services:
  hog:
    image: alpine:3.19
    command: tail /dev/zero
    deploy: { ${noRetries}, resources: { limits: { memory: 16M } } }
`);
  const { what, place } = findingIn(rehearsal, 'not-up');
  expect(what.en).toContain('run out of memory');
  expect(place?.line).toBe(5);
});

test('a service depends on the hosts that it tried to reach, whatever it prints', async () => {
  const running = (script: string) =>
    `{ image: "alpine:3.19", command: [sh, -c, "${script}"], deploy: { ${noRetries} } }`;
  const rehearsal = await deployed(`services:
  api: { image: "node:22", command: ["node", "-e", "serve()"], deploy: { ${noRetries} } }
  quiet: ${running('sleep 5; ping -c1 api >/dev/null 2>&1')}
  loud: ${running('echo cannot resolve the api key hunter2; exit 1')}
`);
  expect(rehearsal.unchecked?.map(({ service }) => service).sort()).toEqual(['api', 'quiet']);
  expect(rehearsal.notUp).toMatchObject([{ service: 'loud' }]);
  expect(jsonOf(rehearsal)).not.toContain('hunter2');
});

test('a pinned service stays with its data, even if the other nodes are full as well', { tags: 'slow' }, async () => {
  const on = (host: string) =>
    `deploy: { placement: { constraints: [node.hostname == ${host}] }, resources: { reservations: { memory: 10G } } }`;
  const stack = stackOf(`services:
  web: { image: "nginx:1.27", ${on('a')} }
  store: { image: "redis:7", volumes: ["data:/data"], ${on('b')} }
volumes: { data: {} }
`);
  const rehearsal = await rehearse({ name: 'shop', stack, skipFixes: true, ...twoHosts });
  expect(findingIn(rehearsal, 'pinned-data').service).toBe('store');
});

test('a future deadlock is put down to the limit that is reached', { tags: 'slow' }, async () => {
  const stack = stackOf(`services:
  web:
    image: nginx:1.27
    deploy:
      update_config: { order: start-first }
      placement: { max_replicas_per_node: 5 }
      resources: { reservations: { memory: 10G } }
`);
  const rehearsal = await rehearse({ name: 'shop', stack, before: stack, ...quick, onlyChanges: false });
  expect(findingIn(rehearsal, 'update-hangs').what.en).toContain('one more reservation');
});

test('failures in an imported swarm keep their causes', { tags: 'slow' }, async () => {
  const slowly = 'deploy: { restart_policy: { delay: 100s } }';
  const content = `services:
  app: { image: "nginx:1.277", ${slowly} }
  worker: { image: "alpine:3.19", command: "false", healthcheck: { test: "true" }, ${slowly} }
  sick: { image: "alpine:3.19", command: "sleep 1d", healthcheck: { test: "false", interval: 2s }, ${slowly} }
`;
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'original'));
  lab.input({ type: 'file.write', host: 'swarm-manager', path: '/root/shop.yml', content });
  await runCommand(lab, 'swarm-manager', 'docker stack deploy -d -c shop.yml shop; sleep 60');
  const { stdout: swarm } = await runCommand(lab, 'swarm-manager', twinLine);
  const { findings } = await rehearse({ name: 'shop', stack: stackOf(content), swarm, ...quick });
  // Docker calls every container with a health check unhealthy once it has exited.
  expect(findings.map(({ service, kind }) => `${service} ${kind}`).sort()).toEqual([
    'app no-image',
    'sick unhealthy',
    'worker not-up',
  ]);
});
