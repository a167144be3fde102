import { expect, test } from 'vitest';
import { readDetails } from '../../../../../src/lab/details/index.ts';
import { diagramNames } from '../../../../../src/lab/details/names.ts';
import { stillOf } from '../../../../../src/lab/run/detail-feed.ts';
import { DrawnLab } from './drawn-lab.ts';

const commands = [
  'docker network create -d overlay app; echo x | docker secret create key -',
  'docker service create -d --name web --network app -p 80:80 --replicas 3 --secret key --mount source=data,target=/data --health-cmd true nginx',
  'docker service create -d --name db --constraint node.labels.disk==ssd redis; sleep 40',
  'curl -s localhost; docker exec $(docker ps -q) getent hosts web; docker exec $(docker ps -q) curl -s db',
];

/** Calls back after every command, and then every two seconds while the leader is replaced. */
async function live(look: (swarm: DrawnLab) => unknown): Promise<DrawnLab> {
  const swarm = DrawnLab.of(4, 3);
  for (const command of commands) {
    await swarm.run(command);
    await look(swarm);
  }
  await swarm.wait(1, { type: 'power', host: 'swarm-manager', on: false });
  for (let i = 0; i < 20; i++) {
    await swarm.wait(2);
    await look(swarm);
  }
  return swarm;
}

test('a lab that is drawn all the time does exactly what one does that never is', async () => {
  const drawn = await live(async (swarm) => {
    for (const name of diagramNames) await swarm.picture(name);
  });
  const undrawn = await live(() => undefined);
  const outcome = ({ lab }: DrawnLab) => [lab.digest(), lab.cluster.clock.steps, lab.script()];
  expect(outcome(drawn)).toEqual(outcome(undrawn));
});

test('the details of an earlier moment are the same in a replay as they were then', async () => {
  const seen: { at: number; details: unknown[] }[] = [];
  const { lab } = await live(({ lab: { now, cluster } }) =>
    seen.push({ at: now, details: diagramNames.map((name) => structuredClone(readDetails(cluster, name))) }),
  );
  const { at, details } = seen.at(-12)!;
  for (const [i, name] of diagramNames.entries())
    expect((await stillOf(lab, name, at, () => true))?.details, name).toEqual(details[i]);
});
