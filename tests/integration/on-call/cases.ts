import type { App } from '../../../src/features/on-call/model/app.ts';
import type { Cause } from '../../../src/features/on-call/model/cause.ts';
import {
  difficulties,
  formatIncidentId,
  generatorVersion,
  type IncidentId,
} from '../../../src/features/on-call/model/id.ts';
import { workers } from '../../../src/features/on-call/model/names.ts';
import { fits, inRequestOrder, planIncident, type IncidentPlan } from '../../../src/features/on-call/model/plan.ts';
import { catalogueOf } from '../../../src/features/on-call/model/versions.ts';
import { proveIncident, proveOtherRepairs } from './fairness.ts';

/** An incident, and the proof that it's fair. */
export interface Case {
  readonly name: string;
  readonly id: IncidentId;
  readonly plan: IncidentPlan;
  readonly prove: () => Promise<void>;
}

export const catalogue = catalogueOf(generatorVersion);

/** Those of every version. */
export const allCauses = [...new Set([...catalogueOf(1).causes, ...catalogue.causes])];

const describe = ({ app, causes }: IncidentPlan): string => `${causes.map(({ id }) => id).join(' + ')} in ${app.name}`;

export function caseOf(id: IncidentId): Case {
  const plan = planIncident(id);
  return { name: `${formatIncidentId(id)}: ${describe(plan)}`, id, plan, prove: () => proveIncident(id, plan) };
}

/** The incident of a seed. The difficulties take turns. */
export const seedCase = (seed: number, version = generatorVersion): Case =>
  caseOf({ version, difficulty: difficulties[seed % difficulties.length]!, seed });

export const appsFor = (causes: readonly Cause[], version = generatorVersion): App[] =>
  catalogueOf(version).apps.filter((app) => causes.every((cause) => fits(cause, app)));

/** Chosen causes in an application, under the rules of its version. A single cause also has its other repairs proved. */
export function chosenCase(causes: readonly Cause[], app: App, seed = 1): Case {
  const id: IncidentId = {
    version: app.records ? generatorVersion : 1,
    difficulty: 'easy',
    seed,
  };
  const plan = { app, causes: inRequestOrder(causes), oddities: [], dbHost: workers[seed % workers.length]! };
  return {
    name: describe(plan),
    id,
    plan,
    prove: async () => {
      await proveIncident(id, plan);
      if (causes.length === 1) await proveOtherRepairs(id, plan);
    },
  };
}
