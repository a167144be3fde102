import { generateIncident } from '../../../src/features/on-call/model/generate.ts';
import { incidentStep, type Incident } from '../../../src/features/on-call/model/incident.ts';
import type { ShiftId } from '../../../src/features/on-call/model/shift/id.ts';
import { incidentsOf } from '../../../src/features/on-call/model/shift/incidents.ts';
import { advanceTo, createLab, type Script } from '../../../src/lab/index.ts';
import { LocalLab, type LabWork } from '../../../src/lessons/run/local-lab.ts';
import type { Command } from '../../../src/lessons/model/schema.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { walkthroughTo } from '../../../src/lessons/run/walkthrough.ts';
import { toText } from '../../../src/sharing/index.ts';

const second = 1_000_000;
const goal = `goal ${incidentStep}`;

/** The script of a learner who types the repairs for an incident of a shift, or who looks around and gives up. */
export function attempt(shift: ShiftId, index: number, ending: 'repairs' | 'gives up'): Promise<Script> {
  const incident = generateIncident(incidentsOf(shift)[index]!);
  const { faults } = incident;
  return ending === 'repairs'
    ? typedAttempt(
        incident,
        faults.flatMap(({ repairs }) => repairs[0].commands),
      )
    : typedAttempt(incident, [faults[0].diagnosis[0]], 'gave up');
}

/** The script of a learner who types commands, and then either waits for the incident to be resolved or gives up. */
export async function typedAttempt(
  { lesson }: Incident,
  commands: readonly Required<Command>[],
  mark = goal,
): Promise<Script> {
  const local = new LocalLab(createLab(headerFor(lesson)));
  const { lab } = local;
  function* work(): LabWork<void> {
    yield* local.run(walkthroughTo(lesson, incidentStep, local.view));
    for (const { host, line } of commands) {
      const terminal = `tab:${host}`;
      lab.input({ type: 'terminal.open', terminal, host, cols: 135, rows: 24 });
      yield* local.advance(second);
      lab.input({ type: 'terminal.input', terminal, data: `${line}\r` });
      yield* local.advance(second);
      yield* local.advance(600 * second, () => local.view.terminals[terminal]!.idle);
    }
    if (mark === goal) yield* local.advance(600 * second, () => local.tracker.standing.met);
    lab.input({ type: 'mark', name: mark });
  }
  for (const held of work()) await advanceTo(held, held.now);
  await advanceTo(lab, lab.now);
  return lab.script();
}

/** A script as it appears in a hand-in file. */
export const asText = (script: Script): Promise<string> => toText({ script, until: script.lines.at(-1)!.at });
