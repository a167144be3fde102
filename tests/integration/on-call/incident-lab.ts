import { findLooseEnds, type LooseEnd } from '../../../src/features/on-call/model/debrief/loose-ends.ts';
import { incidentStep, type Incident } from '../../../src/features/on-call/model/incident.ts';
import {
  advanceTo,
  createLab,
  emulatorVersion,
  runCommand,
  type Script,
  type TrafficFailure,
  type View,
} from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { LocalLab, type LabWork } from '../../../src/lessons/run/local-lab.ts';
import type { Command } from '../../../src/lessons/model/schema.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { walkthroughTo } from '../../../src/lessons/run/walkthrough.ts';

const second = 1_000_000;

/** What Docker says when Swarm changes a service, or removes an old task, in the middle of a command. */
const lostRace = /update out of sequence|from daemon: task \w+ not found/;

/** A claim about an incident doesn't hold. */
export class Unfair extends Error {}

async function finish<T>(work: LabWork<T>): Promise<T> {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
    await advanceTo(next.value, next.value.now);
  }
}

/** An incident in a lab in this thread, from the moment at which the learner is paged. */
export class IncidentLab {
  readonly #incident: Incident;
  readonly #local: LocalLab;

  private constructor(incident: Incident, local: LocalLab) {
    this.#incident = incident;
    this.#local = local;
  }

  /** @param options.injects false leaves the faults out */
  static async open(incident: Incident, { injects = true, emulator = emulatorVersion } = {}): Promise<IncidentLab> {
    const { lesson } = incident;
    const local = new LocalLab(createLab({ ...headerFor(lesson), emulator }, { publishes: false }));
    const steps = lesson.steps.map((step) => (injects ? step : { ...step, setup: [] }));
    const results = await finish(local.run(walkthroughTo({ ...lesson, steps }, incidentStep, local.view)));
    // A page stops at a set-up command that fails.
    const failed = results.find(({ exit }) => exit !== 0);
    if (failed) throw new Unfair(`a command of the set-up exits with ${failed.exit}: ${failed.stdout}${failed.stderr}`);
    return new IncidentLab(incident, local);
  }

  get lab(): LocalLab['lab'] {
    return this.#local.lab;
  }

  get view(): View {
    return this.#local.view;
  }

  get script(): Script {
    return this.#local.lab.script();
  }

  /** What is missing for a resolution. */
  get unmet(): string {
    return this.#local.tracker.standing.verdicts.flatMap(({ message }) => message?.en ?? []).join(' ');
  }

  /** Runs a command for at most two virtual minutes. If it loses a race with Swarm, it's typed again, as a learner would. */
  async run(command: Required<Command>): Promise<{ output: string; exit: number }> {
    const first = await this.#runOnce(command);
    return lostRace.test(first.output) ? this.#runOnce(command) : first;
  }

  async #runOnce({ host, line }: Required<Command>): Promise<{ output: string; exit: number }> {
    const { stdout, stderr, exit } = await runCommand(this.#local.lab, host, line, { limit: 120 * second });
    return { output: stdout + stderr, exit };
  }

  /** Lets time pass until the incident is resolved, or the seconds are over. */
  async isResolvedWithin(seconds: number): Promise<boolean> {
    const { tracker } = this.#local;
    tracker.update(this.view);
    await finish(this.#local.advance(seconds * second, () => tracker.standing.met));
    return tracker.standing.met;
  }

  /** The side effects and loose ends that the review would find if the incident were resolved now. */
  looseEnds(): Promise<LooseEnd[]> {
    const port = openLocalLab();
    const lab = { ...this.script, now: this.view.clock.now };
    return findLooseEnds({ incident: this.#incident, lab, resolved: true }, port).finally(() => port.close());
  }

  /** Lets time pass, and counts the users' requests. */
  async watchTraffic(
    seconds: number,
  ): Promise<{ requests: number; failed: number; kinds: Set<TrafficFailure>; paths: Set<string> }> {
    const { lab } = this.#local;
    const began = lab.now;
    const kinds = new Set<TrafficFailure>();
    const urls = new Set<string>();
    await advanceTo(lab, began + seconds * second, () => {
      const last = lab.traffic?.view.lastFailure;
      if (!last || last.at <= began) return false;
      kinds.add(last.kind);
      urls.add(last.url);
      return false;
    });
    const periods = (lab.traffic?.view.periods ?? []).filter(({ from }) => from >= began);
    const sum = (key: 'requests' | 'failed'): number => periods.reduce((total, period) => total + period[key], 0);
    const paths = new Set([...urls].map((url) => new URL(url).pathname));
    return { requests: sum('requests'), failed: sum('failed'), kinds, paths };
  }
}
