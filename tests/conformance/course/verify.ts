import type { Lesson } from '../../../src/lessons/index.ts';
import { drift, findings, type Finding } from './check.ts';
import { differences } from './differences.ts';
import { scriptsOf } from './generate.ts';
import { plans } from './plan.ts';
import { readRecording } from './recordings.ts';
import { lineOf } from './script.ts';

const indented = (lines: readonly string[]): string => lines.join('\n').replace(/^/gm, '    ');

const describe = ({ entry, details, known }: Finding): string =>
  `  ${known ? 'known' : 'NEW'}: ${entry.step ?? 'set-up'}, @${entry.host} ${lineOf(entry)}\n${indented(details)}`;

/**
 * Checks the recordings of a lesson, prints the result, and returns whether they pass.
 * @param verbose also print the known differences
 */
export async function verify(lesson: Lesson, verbose: boolean): Promise<boolean> {
  let passed = true;
  for (const script of scriptsOf(lesson, plans[lesson.id] ?? {})) {
    const recording = readRecording(script.name);
    const outdated = recording ? drift(script, recording) : 'It has no recording.';
    if (!recording || outdated !== undefined) {
      console.error(`${script.name}: the lesson has changed since it was recorded on a real swarm.`);
      console.error(indented([outdated ?? '']));
      const engine = script.engine === 28 ? '' : `--engine FOLDER_OF_ENGINE_${script.engine} `;
      console.error(`  Record it again, as root: npm run record:course -- ${engine}${lesson.id}`);
      passed = false;
      continue;
    }
    const found = await findings(script, recording, differences[lesson.id] ?? []);
    const compared = script.entries.filter(({ kind }) => kind === 'cmd' || kind === 'until').length;
    console.log(`${script.name}: ${compared - found.length}/${compared} commands and waits match`);
    for (const finding of found) if (verbose || !finding.known) console.log(describe(finding));
    if (found.every(({ known }) => known)) continue;
    console.error('  Fix the lesson or the emulator, or explain this in tests/conformance/course/differences.ts.');
    passed = false;
  }
  return passed;
}
