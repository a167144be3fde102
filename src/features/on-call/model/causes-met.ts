import { say, type Text } from '../../../i18n/text.ts';
import { generatorVersion, type IncidentId } from './id.ts';
import { namesOf } from './names.ts';
import { planIncident } from './plan.ts';
import { catalogueOf } from './versions.ts';

/* The causes in a learner's history. They follow from the incidents' IDs, so nothing about them is stored. */

/** The headlines of an incident's causes, as its review has them. */
export function causeTitles(id: IncidentId): Text[] {
  const { app, causes, dbHost } = planIncident(id);
  return causes.map((cause) => say(cause.details(app).title, namesOf(app, dbHost)));
}

/** How many of the causes that new incidents can have were in these incidents. */
export function causesMet(played: readonly IncidentId[]): { n: number; all: number } {
  const { causes } = catalogueOf(generatorVersion);
  const met = new Set(played.flatMap((id) => planIncident(id).causes));
  return { n: causes.filter((cause) => met.has(cause)).length, all: causes.length };
}
