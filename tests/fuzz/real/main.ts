import * as fs from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fail, readOptions, wholeOf } from '../../../src/cli/options.ts';
import { replay } from '../../../src/bin/shared/transcript.ts';
import { seedName } from '../../conformance/gate.ts';
import { options } from '../../conformance/images.ts';
import { recorderFolders } from '../../conformance/recorder/folders.ts';
import { record } from '../../conformance/recorder/record.ts';
import { clientProblem, engineProblem, machineProblem } from '../../conformance/recorder/requirements.ts';
import { Interrupted } from '../../conformance/recorder/run.ts';
import { parseScenario } from '../../conformance/recorder/scenario.ts';
import type { RecordedTranscript } from '../../conformance/recorder/transcript.ts';
import { describeMismatch, findMismatches, judge, wasBusy, type Mismatch, type Verdict } from './judge.ts';
import { factsOf } from './state.ts';
import { randomScenario, translate } from './translate.ts';

const usage = `Usage: npm run record:fuzz -- [OPTIONS]

Runs the swarm fuzzer's random scenarios on a real Docker Swarm and in the emulator, and compares the states in which
they settle. Needs root.

  --from N          the number of the first scenario (default: 1)
  --count N         how many scenarios (default: 10)
  --jobs N          how many to record at once (default: 4)
  --seeds N         the most seeds to replay a recording with (default: 12; 0 only records)
  -o, --out FOLDER  where to keep the recordings, which later runs reuse (default: test-results/fuzz)
  --print           only print the scenarios

Exits with 1 if a scenario shows a true difference, and with 2 after an error. See docs/contributing/conformance.md.`;

const { values } = readOptions(usage, {
  options: {
    from: { type: 'string', default: '1' },
    count: { type: 'string', default: '10' },
    jobs: { type: 'string', default: '4' },
    seeds: { type: 'string', default: '12' },
    out: { type: 'string', short: 'o', default: 'test-results/fuzz' },
    print: { type: 'boolean' },
  },
});
const from = wholeOf('from', values.from, 0, 1e9);
const numbers = Array.from({ length: wholeOf('count', values.count, 1, 100_000) }, (_, i) => from + i);
const jobs = wholeOf('jobs', values.jobs, 1, 64);
const seeds = wholeOf('seeds', values.seeds, 0, 1000);
const folders = recorderFolders();
/** Milliseconds between the starts of the first recordings, so that their hosts don't boot all at once. */
const stagger = 12_000;

const textOf = async (number: number): Promise<string> =>
  translate(await randomScenario(number), `random scenario ${number}`);

if (values.print) console.log((await Promise.all(numbers.map(textOf))).join('\n'));
else await compareAll();

async function compareAll(): Promise<void> {
  const problem = machineProblem() ?? engineProblem(folders.engine) ?? clientProblem();
  if (problem !== undefined) fail(problem);
  // Images and the hosts' disks must not depend on the caller's umask.
  process.umask(0o022);
  // Each recording listens for the signals that end it.
  process.setMaxListeners(jobs + 10);
  fs.mkdirSync(values.out, { recursive: true });
  const totals = { same: 0, chance: 0, unclear: 0, different: 0, failed: 0 };
  const work = async (job: number): Promise<void> => {
    for (let waited = 0; waited < job * stagger && numbers.length > 0; waited += 100) await sleep(100);
    for (let number = numbers.shift(); number !== undefined; number = numbers.shift()) {
      const kind = await compare(number);
      if (kind) totals[kind]++;
    }
  };
  await Promise.all(Array.from({ length: jobs }, (_, job) => work(job)));
  const { same, chance, unclear, different, failed } = totals;
  console.log(
    `Same: ${same}. Chance: ${chance}. Unclear: ${unclear}. True differences: ${different}. Not recorded: ${failed}.`,
  );
  process.exitCode ??= failed > 0 ? 2 : Number(different > 0);
}

/** Judges a scenario and prints the verdict. Returns undefined if there is none. */
async function compare(number: number): Promise<Verdict['kind'] | 'failed' | undefined> {
  try {
    if (seeds === 0) return await recordingOf(number, 1).then(() => undefined);
    const { kind, mismatches } = await judge(async (attempt) => {
      const transcript = await recordingOf(number, attempt);
      return { mismatches: await mismatchesOf(transcript), busy: wasBusy(transcript) };
    });
    // The next run may find the machine less busy.
    if (kind === 'unclear') fs.rmSync(join(values.out, `${number}-2.scenario`));
    console.log([`Scenario ${number}: ${kind}`, ...mismatches.flatMap(describeMismatch)].join('\n'));
    return kind;
  } catch (error) {
    console.error(`Scenario ${number}: ${(error as Error).message}`);
    if (!(error instanceof Interrupted)) return 'failed';
    numbers.length = 0;
    process.exitCode = 128 + constants.signals[error.signal];
    return undefined;
  }
}

/** Records a scenario, unless the folder already has this recording of it. */
async function recordingOf(number: number, attempt: number): Promise<RecordedTranscript> {
  const text = await textOf(number);
  const [source, file] = ['scenario', 'json'].map((type) => join(values.out, `${number}-${attempt}.${type}`));
  if (fs.existsSync(file!) && fs.existsSync(source!) && fs.readFileSync(source!, 'utf8') === text)
    return JSON.parse(fs.readFileSync(file!, 'utf8')) as RecordedTranscript;
  const transcript = await record(parseScenario(text, source!), folders);
  fs.writeFileSync(file!, `${JSON.stringify(transcript, null, 1)}\n`);
  fs.writeFileSync(source!, text);
  return transcript;
}

function mismatchesOf(transcript: RecordedTranscript): Promise<Mismatch[]> {
  const real = factsOf(transcript.steps.filter(({ kind }) => kind === 'cmd'));
  return findMismatches(real, seeds, async (seed) =>
    factsOf(await replay(delayed(transcript, (seed % 4) / 4), options, seedName(seed))),
  );
}

/** A real command takes effect at some moment while it runs. This starts successful ones a share of that time later. */
function delayed(transcript: RecordedTranscript, share: number): RecordedTranscript {
  const steps = transcript.steps.map((step) => (step.exit === 0 ? { ...step, t: step.t! + share * step.took! } : step));
  return { ...transcript, steps };
}
