import type { Micros } from '../../../client/phase.ts';
import type { ServiceView } from '../../../lab/index.ts';
import type { Scene } from './diagram.ts';

/**
 * The replica counts before and after a service's latest change, if that was made in this step and changed the count.
 *
 * @param changedAt when that was
 */
export function scalingOf(
  { spec, previousSpec }: ServiceView,
  changedAt: Micros,
  { since }: Scene,
): { from: number; to: number } | undefined {
  const [from, to] = [previousSpec, spec].map((each) => each?.Mode.Replicated?.Replicas);
  const isNews = since !== undefined && changedAt >= since;
  return isNews && from !== undefined && to !== undefined && from !== to ? { from, to } : undefined;
}
