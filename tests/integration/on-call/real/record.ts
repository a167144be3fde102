import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, readOptions } from '../../../../src/cli/options.ts';
import { recorderFolders } from '../../../conformance/recorder/folders.ts';
import { hasIpvs, record } from '../../../conformance/recorder/record.ts';
import { clientProblem, engineProblem, machineProblem } from '../../../conformance/recorder/requirements.ts';
import { allCauses } from '../cases.ts';
import { adaptations } from './adaptations.ts';
import { imagesFor } from './images.ts';
import { differenceOf, resultOf, saveResult } from './results.ts';
import { scenarioOf, subjectOf } from './scenario.ts';

const usage = `Usage: npm run record:causes -- [--transcripts FOLDER] CAUSE...

Injects causes of incidents into a real Docker Swarm, diagnoses and repairs them, and saves what the requests showed in
tests/integration/on-call/real/results.json. Needs root, and takes about three minutes for each cause.

  --transcripts FOLDER  also save every command with its output

Exits with 1 if a cause behaves differently from what its file says. See docs/contributing/conformance.md.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: { transcripts: { type: 'string' } },
});
if (positionals.length === 0) fail(usage);

const folders = recorderFolders();
const problem = machineProblem() ?? engineProblem(folders.engine) ?? clientProblem();
if (problem) fail(problem);

const subjects = allCauses.map(subjectOf);
const chosen = positionals.map(
  (id) => subjects.find(({ cause }) => cause.id === id) ?? fail(`There is no cause ${id}.`),
);
// Images and the hosts' disks must not depend on the caller's umask.
process.umask(0o022);
for (const subject of chosen) {
  const { id } = subject.cause;
  const scenario = scenarioOf(subject, hasIpvs() || adaptations[id]?.mesh === true);
  const transcript = await record(scenario, folders, imagesFor(subjects));
  if (values.transcripts !== undefined) {
    mkdirSync(values.transcripts, { recursive: true });
    writeFileSync(join(values.transcripts, `${id}.json`), JSON.stringify(transcript, null, 1));
  }
  const result = resultOf(subject, transcript);
  saveResult(id, result);
  const difference = differenceOf(subject, result);
  console.log(`${id}: ${difference ?? 'as described'}`);
  if (difference !== undefined) process.exitCode = 1;
}
