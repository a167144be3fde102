import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, advanceTo, topologyOf, type View } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';
import { publishedPorts } from '../../../../src/ui/lab/map/model/published-ports.ts';

async function swarm(...lines: string[]) {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'layers'));
  for (const line of lines) await runCommand(lab, 'swarm-manager', line);
  await advanceTo(lab, lab.now + 30 * second);
  return lab;
}

/** `web 8080 ingress: swarm-manager* …`, with a star where a task runs. */
const words = (view: View): string[] =>
  publishedPorts(view).map(
    ({ service, number = 'any', mode, at, isServed }) =>
      `${service.name} ${number} ${mode}${isServed ? '' : ' unserved'}: ` +
      at.map(({ host, number: open, hasTask }) => `${host.name}:${open}${hasTask ? '*' : ''}`).join(' '),
  );

const on = (host: string) => `--constraint node.hostname==swarm-${host}`;

test('ingress ports answer on every host that takes part, host ports only where a task runs', async () => {
  const lab = await swarm(
    `docker service create -d --name web ${on('worker1')} -p 8080:80 nginx`,
    `docker service create -d --name agent ${on('worker2')} --publish mode=host,target=80,published=9100 nginx`,
    `docker service create -d --name any ${on('worker1')} --replicas 2 --publish mode=host,target=80 nginx`,
    'docker service create -d --name idle --replicas 0 -p 81:80 --publish mode=host,target=81,published=82 nginx',
  );
  expect(words(lab.view())).toEqual([
    'web 8080 ingress: swarm-manager:8080 swarm-worker1:8080* swarm-worker2:8080',
    'agent 9100 host: swarm-worker2:9100*',
    expect.stringMatching(/^any any host: swarm-worker1:\d+\* swarm-worker1:\d+\*$/),
    'idle 81 ingress unserved: swarm-manager:81 swarm-worker1:81 swarm-worker2:81',
    'idle 82 host unserved: ',
  ]);
  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await advanceTo(lab, lab.now + second);
  expect(words(lab.view())[0]).toBe('web 8080 ingress unserved: swarm-manager:8080 swarm-worker2:8080');
});
