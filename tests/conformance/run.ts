import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { replay } from '../../src/bin/transcript.ts';
import { compareTranscript, type Verdict } from './compare.ts';
import { differencesOf, judge, seedCount } from './gate.ts';
import { options } from './images.ts';
import { knownDifferences } from './known-differences.ts';
import { ownRecordings, readRecordings, share } from './recordings.ts';
import { outdatedFiles, singleSeedMinimum, summary } from './report.ts';

/*
 * conformance [DIR] [OPTIONS]: replays a folder of recordings and prints the scores. With the project's own recordings,
 * it fails on a difference that known-differences.ts does not explain, and when the published results are out of date.
 *   -v           prints every difference with the first seed, not only the unexplained ones
 *   --only TEXT  replays only the recordings whose name contains TEXT
 *   --update     rewrites the results in docs/conformance.md and score.json
 */

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    verbose: { type: 'boolean', short: 'v', default: false },
    only: { type: 'string', default: '' },
    update: { type: 'boolean', default: false },
  },
});
const [folder = ownRecordings] = positionals;
const isOwn = folder === ownRecordings;
const known = isOwn ? knownDifferences : [];
const recordings = readRecordings(folder, values.only);
const all: Verdict[] = [];
const problems: string[] = [];
let differing = 0;

for (const recording of recordings) {
  const listed = differencesOf(known, recording.number);
  const { first, unexplained, outdated } = await judge(listed, async (seed, lastStep) => {
    const part = { ...recording, steps: recording.steps.filter(({ i }) => i <= lastStep) };
    return compareTranscript(part, await replay(part, options, seed));
  });
  all.push(...first);
  differing += listed.size + unexplained.length;
  const [exact, loose] = (['exact', 'loose'] as const).map((kind) => first.filter((verdict) => verdict[kind]).length);
  console.log(`${recording.scenario}: exact ${exact}/${first.length}, loose ${loose}/${first.length}`);
  for (const verdict of values.verbose ? first.filter((each) => !each.loose) : unexplained) {
    const { step, difference } = verdict;
    const why = unexplained.includes(verdict) ? 'unexplained' : (listed.get(step.i)?.cause ?? 'another seed matches');
    console.log([`  [${step.i}] ${step.host}$ ${step.cmd}  (${why})`, ...difference].join('\n      '));
  }
  for (const { step } of unexplained)
    problems.push(`${recording.number}: step ${step.i} differs with all ${seedCount} seeds. Fix it, or explain it.`);
  for (const i of outdated) problems.push(`${recording.number}: step ${i} is listed, but does not differ. Remove it.`);
}

const totals = { recordings: recordings.length, steps: all.length, matching: all.length - differing };
console.log(`steps ${all.length}: exact ${share(all, 'exact')} %, loose ${share(all, 'loose')} % with the first seed`);
console.log(summary(totals));

if (isOwn && values.only === '') {
  for (const number of new Set(known.flatMap(({ steps }) => Object.keys(steps))))
    if (!recordings.some((recording) => recording.number === number))
      problems.push(`${number}: this recording is listed, but does not exist.`);
  if (Number(share(all, 'loose')) < singleSeedMinimum)
    problems.push(`Less than ${singleSeedMinimum} % of the steps match with the first seed.`);
  for (const { path, content } of problems.length === 0 ? outdatedFiles(totals) : []) {
    if (values.update) writeFileSync(path, content);
    else problems.push(`${relative('.', path)} is out of date. Run node tests/conformance/run.ts --update.`);
  }
}
if (isOwn && problems.length > 0) {
  console.error([...problems, 'Known differences are listed in tests/conformance/known-differences.ts.'].join('\n'));
  process.exitCode = 1;
}
