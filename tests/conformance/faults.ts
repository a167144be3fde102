import type * as transcripts from '../../src/bin/shared/transcript.ts';
import { plant } from '../support/planted-faults.ts';
import { compareTranscript, type Verdict } from './compare.ts';
import { faults } from './faults/list.ts';
import { differencesOf } from './gate.ts';
import type * as images from './images.ts';
import { knownDifferences } from './known-differences.ts';
import { readRecordings, type Recording } from './recordings.ts';

/*
 * conformance:faults [WORD]: breaks one rule of the emulator at a time (those that contain WORD), replays a recording
 * in which the rule shows, and fails unless each fault makes a matching step differ. This shows that neither the
 * comparer's rules nor the known differences hide them.
 */

async function judge(recording: Recording, mark: string): Promise<Verdict[]> {
  const { replay } = (await import(`../../src/bin/shared/transcript.ts${mark}`)) as typeof transcripts;
  const { optionsFor } = (await import(`./images.ts${mark}`)) as typeof images;
  return compareTranscript(recording, await replay(recording, optionsFor(recording)));
}

const [word = ''] = process.argv.slice(2);
const recordings = new Map(readRecordings().map((recording) => [recording.number, recording]));
const sound = new Map<string, Verdict[]>();
const chosen = faults.filter(({ rule }) => rule.includes(word));
let seen = 0;
plant(chosen);

for (const [i, fault] of chosen.entries()) {
  const recording = recordings.get(fault.recording)!;
  const before = sound.get(fault.recording) ?? (await judge(recording, ''));
  sound.set(fault.recording, before);
  const after = await judge(recording, `?fault=${i}`);
  // Other steps may start to match by chance, so the number of matching steps would prove nothing.
  const listed = differencesOf(knownDifferences, fault.recording);
  const broken = after.filter(({ step, loose }, n) => !loose && before[n]!.loose && !listed.has(step.i));
  seen += Number(broken.length > 0);
  const steps = broken.map(({ step }) => step.i).join(', ');
  console.log(`${broken.length > 0 ? 'seen  ' : 'HIDDEN'} ${fault.rule}: ${fault.recording} [${steps}]`);
}
console.log(`${seen} of ${chosen.length} faults make a step differ`);
if (seen < chosen.length) process.exitCode = 1;
