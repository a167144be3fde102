// @module-tag slow
import { expect, test } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import {
  advanceTo,
  apply,
  createLab,
  headerOf,
  runCommand,
  topologyOf,
  type Input,
  type View,
} from '../../../src/lab/index.ts';

/** What a learner does in the lab that follows: each part of the view changes. */
const actions: readonly (string | Input)[] = [
  'docker network create -d overlay --attachable back',
  'docker service create -d --name web --replicas 60 -p 80:80 --network back nginx:1.25',
  'docker service create -d --name agent --mode global alpine:3.19 sleep 30',
  'docker service create -d --name job --mode replicated-job --replicas 3 alpine:3.19 sleep 5',
  "docker run -d --name plain --network back --health-cmd 'test -e /ok' --health-interval 2s nginx:1.25",
  'docker service update -d --image nginx:1.27 --update-parallelism 10 --constraint-add node.role==worker web',
  'docker exec plain touch /ok; docker rename plain other; docker pause other; docker unpause other',
  'docker network connect bridge other; docker network disconnect back other',
  'docker node update --label-add a=b --availability drain swarm-worker1',
  'printf x | docker secret create s -; printf y | docker config create c -; docker config rm c',
  { type: 'power', host: 'swarm-worker2', on: false },
  'docker service scale -d web=3; docker service rm agent; docker restart other',
  { type: 'power', host: 'swarm-worker2', on: true },
  { type: 'power', host: 'swarm-manager', on: false },
  { type: 'link', between: ['swarm-manager2', 'swarm-manager3'], cut: true },
  { type: 'link', between: ['swarm-manager2', 'swarm-manager3'], cut: false },
  { type: 'power', host: 'swarm-manager', on: true },
  'docker rm -f other; docker swarm leave --force; docker swarm init; docker service create -d --name own redis:7',
];

test('the patches of each instant add up to the view', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 6, managers: 3, swarm: true }), 'changes'));
  let seen: View | undefined;
  let count = 0;
  lab.output.subscribe((message) => {
    if (message.type !== 'patch') return;
    seen = apply(seen ?? lab.view(), message.patches);
    // The clock moves without a patch.
    if (count++ % 7 === 0) expect({ ...seen, clock: 0 }).toEqual({ ...lab.view(), clock: 0 });
  });
  for (const action of actions) {
    if (typeof action === 'string') await runCommand(lab, 'swarm-manager', action);
    else lab.input(action);
    await advanceTo(lab, lab.now + 25 * second);
    expect({ ...seen, clock: 0 }, JSON.stringify(action)).toEqual({ ...lab.view(), clock: 0 });
  }
  expect(count).toBeGreaterThan(500);
});
