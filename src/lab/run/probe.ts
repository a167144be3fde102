import { second, type Micros } from '../../emulator/sim/index.ts';
import { mayChangeResults } from '../script/effective-input.ts';
import type { Lab } from '../lab.ts';
import type { Probe, ProbeMoment, ProbeResult, Trial } from '../port.ts';

/* Reads files and runs commands for checks, without any effect on the lab or its script. */

/** A command is given up after this much virtual time, or after this many events if it computes without end. */
const timeout: Micros = 30 * second;
const maxEvents = { command: 100_000, trial: 1_000_000 };
/** The characters of a file or an output that are kept. */
const maxLength = 1_000_000;

/** The moment at which a trial starts, which may lie in the future. */
function startOf({ after }: Trial, lab: Lab): ProbeMoment {
  const { lines } = lab.script();
  const last = lines.findLastIndex(({ input }) => mayChangeResults(input));
  const disturbed = Math.max(lines[last]?.at ?? lab.header.start, lab.traffic?.view.lastFailure?.at ?? 0);
  // Skipping time would fail a request that is under way.
  return { now: lab.traffic?.lullAfter(disturbed + after) ?? disturbed + after, lines: last + 1 };
}

/**
 * Carries out probes in order. A lab cannot be copied, so commands run in a second lab that replays the script of the first.
 * The generator yields that lab whenever it holds for an import or `shouldPause` returns true: settle its holds, then go on.
 * A trial ends without results once an input has made it obsolete, so that the next one needn't wait for it.
 * @param at an earlier moment of the lab; by default the present
 */
export function* runProbes(
  lab: Lab,
  probes: readonly Probe[],
  at?: ProbeMoment,
  shouldPause: () => boolean = () => false,
): Generator<Lab, ProbeResult[]> {
  const trial = probes.find((probe) => probe.type === 'command')?.trial;
  const start = trial ? startOf(trial, lab) : { lines: at?.lines, now: Math.min(at?.now ?? Infinity, lab.now) };
  const isObsolete = (): boolean => trial !== undefined && startOf(trial, lab).lines !== start.lines;
  let probed = lab;
  function* advance(until: Micros, isDone: () => boolean = () => false): Generator<Lab, void> {
    while (!isObsolete() && probed.advance(until, () => isDone() || shouldPause()) !== 'reached' && !isDone())
      yield probed;
  }

  if (at || probes.some(({ type }) => type === 'command')) {
    probed = lab.blankCopy();
    probed.replay(lab.script().lines.slice(0, start.lines));
    yield* advance(start.now);
  }

  // Files are read first, so that no command can change them.
  const results = probes.map((probe): ProbeResult => {
    const text = probe.type === 'file' ? probed.file(probe.host, probe.path) : undefined;
    return text === undefined ? {} : { text: text.slice(0, maxLength) };
  });
  for (const [i, probe] of probes.entries()) {
    if (probe.type !== 'command') continue;
    const id = probed.commands.newId();
    let result: ProbeResult | undefined;
    const unsubscribe = probed.output.subscribe((message) => {
      if (message.type !== 'exec.done' || message.id !== id) return;
      result = { text: message.stdout.slice(0, maxLength) + message.stderr.slice(0, maxLength), exit: message.exit };
    });
    const { clock } = probed.cluster;
    const lastEvent = clock.steps + maxEvents[trial ? 'trial' : 'command'];
    if (trial) probed.input({ type: 'skip', span: trial.skip });
    const began = probed.now;
    probed.input({ type: 'exec', id, host: probe.host, command: probe.command });
    yield* advance(began + (trial?.timeout ?? timeout), () => result !== undefined || clock.steps > lastEvent);
    unsubscribe();
    if (isObsolete()) return [];
    if (result) results[i] = result;
    else probed.input({ type: 'exec.signal', id, signal: 'SIGKILL' });
    if (trial) results[i] = { ...result, trial: { began, view: probed.view() } };
  }
  return results;
}
