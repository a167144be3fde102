import type { RecordedTranscript } from '../../conformance/recorder/transcript.ts';
import type { Facts } from './state.ts';

/* Tells chance from a true difference between a real swarm and the emulator. */

/** A fact of a recording that the emulator showed with none of its seeds. */
export interface Mismatch {
  subject: string;
  real: string;
  emulated: Set<string>;
}

const absent = '(nothing)';

/** Replays a recording with one seed after the other, until each of its facts has come up. */
export async function findMismatches(
  real: Facts,
  seeds: number,
  replay: (seed: number) => Promise<Facts>,
): Promise<Mismatch[]> {
  let open = [...real].map(([subject, value]) => ({ subject, real: value, emulated: new Set<string>() }));
  for (let seed = 0; seed < seeds && open.length > 0; seed++) {
    const facts = await replay(seed);
    for (const { subject, emulated } of open) emulated.add(facts.get(subject) ?? absent);
    open = open.filter((mismatch) => !mismatch.emulated.has(mismatch.real));
  }
  return open;
}

export interface Verdict {
  /**
   * `chance` means that the second recording had none of the first one's mismatches. `unclear` means that it had some,
   * but was made on a busy machine.
   */
  kind: 'same' | 'chance' | 'unclear' | 'different';
  mismatches: Mismatch[];
}

export interface Attempt {
  mismatches: Mismatch[];
  busy: boolean;
}

/** Seconds that a typical command may take. On an idle machine, it takes less than half of this. */
const busyLimit = 0.25;

/** Whether the machine was so slow that tasks may have started and ended in another order than on real servers. */
export function wasBusy({ steps }: RecordedTranscript): boolean {
  const durations = steps.flatMap(({ exit, took = 0 }) => (exit === 0 ? took : [])).sort((a, b) => a - b);
  return (durations[Math.floor(durations.length / 2)] ?? 0) > busyLimit;
}

/** @param attempt records the scenario for the first or second time, and compares it with the emulator */
export async function judge(attempt: (number: 1 | 2) => Promise<Attempt>): Promise<Verdict> {
  const { mismatches: first } = await attempt(1);
  if (first.length === 0) return { kind: 'same', mismatches: [] };
  const { mismatches, busy } = await attempt(2);
  const repeated = mismatches.filter(({ subject }) => first.some((other) => other.subject === subject));
  if (repeated.length === 0) return { kind: 'chance', mismatches: first };
  return { kind: busy ? 'unclear' : 'different', mismatches: repeated };
}

export const describeMismatch = ({ subject, real, emulated }: Mismatch): string[] => [
  `  ${subject}`,
  `    - ${real}`,
  ...[...emulated].slice(0, 4).map((value) => `    + ${value}`),
];
