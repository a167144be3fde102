import type { Drill } from '../../lab/index.ts';
import { withParts, type Predicate } from '../checks/predicate.ts';
import type { Step } from './schema.ts';

export const drillOf = ({ probe }: Predicate): Drill | undefined => (probe?.type === 'drill' ? probe.drill : undefined);

export const hasDrills = (step: Pick<Step, 'checks'> | undefined): boolean => step?.checks.some(drillOf) ?? false;

/** A step without the drills that one of its checks can do without, since each takes a while. */
export function withDrillsFor(step: Step, name: string): Step {
  const followed = step.checks.find((check) => check.name === name)?.followsDrill;
  const isNeeded = (check: Predicate): boolean => [name, followed].includes(check.name);
  return { ...step, checks: step.checks.filter((check) => isNeeded(check) || !(check.followsDrill ?? drillOf(check))) };
}

/** A step without the checks that need a drill. Drills run in copies of the lab, so the lab itself ends up the same. */
export const withoutDrills = (step: Step): Step => ({
  ...step,
  checks: step.checks.filter((check) => !withParts(check).some((part) => part.followsDrill ?? drillOf(part))),
});
