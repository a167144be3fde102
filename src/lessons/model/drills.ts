import type { Drill } from '../../lab/index.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Step } from './schema.ts';

export const drillOf = ({ probe }: Predicate): Drill | undefined => (probe?.type === 'drill' ? probe.drill : undefined);

export const hasDrills = (step: Pick<Step, 'checks'> | undefined): boolean => step?.checks.some(drillOf) ?? false;
