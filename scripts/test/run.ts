import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { build, type Stage } from './stages.ts';

/** Most stages use one core and some use two, so two at a time keep a small machine busy. */
const concurrency = 2;

const secondsSince = (start: number): number => Math.round((performance.now() - start) / 1000);

/** Runs a stage, and returns whether it passed. Unless `showsOutput` is set, only a failure's output is printed. */
async function runStage({ name, command }: Stage, showsOutput: boolean): Promise<boolean> {
  const start = performance.now();
  console.log(`… ${name}: ${command}`);
  const child = spawn(command, { shell: true, stdio: showsOutput ? 'inherit' : ['ignore', 'pipe', 'pipe'] });
  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => chunks.push(chunk));
  const [status] = (await once(child, 'close')) as [number | null];
  const output = Buffer.concat(chunks).toString();
  const totalsAndGaps = new Set(output.match(/^.*(Not tested here:|\b\d+ passed\b).*$/gm));
  const shown = status === 0 ? [...totalsAndGaps].map((line) => `    ${line.trim()}\n`).join('') : output;
  process.stdout.write(`${status === 0 ? '✓' : '✗'} ${name} (${secondsSince(start)} s)\n${shown}`);
  return status === 0;
}

/** Runs all stages, even after one has failed, and returns whether all passed. The site is built first if needed. */
export async function runStages(stages: readonly Stage[]): Promise<boolean> {
  const start = performance.now();
  const failed: string[] = [];
  let passed = 0;
  const run = async (stage: Stage): Promise<boolean> => {
    const hasPassed = await runStage(stage, stages.length === 1);
    if (hasPassed) passed++;
    else failed.push(stage.name);
    return hasPassed;
  };

  const building = stages.some(({ needsBuild }) => needsBuild) ? run(build) : undefined;
  const runFrom = async (queue: Iterable<Stage>): Promise<void> => {
    for (const stage of queue)
      if (!stage.needsBuild || (await building)) await run(stage);
      else failed.push(`${stage.name} (needs the build)`);
  };
  const shared = stages.filter(({ runsAlone }) => !runsAlone).values();
  await Promise.all(
    Array.from({ length: concurrency }, async (_, lane) => {
      if (lane === 0) await building;
      await runFrom(shared);
    }),
  );
  await runFrom(stages.filter(({ runsAlone }) => runsAlone));

  console.log(`\n${passed} passed, ${failed.length} failed in ${secondsSince(start)} s`);
  for (const name of failed) console.log(`  ${name}`);
  return failed.length === 0;
}
