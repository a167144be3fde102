import { platform } from '../../emulator/host/platform.ts';
import { fits, parseConstraints } from '../../emulator/swarm/scheduler/constraint.ts';
import type { NodeView } from '../view/view.ts';

/** Whether a node of the view satisfies all constraints, such as `node.role==manager`, by the scheduler's rules. */
export const allows = (constraints: readonly string[] | undefined, node: NodeView): boolean =>
  parseConstraints(constraints).every((constraint) =>
    fits(constraint, {
      ...node,
      os: platform.OS,
      architecture: platform.Architecture,
      engineLabels: node.engineLabels,
    }),
  );

/** The mistake in a constraint; undefined where it is valid. */
export function constraintFault(constraint: string): string | undefined {
  try {
    parseConstraints([constraint]);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
