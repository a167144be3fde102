import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import { hostRows } from '../../../../src/ui/lab/map/model/hosts.ts';
import { failingTasks, isTroubled } from '../../../../src/ui/lab/map/dense/problems.ts';
import { common as en } from '../../../../src/ui/words/en/index.ts';

test('the map of many hosts finds the tasks that fail, wherever they are tried next, and lost hosts', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 12, managers: 3, swarm: true }), 'problems'));
  const run = (line: string) => runCommand(lab, 'swarm-manager', line);
  await run('docker service create -d --name web --replicas 30 nginx:1.25');
  await run('docker service create -d --name bad --replicas 5 --restart-delay 60s alpine:3.19 false');
  await run('docker node update --availability drain swarm-worker1');
  await advanceTo(lab, lab.now + 50_000_000);
  const rows = hostRows(lab.view(), en);
  const failing = failingTasks(rows);
  const names = rows.flatMap(({ tasks }) => tasks.filter(({ id }) => failing.has(id)).map(({ name }) => name));
  expect(names.sort()).toEqual(['bad.1', 'bad.2', 'bad.3', 'bad.4', 'bad.5']);
  expect(rows.filter(isTroubled)).toEqual([]);

  lab.input({ type: 'power', host: 'swarm-worker9', on: false });
  await advanceTo(lab, lab.now + 1_000_000);
  expect(
    hostRows(lab.view(), en)
      .filter(isTroubled)
      .map(({ name }) => name),
  ).toEqual(['swarm-worker9']);
});
