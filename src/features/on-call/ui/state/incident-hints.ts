import { signal } from '@preact/signals';
import type { LabController } from '../../../../client/controller.ts';
import type { Fault } from '../../model/incident.ts';
import type { Probe, ProbeResult } from '../../../../lab/index.ts';
import { fillLine } from '../../../../lessons/model/actions.ts';
import { hostAt } from '../../../../lessons/model/places.ts';
import type { IncidentAttempt } from './incident.ts';

/** What each of a fault's hints gives away. */
export const hintKinds = ['where', 'what', 'fix'] as const;

/** The hints that are open for one fault. */
export interface HintGroup {
  readonly index: number;
  readonly fault: Fault;
  /** The number of open hints. */
  readonly level: number;
}

/** Decides which fault the next hint is about, so that nobody has to open hints for a fault that they have repaired. */
export class IncidentHints {
  /** The lab is being searched for faults that are still there. */
  readonly isChecking = signal(false);
  readonly #attempt: IncidentAttempt;
  readonly #lab: LabController;

  constructor(attempt: IncidentAttempt, lab: LabController) {
    this.#attempt = attempt;
    this.#lab = lab;
  }

  /** In the order in which the learner opened them. */
  get groups(): HintGroup[] {
    const { record, incident } = this.#attempt;
    const levels = new Map<number, number>();
    for (const { fault, level } of record.hints) levels.set(fault, Math.max(level, levels.get(fault) ?? 0));
    return [...levels].flatMap(([index, level]) => {
      const fault = incident.faults[index];
      return fault ? { index, fault, level } : [];
    });
  }

  /** The indexes of the faults without an open hint. */
  get remaining(): number[] {
    const { record, incident } = this.#attempt;
    return [...incident.faults.keys()].filter((index) => !record.hints.some(({ fault }) => fault === index));
  }

  openNext({ index, level }: HintGroup): void {
    if (level < hintKinds.length) this.#attempt.openHint(index, level + 1);
  }

  /** Opens the first hint of the remaining fault that is most likely to be still there. */
  async openAnother(): Promise<void> {
    const { remaining } = this;
    const { run } = this.#lab;
    if (remaining.length === 0 || this.isChecking.peek()) return;
    const { activities, sightings } = this.#attempt.record;
    const lastChange = activities.findLastIndex(({ effect }) => effect === 'changed');
    const visible = remaining.length > 1 && lastChange >= 0 ? await this.#stillVisible(remaining) : [];
    // Logs and task histories keep their evidence after a repair, so a fault that the learner has seen and may have
    // acted on comes second.
    const untouched = visible.find((index) => (sightings[index]?.activity ?? Infinity) >= lastChange);
    if (run === this.#lab.run) this.#attempt.openHint(untouched ?? visible[0] ?? remaining[0]!, 1);
  }

  /** Runs each fault's diagnosis in a copy of the lab, and keeps the faults whose evidence appears. */
  async #stillVisible(indexes: readonly number[]): Promise<number[]> {
    const { faults } = this.#attempt.incident;
    const { run, isReady } = this.#lab;
    const view = run?.view;
    if (!view || !isReady) return [];
    const probes = indexes.map((index): Probe => {
      const { host, line } = faults[index]!.diagnosis.at(-1)!;
      return { type: 'command', host: hostAt(host, view) ?? host, command: fillLine(line, view) };
    });
    this.isChecking.value = true;
    const results = await new Promise<readonly ProbeResult[] | undefined>((resolve) =>
      run.probe({ probes, resolve }, () => undefined),
    );
    this.isChecking.value = false;
    return indexes.filter((index, i) =>
      results?.[i]?.text?.split('\n').some((line) => line.search(faults[index]!.evidence) >= 0),
    );
  }
}
