import type { App } from './app.ts';
import { clinic } from './apps/clinic.ts';
import { news } from './apps/news.ts';
import { shop } from './apps/shop.ts';
import { tickets } from './apps/tickets.ts';
import type { Cause } from './cause.ts';
import { causes } from './causes/index.ts';
import { oddities } from './oddities.ts';
import type { Oddity } from './oddity.ts';

/** What one version of the generator chooses from. */
export interface Catalogue {
  readonly apps: readonly App[];
  readonly causes: readonly Cause[];
  readonly oddities: readonly Oddity[];
}

/**
 * Links and hand-in files name a version, so what a released version chooses must never change: a test compares its plans
 * and set-ups with a fingerprint. To add a cause, or to change how one is injected, add a version and raise
 * `generatorVersion`. Texts and repairs may be corrected at any time.
 */
const versions: Readonly<Record<number, Catalogue>> = {
  1: { apps: [shop, tickets, news, clinic], causes, oddities },
};

/** @throws RangeError if there is no such version */
export function catalogueOf(version: number): Catalogue {
  const catalogue = versions[version];
  if (!catalogue) throw new RangeError(`The incident generator has no version ${version}.`);
  return catalogue;
}
