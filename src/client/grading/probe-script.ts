import type { LabPort, Probe, ProbeMoment, ProbeResult, Script } from '../../lab/index.ts';
import { stepBegunAt } from '../../lessons/model/step-versions.ts';
import { withParts } from '../../lessons/checks/predicate.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { markedStep } from '../script.ts';
import { ask, replay } from './replay.ts';

/** What a step's probes found at the moment at which the step is judged. */
export interface ProbedStep {
  readonly at: ProbeMoment;
  readonly resultOf: (probe: Probe) => ProbeResult | undefined;
}

/**
 * Carries out the probes of the steps in a script, such as commands that checks run. Each costs a replay, so a step is probed
 * once: where the learner's page marked it as solved or, for an unsolved last step, at the end.
 *
 * @param only the IDs of the steps to probe; all by default
 * @returns the results by the index of the line that began the step
 * @throws Error where the emulator fails
 */
export async function probeScript(
  lesson: Lesson,
  { script, until }: SharedLab,
  port: LabPort,
  only?: readonly string[],
): Promise<Map<number, ProbedStep>> {
  const probed = new Map<number, ProbedStep>();
  const wanted = momentsToProbe(lesson, script, until).filter(({ id }) => only?.includes(id) ?? true);
  if (wanted.length === 0) return probed;
  await replay(port, { script, until }, (reply) => (reply.type === 'clock' && reply.now >= until) || undefined);
  for (const { begin, probes, at } of wanted) {
    const { results } = await ask(port, { type: 'probe', id: begin, probes, at }, (reply) =>
      reply.type === 'probe.done' ? reply : undefined,
    );
    if (!results) throw new Error('The checks of a step could not be carried out');
    probed.set(begin, { at, resultOf: (probe) => results[probes.indexOf(probe)] });
  }
  return probed;
}

function momentsToProbe(lesson: Lesson, script: Script, until: number) {
  const lines = script.lines.filter(({ at }) => at <= until);
  const moments: { id: string; begin: number; probes: Probe[]; at: ProbeMoment }[] = [];
  let open: { id: string; begin: number; probes: Probe[] } | undefined;
  for (const [i, { input, at }] of lines.entries()) {
    const step = stepBegunAt(lesson, lines, i);
    if (step) {
      open = { id: step.id, begin: i, probes: step.checks.flatMap(withParts).flatMap(({ probe }) => probe ?? []) };
    } else if (open && markedStep(input, 'goal') === open.id) {
      moments.push({ ...open, at: { now: at, lines: i } });
      open = undefined;
    }
  }
  if (open) moments.push({ ...open, at: { now: until, lines: lines.length } });
  return moments.filter(({ probes }) => probes.length > 0);
}
