import type { Cause } from './cause.ts';
import type { IncidentId } from './id.ts';
import { fits, shuffled, type IncidentPlan } from './plan.ts';
import { catalogueOf } from './versions.ts';

const wrongAnswers = 4;

/** An incident's causes, among others that could have happened to its application and would have looked similar. */
export function suspectsOf(id: IncidentId, { app, causes }: IncidentPlan): Cause[] {
  const looksOf = (cause: Cause): string[] => {
    const { failure, extent } = cause.details(app).symptom;
    return [failure, extent, cause.area];
  };
  const seen = new Set(causes.flatMap(looksOf));
  const others = shuffled(id, 'suspects', catalogueOf(id.version).causes)
    .filter((cause) => fits(cause, app) && !causes.some((each) => each.id === cause.id))
    .map((cause) => ({ cause, likeness: looksOf(cause).filter((look) => seen.has(look)).length }))
    .sort((a, b) => b.likeness - a.likeness)
    .map(({ cause }) => cause);
  return shuffled(id, 'order of suspects', [...causes, ...others.slice(0, wrongAnswers)]);
}
