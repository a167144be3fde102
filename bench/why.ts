/*
 * `node --expose-gc bench/why.ts` measures what asking "Why?" costs. With the path of another checkout, it compares
 * labs in which nobody asks instead. All times are CPU time of the main thread, so a busy machine matters less.
 */
import { resolve } from 'node:path';
import { minute } from '../src/emulator/sim/index.ts';
import * as ours from '../src/lab/index.ts';
import { Explainer } from '../src/lab/why/explainer.ts';
import { ask } from '../src/why/ask.ts';
import { median } from './measure.ts';

const create = 'docker service create -d --name web';
const [warmUp, rounds] = [10, 60];

async function timed(work: () => Promise<unknown>): Promise<number> {
  const before = process.threadCpuUsage();
  await work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1000;
}

function heap(): number {
  gc!();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

async function labAfter(api: typeof ours, nodes: number, command: string): Promise<ours.Lab> {
  const header = api.headerOf(api.topologyOf({ nodes, managers: 3, swarm: true }), 'why');
  const lab = api.createLab(header, { publishes: false });
  await api.runCommand(lab, 'swarm-manager', command);
  return lab;
}

async function lesson(api: typeof ours): Promise<void> {
  const lab = await labAfter(api, 5, `${create} --replicas 10 -p 80:80 demo/web:1.0`);
  lab.input({ type: 'visitors', port: 80 });
  await api.runCommand(lab, 'swarm-manager', 'sleep 10; docker service update -d --force web; sleep 60');
  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await api.advanceTo(lab, lab.now + minute);
}

async function compare(theirs: typeof ours): Promise<void> {
  const ratios: number[] = [];
  for (let n = 0; n < warmUp + rounds; n++) {
    const times = new Map<typeof ours, number>();
    for (const api of n % 2 ? [ours, theirs] : [theirs, ours]) times.set(api, await timed(() => lesson(api)));
    if (n >= warmUp) ratios.push(times.get(ours)! / times.get(theirs)!);
  }
  ratios.sort((a, b) => a - b);
  console.log({ ratio: median(ratios), quartiles: [ratios[rounds / 4], ratios[(3 * rounds) / 4]] });
}

async function measure(nodes: number, flags: string, moments: readonly number[]): Promise<void> {
  const lab = await labAfter(ours, nodes, `${create} ${flags}`);
  const explainer = new Explainer(lab);
  let megabytes = 0;
  for (const minutes of moments) {
    const running = await timed(() => ours.advanceTo(lab, lab.header.start + minutes * minute));
    const before = heap();
    const times: number[] = [];
    for (const name of ['web', 'web', 'web.1', 'swarm-worker1'])
      times.push(await timed(() => ask(explainer, { about: 'name', name })));
    megabytes += heap() - before;
    console.log(
      JSON.stringify({ flags, minutes, running, first: times[0], later: Math.max(...times.slice(1)), megabytes }),
    );
  }
}

const [other] = process.argv.slice(2);
if (other) await compare((await import(resolve(other, 'src/lab/index.ts'))) as typeof ours);
else {
  await measure(30, '--replicas 300 nginx', [5]);
  await measure(30, '--replicas 300 --reserve-memory 500M nginx', [5]);
  await measure(5, '--replicas 5 alpine false', [60, 120]);
}
