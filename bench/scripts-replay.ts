/*
 * `node bench/scripts-replay.ts ENTRY FILE`: replays the scripts that `scripts.ts` has kept in a file, and prints a
 * `Report` as one line of JSON. ENTRY is a checkout's `src/lab/index.ts` or its bundle. Add `--cpu-prof` for a profile.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Budget } from '../src/emulator/sim/budget.ts';
import type * as LabModule from '../src/lab/index.ts';
import { busyInAllThreads } from './measure.ts';
import type { Recorded } from './scripts-record.ts';

/** Times are milliseconds of CPU time, with the compiler's and the garbage collector's threads. */
export interface Report {
  /** Loading the emulator, and the first script with its patches, as in a page's new worker. */
  readonly cold: number;
  /** All scripts after that, without patches, as in the copies that tests and graders use. */
  readonly warm: number;
  /** The first script again, with its patches. */
  readonly watched: number;
  /** Hashes. `output` has all that the labs sent, and `budget` how many steps each event spent. */
  readonly results: Readonly<Record<'digests' | 'events' | 'output' | 'budget', string>>;
}

/** The fewest replays that a warm figure adds up. A single one would mostly measure the compiler. */
const REPEATS = 4;

const [entry, file] = process.argv.slice(2) as [string, string];
const scripts = JSON.parse(readFileSync(file, 'utf8')) as Recorded[];
const results = { digests: [] as string[], events: [] as number[], output: [] as unknown[], budget: [] as number[] };

/** Returns the CPU time. */
async function replay({ header, lines, until }: Recorded, publishes: boolean): Promise<number> {
  const began = busyInAllThreads();
  const { advanceTo, createLab } = (await import(pathToFileURL(entry).href)) as typeof LabModule;
  const lab = createLab(header, { publishes });
  const { clock } = lab.cluster;
  // Emulators before 0.8.0 have no budget.
  const { budget = new Budget() } = clock as Partial<typeof clock>;
  const spend = budget.spend.bind(budget);
  let spent = 0;
  budget.spend = (steps = 1) => {
    if (budget.account) spent += steps * clock.steps;
    spend(steps);
  };
  const output: unknown[] = [];
  lab.output.subscribe((message) => output.push(message));
  lab.replay(lines);
  await advanceTo(lab, until, () => lab.drill?.view.end !== undefined);
  const took = busyInAllThreads() - began;
  results.digests.push(lab.digest());
  results.events.push(clock.steps);
  results.output.push(hash('sha1', JSON.stringify(output)));
  results.budget.push(spent);
  return took;
}

const cold = await replay(scripts[0]!, true);
let [warm, watched] = [0, 0];
for (let i = 0; i < Math.max(REPEATS, scripts.length); i++) warm += await replay(scripts[i % scripts.length]!, false);
for (let i = 0; i < REPEATS; i++) watched += await replay(scripts[0]!, true);
const hashes = Object.entries(results).map(([key, values]) => [key, hash('sha1', JSON.stringify(values))]);
console.log(JSON.stringify({ cold, warm, watched, results: Object.fromEntries(hashes) as unknown }));
