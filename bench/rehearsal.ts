/*
 * `node bench/rehearsal.ts [--against FOLDER]`: the CPU time of `swarmbox rehearse` for 15 services, and for ten times as
 * many. FOLDER is another checkout with its packages installed. Each run is a process of its own, with all its threads.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { busyInCommand } from './measure.ts';
import { stackWith } from './rehearsal-stack.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmbox-bench-'));

/** Seconds of CPU time. */
function measure(checkout: string, services: number, hasTypo = false): number {
  const file = join(folder, 'shop.yml');
  writeFileSync(file, stackWith(services, hasTypo));
  return busyInCommand(['rehearse', file], { checkout, statuses: [0, 1] }) / 1000;
}

const { against } = parseArgs({ options: { against: { type: 'string' } } }).values;

function compare(title: string, hasTypo: boolean): number {
  const ours = measure('.', 15, hasTypo);
  const theirs = against === undefined ? undefined : measure(against, 15, hasTypo);
  const ratio = theirs && `, ${(ours / theirs).toFixed(2)} times the ${theirs.toFixed(1)} s of ${against}`;
  console.log(`${title}: ${ours.toFixed(1)} s${ratio ?? ''}`);
  return ours;
}

try {
  const small = compare('15 services', false);
  compare('15 services, of which three never come up', true);
  const large = measure('.', 150);
  console.log(`150 services: ${large.toFixed(1)} s, ${(large / small).toFixed(1)} times as much`);
} finally {
  rmSync(folder, { recursive: true });
}
