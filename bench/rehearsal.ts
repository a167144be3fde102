/*
 * `node bench/rehearsal.ts [--against FOLDER]`: the CPU time of `swarmbox rehearse` for 15 services, and for ten times as
 * many. FOLDER is another checkout with its packages installed. Each run is a process of its own, with all its threads.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { stackWith } from './rehearsal-stack.ts';

const reportCpu = `data:text/javascript,${encodeURIComponent(`
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => console.error('cpu', JSON.stringify(process.cpuUsage())));`)}`;

const folder = mkdtempSync(join(tmpdir(), 'swarmbox-bench-'));

/** Seconds of CPU time. */
function measure(checkout: string, services: number, hasTypo = false): number {
  const file = join(folder, 'shop.yml');
  writeFileSync(file, stackWith(services, hasTypo));
  const command = ['--import', reportCpu, join(checkout, 'src/bin/swarmbox.ts'), 'rehearse', file];
  const { stderr, status } = spawnSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  const usage = /^cpu (.*)$/m.exec(stderr)?.[1];
  if (usage === undefined || (status !== 0 && status !== 1)) throw new Error(`The rehearsal failed:\n${stderr}`);
  const { user, system } = JSON.parse(usage) as NodeJS.CpuUsage;
  return (user + system) / 1e6;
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
