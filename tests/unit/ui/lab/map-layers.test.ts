import { expect, onTestFinished, test, vi } from 'vitest';
import { createLab, headerOf, runCommand, advanceTo, topologyOf, type View } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';
import { networksOf, isOn, shownNetwork } from '../../../../src/ui/lab/map/layers/networks.ts';
import { publishedPorts } from '../../../../src/ui/lab/map/layers/published-ports.ts';
import { taskRows } from '../../../../src/ui/lab/map/model/tasks.ts';
import { MapLayers } from '../../../../src/ui/lab/map/layers/map-layers.ts';
import { memoryStorage } from '../memory-storage.ts';

/* What the map's layers show of a real swarm: where published ports answer, and which tasks share a network. */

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

test('a network has the services that use it, with or without a virtual IP and tasks', async () => {
  const lab = await swarm(
    'docker network create -d overlay front',
    'docker network create -d overlay back',
    'docker service create -d --name web --network front --network back -p 80:80 nginx',
    'docker service create -d --name db --network back --endpoint-mode dnsrr --replicas 0 redis',
    'docker service create -d --name alone nginx',
  );
  const view = lab.view();
  const networks = networksOf(view);
  expect(networks.map(({ network, services }) => [network.name, services.map(({ name }) => name)])).toEqual([
    ['back', ['web', 'db']],
    ['front', ['web']],
    ['ingress', ['web']],
  ]);
  const [back, front] = networks.map(({ network }) => network.id);
  const rows = taskRows(view, { noReport: '', missing: '', stopping: '' });
  expect(rows.map((row) => [row.name, isOn(row, back!)])).toEqual([
    ['web.1', true],
    ['alone.1', false],
  ]);
  expect(shownNetwork(view, front)).toBe(front);
  expect(shownNetwork(view, 'removed')).toBe(back);
});

test('the layers are hidden at first, and the choice is kept', () => {
  vi.stubGlobal('localStorage', memoryStorage());
  onTestFinished(() => void vi.unstubAllGlobals());
  const [layers, nextTime] = [new MapLayers(), new MapLayers()];
  layers.restore();
  expect(layers.shown.value).toEqual([]);
  for (const name of ['ports', 'networks', 'ports'] as const) layers.toggle(name);
  nextTime.restore();
  expect(nextTime.shown.value).toEqual(['networks']);
});
