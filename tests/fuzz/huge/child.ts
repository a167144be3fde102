import { writeSync } from 'node:fs';
import { minute } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, runCommand, type Lab } from '../../../src/lab/index.ts';
import { execute } from '../../../src/lab/run/exec.ts';
import { groups, setUp } from './cases.ts';

/*
 * node child.ts FIRST GROUP...: runs the groups' lines, beginning with the one at the index FIRST. It prints `> INDEX` before
 * each, so that run.ts knows which one has ended this process, and `! REASON` after one that has failed.
 */

/** Microseconds of CPU time: for one event, which is when the page's watchdog speaks up, and until Ctrl-C. */
const [longestEvent, patience] = [5_000_000, 2_000_000];

const cpuTime = (): number => process.threadCpuUsage().user;

async function newLab(): Promise<Lab> {
  const lab = createLab(headerOf({ hosts: [{ name: 'host', address: '192.168.99.101' }], swarm: ['host'] }, 'huge'));
  await runCommand(lab, 'host', setUp);
  return lab;
}

/** Runs a line until it ends or is interrupted. Returns what is wrong, if anything. */
async function problemWith(lab: Lab, line: string): Promise<string | undefined> {
  const running = execute(lab.cluster.machines.get('host')!.host, line);
  let longest = 0;
  for (const signal of ['SIGINT', 'SIGKILL', undefined] as const) {
    const began = cpuTime();
    let last = began;
    await advanceTo(lab, lab.now + minute, () => {
      longest = Math.max(longest, -last + (last = cpuTime()));
      return running.exit !== undefined || last - began > patience;
    });
    if (running.exit !== undefined) break;
    if (!signal) return 'goes on after SIGKILL';
    running.signal(signal);
  }
  if (longest > longestEvent) return `one event takes ${Math.round(longest / 1e6)} s`;
  const crash = /.{0,40}(internal error|RangeError|TypeError).{0,80}/.exec(running.stderr.slice(-1000))?.[0];
  if (crash) return crash;
  return (await runCommand(lab, 'host', 'echo alive')).stdout === 'alive\n' ? undefined : 'the next command fails';
}

const [first, ...names] = process.argv.slice(2);
const lines = names.flatMap((name) => groups[name]!.map((line) => ({ name, line })));
let lab: Lab | undefined;
for (const [index, { name, line }] of [...lines.entries()].slice(Number(first))) {
  writeSync(1, `> ${index}\n`);
  // The lines that are written out leave work and memory behind.
  if (!lab || name.endsWith('-syntax') || name !== lines[index - 1]?.name) lab = await newLab();
  const problem = await problemWith(lab, line).catch((error: unknown) => `the lab stops: ${String(error)}`);
  if (problem === undefined) continue;
  writeSync(1, `! ${problem}\n`);
  lab = undefined;
}
