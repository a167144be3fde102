import { mix } from '../../../emulator/sim/chance.ts';
import type { App } from './app.ts';
import { areas, type Cause } from './cause.ts';
import { formatIncidentId, type Difficulty, type IncidentId } from './id.ts';
import { workers, type Worker } from './names.ts';
import type { Oddity } from './oddity.ts';
import { catalogueOf } from './versions.ts';

/** What a seed has chosen. */
export interface IncidentPlan {
  readonly app: App;
  /** One to three, in the order in which a request meets them. */
  readonly causes: readonly Cause[];
  readonly oddities: readonly Oddity[];
  readonly dbHost: Worker;
}

const oddityCounts: Readonly<Record<Difficulty, number>> = { easy: 1, medium: 2, hard: 3 };

/** Chooses one of several things. The same incident and purpose always give the same choice. */
export const pick = <T>(id: IncidentId, purpose: string, options: readonly T[]): T =>
  options[mix(formatIncidentId(id), purpose)[0] % options.length]!;

/** Shuffles by a hash of each thing's ID, so that the order doesn't depend on that of the list. */
export function shuffled<T extends { readonly id: string }>(id: IncidentId, purpose: string, all: readonly T[]): T[] {
  const ranked = all.map((item) => ({ item, rank: mix(formatIncidentId(id), purpose, item.id)[0] }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}

const rulesOut = ({ area, excludes = [] }: Cause, other: Cause): boolean =>
  excludes === 'all' || area === other.area || excludes.includes(other.area) || excludes.includes(other.id);

export const canCombine = (a: Cause, b: Cause): boolean => !rulesOut(a, b) && !rulesOut(b, a);

export const fits = (cause: Cause, app: App): boolean => cause.fits?.(app) ?? true;

export const inRequestOrder = (causes: readonly Cause[]): Cause[] =>
  causes.toSorted((a, b) => areas.indexOf(a.area) - areas.indexOf(b.area));

/**
 * Chooses an incident's application, causes and oddities.
 * @throws RangeError if there is no such version of the generator
 */
export function planIncident(id: IncidentId): IncidentPlan {
  const catalogue = catalogueOf(id.version);
  const mixture = { ...id, seed: id.seed % catalogue.mixtures };
  const [firstSlot, ...otherSlots] = pick(mixture, 'recipe', catalogue.recipes[id.difficulty]);
  // The first cause chooses the application, so that causes that fit only one are as frequent as the others.
  const first = shuffled(mixture, 'first cause', catalogue.causes).find((cause) => firstSlot!(cause))!;
  const app = pick(
    mixture,
    'app',
    catalogue.apps.filter((each) => fits(first, each)),
  );
  const causes = [first];
  for (const [i, slot] of otherSlots.entries()) {
    const next = shuffled(mixture, `cause ${i}`, catalogue.causes).find(
      (cause) => fits(cause, app) && slot(cause, app) && causes.every((other) => canCombine(cause, other)),
    );
    if (next) causes.push(next);
  }
  return {
    app,
    causes: inRequestOrder(causes),
    oddities: shuffled(id, 'oddities', catalogue.oddities).slice(0, oddityCounts[id.difficulty]),
    dbHost: pick(id, 'database host', workers),
  };
}
