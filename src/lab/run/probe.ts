import { run, second, type Micros } from '../../emulator/sim/index.ts';
import { endsTest } from '../drill/requests.ts';
import { mayChangeResults } from '../script/effective-input.ts';
import { hostsFailingOn } from '../traffic/try-port.ts';
import { rethrow } from '../traffic/site-client.ts';
import type { Lab } from '../lab.ts';
import type { Probe, ProbeMoment, ProbeResult, Trial } from '../port.ts';
import { advance, copyOf } from './copies.ts';
import { probeDrill } from './probe-drill.ts';

/* Reads files, runs commands and sends requests for checks, without any effect on the lab or its script. */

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

/** @param copy a lab that nobody else uses */
function* tryPort(copy: Lab, port: number, shouldPause: () => boolean): Generator<Lab, ProbeResult> {
  const { swarm } = copy.view();
  const service = Object.values(swarm?.services ?? {}).find(({ ports }) =>
    ports.some((each) => each.PublishedPort === port),
  );
  let failingHosts: string[] | undefined;
  run(copy.cluster.clock, hostsFailingOn(copy.cluster, port, (service?.running ?? 0) + 1), (outcome) => {
    rethrow(outcome);
    if (outcome.ok) failingHosts = outcome.value;
  });
  // Each request has a time limit of its own.
  yield* advance(copy, Infinity, () => failingHosts !== undefined, shouldPause);
  return { failingHosts: failingHosts! };
}

/**
 * Carries out probes in order. Commands run in a copy of the lab.
 * The generator yields that lab whenever it holds for an import or `shouldPause` returns true: settle its holds, then go on.
 * A trial or a drill ends without results once an input has made it obsolete, so that the next one needn't wait for it.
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
  const { lineCount } = lab;
  const isLatest = (): boolean => lab.script().lines.findLastIndex(({ input }) => endsTest(input)) < lineCount;
  let probed = lab;
  const advanceProbed = (until: Micros, isDone = () => false) =>
    advance(probed, until, isDone, shouldPause, () => !isObsolete());

  if (probes.some(({ type }) => type === 'command' || type === 'port' || (at && type !== 'drill'))) {
    probed = copyOf(lab, start.lines);
    yield* advanceProbed(start.now);
  }

  // Files are read first, so that no command can change them.
  const results = probes.map((probe): ProbeResult => {
    if (probe.type === 'printed') return probed.printed.search(probe.text);
    const text = probe.type === 'file' ? probed.file(probe.host, probe.path) : undefined;
    return text === undefined ? {} : { text: text.slice(0, maxLength) };
  });
  for (const [i, probe] of probes.entries()) {
    if (probe.type === 'drill') results[i] = yield* probeDrill(lab, probe.drill, at, shouldPause, isLatest);
    if (probe.type === 'port') results[i] = yield* tryPort(probed, probe.port, shouldPause);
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
    yield* advanceProbed(began + (trial?.timeout ?? timeout), () => result !== undefined || clock.steps > lastEvent);
    unsubscribe();
    if (isObsolete()) return [];
    if (result) results[i] = result;
    else probed.input({ type: 'exec.signal', id, signal: 'SIGKILL' });
    if (trial) results[i] = { ...result, trial: { began, view: probed.view() } };
  }
  return results;
}
