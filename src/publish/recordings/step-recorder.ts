import { HistoryRecorder } from '../../client/history/recorder.ts';
import { readDetails } from '../../lab/details/index.ts';
import { usualDiagram } from '../../lab/details/usual-diagram.ts';
import type { Lab, View } from '../../lab/index.ts';
import type { Step } from '../../lessons/model/schema.ts';
import type { LabObserver } from '../../lessons/run/outputs.ts';
import type { RecordedStep } from '../../ui/lab/recorded-steps.ts';

/** Follows a lesson's lab as a page would, and keeps what the page needs to draw the beginning of each step. */
export class StepRecorder implements LabObserver {
  /** By the ID of the step. */
  readonly steps = new Map<string, RecordedStep>();
  readonly #services = new Set<string>();
  readonly #history = new HistoryRecorder();

  noteView(view: View): void {
    this.#history.noteView(view);
    for (const swarm of [view.swarm, ...(view.otherSwarms ?? [])])
      for (const { name } of Object.values(swarm?.services ?? {})) this.#services.add(name);
  }

  noteStep(step: Step, view: View, lab: Lab): void {
    this.steps.set(step.id, this.take(view, lab, step.diagram));
  }

  /** The recording of the present moment. */
  take(view: View, { cluster }: Lab, diagram = usualDiagram(view)): RecordedStep {
    // The lab and its history go on changing.
    const extras = structuredClone({
      details: readDetails(cluster, diagram),
      ...(diagram === 'history' && { history: this.#history }),
    });
    return { diagram, view, services: [...this.#services], ...extras };
  }
}
