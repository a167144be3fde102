import type { App } from './app.ts';
import { clinic } from './apps/clinic.ts';
import { news } from './apps/news.ts';
import { shop } from './apps/shop.ts';
import { tickets } from './apps/tickets.ts';
import { withRecords } from './apps/with-records.ts';
import type { Cause } from './cause.ts';
import { causesOfVersion1, causesOfVersion2 } from './causes/index.ts';
import { mixtures } from './id.ts';
import { oddities } from './oddities.ts';
import type { Oddity } from './oddity.ts';
import { recipesOfVersion1, recipesOfVersion2, type Recipes } from './recipes.ts';

/** What one version of the generator chooses from. */
export interface Catalogue {
  readonly apps: readonly App[];
  readonly causes: readonly Cause[];
  readonly oddities: readonly Oddity[];
  readonly recipes: Recipes;
  /** The number of seeds after which the applications and causes repeat. */
  readonly mixtures: number;
}

/**
 * Links and hand-in files name a version, so what a released version chooses must never change: a test compares its plans
 * and set-ups with a fingerprint. To add a cause, or to change how one is injected, add a version and raise
 * `generatorVersion`. Texts and repairs may be corrected at any time.
 */
const versions: Readonly<Record<number, Catalogue>> = {
  1: {
    apps: [shop, tickets, news, clinic],
    causes: causesOfVersion1,
    oddities,
    recipes: recipesOfVersion1,
    mixtures: Infinity,
  },
  2: {
    apps: [
      withRecords(shop, { en: 'orders', ko: '주문' }),
      withRecords(tickets, { en: 'reservations', ko: '예매' }),
      withRecords(news, { en: 'comments', ko: '댓글' }),
      withRecords(clinic, { en: 'bookings', ko: '예약' }),
    ],
    causes: causesOfVersion2,
    oddities,
    recipes: recipesOfVersion2,
    mixtures,
  },
};

/** @throws RangeError if there is no such version */
export function catalogueOf(version: number): Catalogue {
  const catalogue = versions[version];
  if (!catalogue) throw new RangeError(`The incident generator has no version ${version}.`);
  return catalogue;
}
