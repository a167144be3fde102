import { replay } from '../../../src/bin/shared/transcript.ts';
import { engineFor } from '../../../src/emulator/api/releases.ts';
import type { Expectation } from '../../../src/lessons/index.ts';
import { compareTranscript } from '../compare.ts';
import type { AnsweredStep } from '../comparer/scenario.ts';
import { layOut, readTable } from '../comparer/tables.ts';
import type { Recording } from '../recordings.ts';
import type { Difference } from './differences.ts';
import { lineOf, type Entry, type Script } from './script.ts';

/* Checks a recording against the lesson that it was made from, and against the emulator. */

/** A command or wait in which the real swarm differs from the lesson or from the emulator. */
export interface Finding {
  entry: Entry;
  details: string[];
  /** Only the text differs from the emulator's: the command ended the same way, and the lesson's claims hold. */
  onlyText: boolean;
  /** The known difference that explains it. */
  known: Difference | undefined;
}

/** A recording is one of the runs that are possible, so it has to match the emulator on one of these seeds. */
const seeds = Array.from({ length: 8 }, (_, i) => `conformance${i || ''}`);

/** The first place where a recording departs from what the lesson does now; undefined if it is up to date. */
export function drift(script: Script, recording: Recording): string | undefined {
  const describe = (hosts: readonly string[], mesh: boolean, steps: readonly Omit<AnsweredStep, 'i'>[]): string[] => [
    `hosts ${hosts.toSorted().join(' ')}${mesh ? ', with the routing mesh' : ''}`,
    ...steps.map((step) => `@${step.host} ${lineOf(step)}`),
  ];
  const now = [`Engine ${script.engine}`, ...describe(script.hosts, script.mesh, script.entries)];
  const recordedHosts = recording.nodes.map(({ host }) => host);
  const then = [
    `Engine ${engineFor(recording.engine)}`,
    ...describe(recordedHosts, recording.mesh === true, recording.steps),
  ];
  const at = (now.length > then.length ? now : then).findIndex((_, i) => now[i] !== then[i]);
  return at < 0 ? undefined : `recorded: ${then[at] ?? '(nothing)'}\nnow:      ${now[at] ?? '(nothing)'}`;
}

function brokenClaims({ stdout = '', stderr = '', exit }: AnsweredStep, claim: Expectation): string[] {
  const texts = [
    [claim.stdout, stdout],
    [claim.stderr, stderr],
  ] as const;
  return [
    ...(exit === (claim.exit ?? 0) ? [] : [`the lesson expects exit ${claim.exit ?? 0}, not ${exit}`]),
    ...texts.flatMap(([claimed = '', printed]) =>
      printed.includes(claimed) ? [] : `the lesson expects ${JSON.stringify(claimed)} in ${JSON.stringify(printed)}`,
    ),
  ];
}

/** What the lesson says, or waits for, that did not happen on the real swarm. */
export function contradictions({ claims = [] }: Entry, step: AnsweredStep): string[] {
  if (step.met === false) return ['the real swarm never got there'];
  return claims.flatMap((claim) => brokenClaims(step, claim));
}

const age = /(?:less than a|about an?|\d+) (?:second|minute|hour)s?(?: ago)?(?= {2}| \(healthy\)|$)/gim;
const starting = /\b(?:Assigned|Accepted|Preparing|Starting)(?: <age>|$)/gm;
/** The progress that openssl prints while it searches for the primes of a key. */
const keySearch = /^[.+*]{20,}$/gm;

/** The headings of curl's progress meter, and each state of its line. */
const transferMeter =
  /^ {2}% Total .*\n|^ +Dload .*\n|\r *\d+(?: +[\d.]+[kM]?){7}(?: +[-\d]+:[-\d]+:[-\d]+){3} +[\d.]+[kM]?\n?/gm;

const withoutTimes = (text: string): string =>
  text.replace(age, '<age>').replace(starting, '<start>').replace(transferMeter, '');

/**
 * Hides what depends on how long something took: ages such as `5 seconds ago`, how far a starting task has come, and the
 * progress of openssl and curl. A table is laid out again, because the comparer only recognizes correct column widths.
 */
function untimed<T extends { stdout?: string; stderr?: string }>(answer: T): T {
  const { stdout = '', stderr = '' } = answer;
  const table = readTable(stdout);
  return {
    ...answer,
    stdout: table
      ? `${layOut([table.header, ...table.rows.map((row) => row.map(withoutTimes))]).join('\n')}\n`
      : withoutTimes(stdout),
    stderr: stderr.replace(keySearch, '<progress>').replace(transferMeter, ''),
  };
}

/** The differences from the emulator, by the index of the step. */
async function differencesOn(seed: string, recording: Recording): Promise<Map<number, string[]>> {
  const answers = await replay(recording, {}, seed);
  // The comparer ignores the durations of a recording with the mesh.
  const recorded = { steps: recording.steps.map(untimed), mesh: true };
  const verdicts = compareTranscript(recorded, answers.map(untimed));
  return new Map(verdicts.filter(({ loose }) => !loose).map(({ step, difference }) => [step.i, difference]));
}

const aboutOutcome = /^[-+] (exit -?\d+|hangs|the wait .*)$/;

/** The findings in a recording that is up to date with its script. */
export async function findings(script: Script, recording: Recording, known: readonly Difference[]): Promise<Finding[]> {
  const findingAt = (i: number, difference: readonly string[]): Finding[] => {
    const [entry, step] = [script.entries[i]!, recording.steps[i]!];
    const broken = contradictions(entry, step);
    if (broken.length + difference.length === 0) return [];
    const onlyText = broken.length === 0 && !difference.some((line) => aboutOutcome.test(line));
    const explains = ({ steps, matching, outcome }: Difference): boolean =>
      steps.includes(entry.step ?? '') && matching.test(lineOf(entry)) && (onlyText || outcome === true);
    return [{ entry, details: [...broken, ...difference], onlyText, known: known.find(explains) }];
  };
  let remaining: Map<number, string[]> | undefined;
  for (const seed of seeds) {
    const differences = await differencesOn(seed, recording);
    remaining = new Map([...(remaining ?? differences)].filter(([i]) => differences.has(i)));
    if ([...remaining].every(([i, difference]) => findingAt(i, difference)[0]?.known)) break;
  }
  return script.entries.flatMap((_, i) => findingAt(i, remaining?.get(i) ?? []));
}
