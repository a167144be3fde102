import type { LabController } from '../../client/controller.ts';
import type { Drill, DrillReport, Script } from '../../lab/index.ts';
import type { Step } from '../../lessons/model/schema.ts';

/**
 * A drill is deterministic, so this script goes just as the test did.
 * @param step its diagram and focus apply unless the drill has its own
 */
export function drillScript(
  { header, lines }: Pick<LabController, 'header' | 'lines'>,
  { drill, report: { start, turn } }: { drill: Drill; report: DrillReport },
  { diagram, focus }: Pick<Step, 'diagram' | 'focus'> = {},
): Script {
  const staged = { ...(diagram && { diagram }), ...(focus && { focus }), ...drill, ...(turn && { turn }) };
  const { now: at, lines: seq } = start;
  return { header, lines: [...lines.slice(0, seq), { at, seq, input: { type: 'drill', drill: staged } }] };
}
