import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, getPriority, setPriority } from 'node:os';
import { Passes } from './passes.ts';
import { build, type Stage } from './stages.ts';

export interface RunOptions {
  /** Leaves out the stages that have already passed on the current tree. */
  readonly resume?: boolean;
  /** Starts no further stage after this many minutes. */
  readonly minutes?: number;
  readonly passes?: Passes;
  readonly print?: (text: string) => void;
}

/** `unfinished`: nothing has failed, but time ran out. */
export type RunResult = 'passed' | 'failed' | 'unfinished';

/** Most stages use one core and some use two, so two at a time keep a small machine busy. */
const concurrency = 2;
/** How tests/support/missing.ts reports tests that it has left out. */
const gap = 'Not tested here:';

const secondsSince = (start: number): number => Math.round((performance.now() - start) / 1000);

/** Runs a stage's command. Its output is collected, unless `showsOutput` is set. */
async function execute(
  { command, hasLowPriority }: Stage,
  showsOutput: boolean,
): Promise<{ hasPassed: boolean; output: string }> {
  const child = spawn(command, { shell: true, stdio: [showsOutput ? 'inherit' : 'ignore', 'pipe', 'pipe'] });
  if (hasLowPriority && child.pid)
    setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  const chunks: Buffer[] = [];
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].on('data', (chunk: Buffer) => chunks.push(chunk));
    if (showsOutput) child[name].pipe(process[name], { end: false });
  }
  const [status] = (await once(child, 'close')) as [number | null];
  return { hasPassed: status === 0, output: Buffer.concat(chunks).toString() };
}

/** The lines of a passed stage's output that are worth showing. */
const totalsAndGaps = (output: string): string[] =>
  [...new Set(output.split('\n').filter((line) => line.includes(gap) || /\b\d+ passed\b/.test(line)))].map(
    (line) => `    ${line.trim()}`,
  );

/** Runs all stages, even after one has failed. The site is built first if needed. */
export async function runStages(stages: readonly Stage[], options: RunOptions = {}): Promise<RunResult> {
  const { resume = false, minutes = Infinity, passes = new Passes(), print = console.log } = options;
  const start = performance.now();
  const tree = passes.currentTree();
  /** The seconds of each stage that has passed. */
  const passed = new Map<Stage, number>();
  const failed: string[] = [];
  for (const stage of resume ? stages : []) {
    const seconds = passes.secondsOf(stage, tree);
    if (seconds !== undefined) passed.set(stage, seconds);
  }
  if (passed.size > 0) print(`${passed.size} of ${stages.length} stages have already passed on these files.`);
  const due = stages.filter((stage) => !passed.has(stage));

  const run = async (stage: Stage): Promise<boolean> => {
    const [began, showsOutput] = [performance.now(), stages.length === 1];
    print(`… ${stage.name}: ${stage.command}`);
    const { hasPassed, output } = await execute(stage, showsOutput);
    const seconds = secondsSince(began);
    const details = showsOutput ? [] : hasPassed ? totalsAndGaps(output) : [output];
    print([`${hasPassed ? '✓' : '✗'} ${stage.name} (${seconds} s)`, ...details].join('\n'));
    if (hasPassed) passed.set(stage, seconds);
    else failed.push(stage.name);
    passes.record(stage, tree, hasPassed && !output.includes(gap) ? seconds : 'failed');
    return hasPassed;
  };

  const building = due.some(({ needsBuild }) => needsBuild) ? run(build) : undefined;
  let hasBegun = false;
  const runFrom = async (queue: Iterable<Stage>): Promise<void> => {
    for (const stage of queue) {
      // However short the time, each run gets one stage further.
      if (hasBegun && performance.now() - start >= minutes * 60_000) return;
      hasBegun = true;
      if (!stage.needsBuild || (await building)) await run(stage);
      else failed.push(`${stage.name} (needs the build)`);
    }
  };
  const shared = due.filter((stage) => !stage.runsAlone && !(stage === build && building)).values();
  await Promise.all(
    Array.from({ length: concurrency }, async (_, lane) => {
      if (lane === 0) await building;
      await runFrom(shared);
    }),
  );
  await runFrom(due.filter(({ runsAlone }) => runsAlone));

  if (resume)
    print(['', ...stages.map((stage) => `${stage.name.padEnd(22)}${describe(passed.get(stage))}`)].join('\n'));
  const isComplete = stages.every((stage) => passed.has(stage));
  print(`\n${passed.size} passed, ${failed.length} failed in ${secondsSince(start)} s`);
  for (const name of failed) print(`  ${name}`);
  if (failed.length > 0) return 'failed';
  if (!isComplete) print('Time is up. Run the same command again to continue.');
  else if (resume && tree !== passes.currentTree()) print('Files changed during the run, so the next one starts over.');
  return isComplete ? 'passed' : 'unfinished';
}

const describe = (seconds: number | undefined): string =>
  seconds === undefined ? 'not passed' : `passed in ${seconds} s`;
