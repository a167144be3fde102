/*
 * One measurement of a whole lab, in a process of its own. Prints a `Report` as one line of JSON.
 *   mesh.ts requests <n>      n requests with curl through the routing mesh of another host
 *   mesh.ts containers <n>    an hour of virtual time with n idle containers on three hosts
 */
import { createLab, headerOf, type Lab } from '../src/lab/index.ts';
import { advanceTo, runCommand } from '../src/lab/run/pace.ts';
import { hour, minute, second } from '../src/emulator/sim/index.ts';
import { busy } from './measure.ts';

export interface Report {
  /** CPU time of this thread in milliseconds. */
  readonly busy: number;
  readonly answered: number;
  /** Heap in bytes, after a garbage collection if Node runs with --expose-gc. */
  readonly heap: number;
}

const names = ['manager1', 'worker1', 'worker2'];
const hosts = names.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
const lab: Lab = createLab(headerOf({ hosts, swarm: names }, 'bench'));
const typed = (line: string): Promise<unknown> => runCommand(lab, 'manager1', line);

async function measure(work: () => Promise<unknown>): Promise<Report> {
  const began = busy();
  await work();
  const took = busy() - began;
  globalThis.gc?.();
  const answered = (lab.view().requests.at(-1)?.id ?? -1) + 1;
  return { busy: took, answered, heap: process.memoryUsage().heapUsed };
}

const [what = '', count = '0'] = process.argv.slice(2);
if (what === 'requests') {
  await typed('docker service create -d --name web --replicas 6 -p 8080:80 alicek106/book:hostname');
  await advanceTo(lab, lab.now + 10 * second);
  const loop = `for i in $(seq ${count}); do curl -s 192.168.99.102:8080 > /dev/null; done`;
  console.log(JSON.stringify(await measure(() => typed(loop))));
} else {
  await typed(`docker service create -d --name web --replicas ${count} alicek106/book:hostname`);
  await advanceTo(lab, lab.now + minute);
  console.log(JSON.stringify(await measure(() => advanceTo(lab, lab.now + hour))));
}
