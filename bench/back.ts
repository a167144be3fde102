/*
 * `node bench/back.ts`: how long a lab takes to go back to moments of a script, as a share of replaying all of it. Prints a
 * `Report` as one line of JSON.
 */
import { catalogue, hub } from '../src/emulator/images/index.ts';
import { second } from '../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, topologyOf, type Script } from '../src/lab/index.ts';
import { CheckpointPool } from '../src/lab/run/checkpoint-pool.ts';
import type { Run } from '../src/lab/run/run.ts';
import { LabSession } from '../src/lab/run/session.ts';
import { median } from './measure.ts';

export interface Report {
  /** Milliseconds of a whole replay. */
  readonly whole: number;
  /** Milliseconds until the lab is back, the median of all moments. */
  readonly back: number;
}

const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'back'));
for (let turn = 1; turn <= 6; turn++)
  for (const line of [
    `docker service create -d --name web${turn} --replicas 6 nginx:1.25`,
    `docker service update -d --image nginx:1.27 web${turn}`,
    `docker service update -d --image missing:1 web${turn}`,
    `docker service rollback -d web${turn}`,
    'docker node update --availability drain swarm-worker1',
    'docker node update --availability active swarm-worker1',
  ]) {
    await runCommand(lab, 'swarm-manager', line);
    await advanceTo(lab, lab.now + 30 * second);
  }
const script: Script = lab.script();
const { start } = script.header;

let reached = (): void => undefined;
let until = Infinity;
const session = new LabSession({ images: catalogue(), hub }, (message) => {
  if (message.type === 'clock' && message.now >= until) reached();
});

/** Milliseconds until the lab has gone to a moment. */
async function goTo(moment: number): Promise<number> {
  const began = performance.now();
  const done = new Promise<void>((resolve) => (reached = resolve));
  until = moment;
  session.receive({ type: 'replay', script, until });
  session.receive({ type: 'rate', rate: 0 });
  await done;
  return performance.now() - began;
}

const wholes: number[] = [];
for (let i = 0; i < 9; i++) wholes.push(await goTo(lab.now));

const runs = new Set<Run>();
session.checkpoints = new CheckpointPool((header) => {
  const run = session.create(header);
  runs.add(run);
  return run;
});
/** Waits until labs wait everywhere. */
async function rest(): Promise<void> {
  for (let calm = 0; calm < 2; calm = [...runs].some(({ pace }) => pace.isUnderway) ? 0 : calm + 1)
    await new Promise((resolve) => setTimeout(resolve, 1000));
}
await goTo(lab.now);
session.receive({ type: 'input', input: { type: 'mark', name: 'end' } });
const backs: number[] = [];
for (let i = 1; i <= 21; i++) {
  await rest();
  // The golden ratio spreads the moments evenly, in no order.
  backs.push(await goTo(Math.floor(start + ((i * 0.618_034) % 1) * (lab.now - start))));
}

console.log(JSON.stringify({ whole: median(wholes), back: median(backs) } satisfies Report));
process.exit();
