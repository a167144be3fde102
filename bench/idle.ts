/*
 * One measurement of a whole lab, in a process of its own. Prints a `Report` as one line of JSON.
 *   idle.ts idle <managers> <workers>    an hour of virtual time without input, with six tasks
 *   idle.ts engines <nodes> <tasks>      starts a service with so many tasks
 */
import { createLab, headerOf, type Lab } from '../src/lab/index.ts';
import { advanceTo, runCommand } from '../src/lab/run/pace.ts';
import { hour, minute, second } from '../src/emulator/sim/index.ts';
import { busy } from './measure.ts';

export interface Report {
  /** Virtual time per real time. */
  readonly speed: number;
  readonly events: number;
  /** CPU time of this thread in milliseconds. */
  readonly busy: number;
}

function open(managers: number, workers: number): Lab {
  const names = [
    ...Array.from({ length: managers }, (_, i) => `manager${String(i + 1)}`),
    ...Array.from({ length: workers }, (_, i) => `worker${String(i + 1)}`),
  ];
  const hosts = names.map((name, i) => ({
    name,
    address: `192.168.${String(100 + (i >> 7))}.${String(1 + (i & 127))}`,
  }));
  return createLab(headerOf({ hosts, swarm: names }, 'bench'));
}

async function measure(lab: Lab, work: () => Promise<unknown>): Promise<Report> {
  const [began, from, events] = [busy(), lab.now, lab.cluster.clock.steps];
  await work();
  const took = busy() - began;
  return { speed: (lab.now - from) / 1000 / took, events: lab.cluster.clock.steps - events, busy: took };
}

const [what = '', ...numbers] = process.argv.slice(2);
const [first = 1, other = 2] = numbers.map(Number);
const create = (lab: Lab, replicas: number): Promise<unknown> =>
  runCommand(lab, 'manager1', `docker service create --detach --name web --replicas ${String(replicas)} nginx`);

if (what === 'engines') {
  const lab = open(1, first - 1);
  const report = await measure(lab, async () => {
    await create(lab, other);
    const running = (): number => Object.values(lab.view().swarm?.services ?? {})[0]?.running ?? 0;
    while (running() < other) await advanceTo(lab, lab.now + second);
  });
  console.log(JSON.stringify(report));
} else {
  const lab = open(first, other);
  await create(lab, 6);
  await advanceTo(lab, lab.now + minute);
  console.log(JSON.stringify(await measure(lab, () => advanceTo(lab, lab.now + hour))));
}
