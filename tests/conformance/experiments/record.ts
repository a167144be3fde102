import { mkdirSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { fail, readOptions } from '../../../src/cli/options.ts';
import { loadCourse } from '../../../src/course/index.ts';
import type { ExperimentSpec } from '../../../src/lessons/experiments/types.ts';
import { scenarioText } from '../course/script.ts';
import { foldersWith } from '../recorder/folders.ts';
import { record } from '../recorder/record.ts';
import { recorderProblem } from '../recorder/requirements.ts';
import { Interrupted } from '../recorder/run.ts';
import { parseScenario } from '../recorder/scenario.ts';
import { combinationOf, nameOf, scriptOf } from './generate.ts';
import { trials, type Trial } from './plan.ts';
import { recordingFolder, recordingPath } from './recordings.ts';
import { resultsOf } from './results.ts';

const usage = `Usage: npm run record:experiments -- [OPTIONS] [NAME...]

Plays combinations of the course's experiments on a real Docker Swarm, and prints their results. Needs root.
A name is an experiment, such as how-many, or one of its planned combinations, such as how-many.5.2. The default is all.

  --engine FOLDER  run the engine and client in this folder
  --print          only print the generated scenarios

Exits with 2 after an error. See docs/contributing/conformance.md.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: { engine: { type: 'string' }, print: { type: 'boolean' } },
});

async function play(spec: ExperimentSpec, trial: Trial): Promise<void> {
  const script = scriptOf(spec, trial);
  // The recorder doesn't know every host by name.
  const hosts = combinationOf(spec, trial).start.hosts.map(({ name, address }) => `${name}=${address}`);
  const text = scenarioText({ ...script, hosts });
  if (values.print) return console.log(text);
  const folders = foldersWith(values.engine);
  const problem = recorderProblem(folders);
  if (problem) fail(problem);
  const transcript = await record(parseScenario(text, `${script.name}.scenario`), folders);
  mkdirSync(recordingFolder, { recursive: true });
  writeFileSync(recordingPath(script.name), `${JSON.stringify(transcript, null, 1)}\n`);
  for (const [id, { value }] of resultsOf(spec, trial, transcript.steps))
    console.log(`  ${id}: ${value === null ? 'never' : JSON.stringify(value)}`);
}

const { experiments } = await loadCourse();
const planned = experiments.flatMap((spec) => (trials[spec.id] ?? []).map((trial) => ({ spec, trial })));
const named = positionals.flatMap((name) => {
  const found = planned.filter(({ spec, trial }) => name === spec.id || name === nameOf(spec, trial));
  return found.length > 0
    ? found
    : fail(`Nothing is planned for "${name}". Choose from: ${Object.keys(trials).join(', ')}`);
});
// Images and the hosts' disks must not depend on the caller's umask.
process.umask(0o022);
for (const { spec, trial } of named.length > 0 ? named : planned)
  try {
    await play(spec, trial);
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = error instanceof Interrupted ? 128 + constants.signals[error.signal] : 2;
    if (error instanceof Interrupted) break;
  }
