import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { chainFor } from '../../../src/lab/why/chain.ts';
import { LabRecording } from '../../../src/lab/why/lab-recording.ts';
import { Past } from '../../../src/lab/why/past.ts';
import { diagnose, questionAbout } from '../../../src/lessons/diagnose/diagnose.ts';

const host = 'swarm-manager';

// The first two get the same message from Docker.
test.each([
  ['node.hostname==swarm-worker1', 'nodes-closed'],
  ['node.hostname==nowhere', 'constraints-unmet'],
  ['node.role==manager --replicas-max-per-node 1', 'node-limit'],
  ['node.role==manager -p mode=host,published=80,target=80', 'host-port-taken'],
  ['node.role==manager', undefined],
])('with swarm-worker1 drained, the tip for --constraint %s is %s', async (options, rule) => {
  const recorder = new LabRecording();
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'tips'), { recorder });
  await runCommand(lab, host, 'docker node update --availability drain swarm-worker1');
  await runCommand(
    lab,
    host,
    `docker service create -d --name web --replicas 2 --constraint ${options} nginx; sleep 5`,
  );
  const command = 'docker service ps --no-trunc web';
  const ran = { command, host, output: (await runCommand(lab, host, command)).stdout };
  const question = questionAbout(ran, lab.view());
  expect(question === undefined).toBe(rule === undefined);
  const chain = question && chainFor(new Past(recorder, lab.cluster.machines), question);
  expect(diagnose(ran, lab.view(), chain)?.rule).toBe(rule);
});
