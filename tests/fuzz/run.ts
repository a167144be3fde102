import '../support/preload.ts';
import { createHash } from 'node:crypto';
import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { check } from './check.ts';
import { properties } from './properties.ts';

/*
 * node tests/fuzz/run.ts [OPTIONS]: tries new random cases, one property after the other.
 *   --minutes N          how long (1)
 *   --property NAME      only this property
 *   --series TEXT        derives the seeds from a text instead of the time, so that a failure comes back on the next run
 *   --seed N --path P    repeats a failed case; the failure prints the values
 */
const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '1' },
    property: { type: 'string' },
    series: { type: 'string', default: String(Date.now()) },
    seed: { type: 'string' },
    path: { type: 'string' },
  },
});

const chosen = Object.entries(properties).filter(([name]) => (values.property ?? name) === name);
if (chosen.length === 0) throw new Error(`unknown property ${values.property ?? ''}`);
const share = (Number(values.minutes) * 60_000) / chosen.length;

const seedAfter = (runs: number): number =>
  createHash('sha256').update(`${values.series} ${runs}`).digest().readUInt32BE() >>> 1;

for (const [name, { property }] of chosen) {
  const began = Date.now();
  for (let runs = 0, failed = false; !failed && (runs === 0 || Date.now() - began < share);) {
    const seed = values.seed === undefined ? seedAfter(runs) : Number(values.seed);
    const details = await check(property, {
      seed,
      ...(values.path === undefined ? {} : { path: values.path }),
      numRuns: values.seed === undefined ? 100 : 1000,
      plugins: [fc.interruptAfterTimeLimit(Math.max(1000, share - (Date.now() - began)))],
    });
    runs += details.numRuns;
    failed = details.failed;
    console.log(`${name}: seed ${String(seed)}, ${String(details.numRuns)} cases${failed ? '' : ', no failure'}`);
    if (!failed) {
      if (values.seed !== undefined) break;
      continue;
    }
    console.log(fc.stringify(details.counterexample));
    console.log(details.errorInstance);
    console.log(
      `to repeat it: node tests/fuzz/run.ts --property ${name} --seed ${String(seed)} --path ${details.counterexamplePath ?? ''}`,
    );
    process.exitCode = 1;
  }
}
