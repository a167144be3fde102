import { endsTest, withdrawsTest } from '../../../lab/drill/requests.ts';
import { mayChangeResults } from '../../../lab/script/effective-input.ts';
import type { Input, Probe, ProbeResult, View } from '../../../lab/index.ts';
import { second } from '../../../lab/time.ts';
import { withParts, type Polling, type Predicate, type ProbeRequest, type Judgement } from '../predicate.ts';

/*
 * Decides when the probes of a step are carried out. Only the checks that have probes import this file, so pages
 * without a lesson don't load it.
 */

/** What only reads the lab is polled like a file, and what needs a copy of it like a command. */
const kinds = { file: 'file', printed: 'file', command: 'command', port: 'command', drill: 'drill' } as const;
type Kind = (typeof kinds)[Probe['type']];

const probesIn = (check: Predicate, kind: Kind): Probe[] =>
  withParts(check).flatMap(({ probe }) => (probe && kinds[probe.type] === kind ? [probe] : []));

/** The probes of one kind, which are carried out together. */
class Batch {
  readonly probes: readonly Probe[];
  /** For a drill, what happens before its customers come. */
  readonly opening: string | undefined;
  results: readonly ProbeResult[] | undefined;
  /** Whether the results are from after the last input. */
  isFresh = false;
  /** When the probes were last started; undefined if they have not been since the last input. */
  startedAt: number | undefined;
  /** Counts the events that make a pending answer useless. */
  #version = 0;
  #isPending = false;

  constructor(probes: readonly Probe[]) {
    this.probes = probes;
    this.opening = probes[0]?.type === 'drill' ? JSON.stringify(probes[0].drill.before) : undefined;
  }

  get isTrial(): boolean {
    return this.probes.some((probe) => 'trial' in probe || probe.type === 'drill');
  }

  invalidate(): void {
    this.#version++;
    this.isFresh = false;
    this.startedAt = undefined;
    // A trial takes long enough for its old result to be mistaken for the new one.
    if (this.isTrial) this.results = undefined;
  }

  /** Returns no request while an earlier one is still pending. */
  start(now: number, onResults: () => void): ProbeRequest[] {
    if (this.#isPending || this.probes.length === 0) return [];
    const version = this.#version;
    this.#isPending = true;
    this.startedAt = now;
    const resolve = (results: readonly ProbeResult[] | undefined): void => {
      this.#isPending = false;
      if (!results || version !== this.#version) return;
      this.results = results;
      this.isFresh = true;
      onResults();
    };
    return [{ probes: this.probes, resolve }];
  }
}

/**
 * Files are read after each input and once a second. Commands cost a replay of the lab, so they run only while the step's other
 * listed checks hold: a second after each input, and then at growing intervals until they pass. Drills run when the learner
 * asks for them. Each is a request of its own, so that its result shows as it comes, and those stay until the next time.
 */
class StepPolling implements Polling {
  readonly #checks: readonly Predicate[];
  readonly #onResults: () => void;
  readonly #files: Batch;
  readonly #commands: Batch;
  readonly #drills: readonly Batch[];
  /** The tests since the last one that was stopped, without those that were withdrawn. */
  #tests = 0;
  /** For each check, whether it runs a command. */
  readonly #runsCommand: readonly boolean[];
  #view: View;
  /** Which of the other checks hold. A command can't wait for quiet ones, which are only shown once it passes. */
  #holding: 'some' | 'listed' | 'all' = 'some';
  #commandsPass = false;
  /** The time of the last input, or since when the other checks hold, whichever is later. */
  #quietSince: number;
  #notBefore = 0;
  /** The view when the commands were last started. */
  #probedView: View | undefined;

  /** @param onResults called when new results have arrived */
  constructor(checks: readonly Predicate[], start: View, onResults: () => void) {
    this.#checks = checks;
    this.#onResults = onResults;
    const probesOf = (kind: Kind): Probe[] => [...new Set(checks.flatMap((check) => probesIn(check, kind)))];
    this.#files = new Batch(probesOf('file'));
    this.#commands = new Batch(probesOf('command'));
    this.#drills = probesOf('drill').map((probe) => new Batch([probe]));
    this.#runsCommand = checks.map((check) => probesIn(check, 'command').length > 0);
    this.#view = start;
    this.#quietSince = start.clock.now;
  }

  get isFresh(): boolean {
    return [this.#files, this.#commands].every(({ probes, isFresh }) => isFresh || probes.length === 0);
  }

  resultOf(probe: Probe): ProbeResult | undefined {
    const batch = [this.#files, this.#commands, ...this.#drills].find(({ probes }) => probes.includes(probe));
    const results = batch && this.#resultsOf(batch);
    // A drill that is under way has a result without a report.
    if (probe.type === 'drill' && !results && this.#tests > 0) return {};
    return results?.[batch!.probes.indexOf(probe)];
  }

  /**
   * If a drill has failed before its customers came, one that begins in the same way would too. They all get the first
   * one's result, however many have run beside it.
   */
  #resultsOf(batch: Batch): readonly ProbeResult[] | undefined {
    const first = batch.opening === undefined ? batch : this.#drills.find(({ opening }) => opening === batch.opening)!;
    const { failed, openedAt } = first.results?.[0]?.drill ?? {};
    return failed && openedAt === undefined ? first.results : batch.results;
  }

  update(view: View, verdicts: readonly Judgement[]): void {
    const before = this.#view;
    this.#view = view;
    const held = this.#holding;
    const unmet = this.#checks.filter(
      ({ question, probe }, i) =>
        question === undefined && probe?.type !== 'drill' && !this.#runsCommand[i] && !verdicts[i]?.met,
    );
    this.#holding = unmet.length === 0 ? 'all' : unmet.every(({ isQuiet }) => isQuiet) ? 'listed' : 'some';
    this.#commandsPass = verdicts.every(({ met }, i) => met || !this.#runsCommand[i]);
    if (this.#holding !== held) {
      // After fast-forwarding, a file may have changed long ago.
      this.#files.invalidate();
      this.#commands.invalidate();
      if (this.#holding === 'some') this.#commands.results = undefined;
      this.#quietSince = view.clock.now;
    }
    // A command that the learner started long ago may have done its work only now.
    const hasReturned = ([id, { idle }]: [string, { idle: boolean }]): boolean =>
      idle && before.terminals[id]?.idle === false;
    if (view.terminals !== before.terminals && Object.entries(view.terminals).some(hasReturned))
      this.#quietSince = view.clock.now;
  }

  noteInput(input?: Input): void {
    if (input && endsTest(input)) {
      if (input.type === 'drill.request') this.#tests++;
      else this.#tests = withdrawsTest(input) ? Math.max(0, this.#tests - 1) : 0;
      for (const drill of this.#drills) drill.invalidate();
      return this.#onResults();
    }
    if (input && !mayChangeResults(input)) return;
    this.#files.invalidate();
    this.#commands.invalidate();
    this.#quietSince = this.#view.clock.now;
    // Give the input time to take effect.
    this.#notBefore = this.#quietSince + second;
  }

  due(drillsAtOnce = 1): ProbeRequest[] {
    const { now } = this.#view.clock;
    const files = now >= (this.#files.startedAt ?? -Infinity) + second ? this.#files.start(now, this.#onResults) : [];
    const commands = this.#areCommandsDue(now) ? this.#commands.start(now, this.#onResults) : [];
    if (commands.length > 0) this.#probedView = this.#view;
    const drills = (this.#tests > 0 ? this.#drills : [])
      .filter((drill) => !this.#resultsOf(drill))
      .slice(0, drillsAtOnce)
      .filter(({ startedAt = -Infinity }) => now >= startedAt + second);
    return [...files, ...commands, ...drills.flatMap((drill) => drill.start(now, this.#onResults))];
  }

  #areCommandsDue(now: number): boolean {
    const { isTrial, startedAt, isFresh } = this.#commands;
    if (this.#holding === 'some' || now < this.#notBefore) return false;
    if (startedAt === undefined || startedAt < this.#quietSince) return true;
    // A trial would give the same result again.
    if (isFresh && (this.#commandsPass || isTrial)) return false;
    // The interval doubles in a lab at rest, and grows by a quarter while the cluster is changing.
    const isChanging = (['swarm', 'containers'] as const).some((part) => this.#view[part] !== this.#probedView?.[part]);
    return now >= startedAt + Math.max(second, (startedAt - this.#quietSince) / (isChanging ? 4 : 1));
  }
}

/** The fields of a check that has a probe. */
export const polled = (probe: Probe): Required<Pick<Predicate, 'probe' | 'createPolling'>> => ({
  probe,
  createPolling: (checks, start, onResults) => new StepPolling(checks, start, onResults),
});
