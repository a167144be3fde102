import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

export interface CheckOptions {
  /** A selector: check only the elements inside it. */
  readonly within?: string;
  readonly without?: string;
  /** Whether to check frames of other origins too, which takes three times as long. */
  readonly frames?: boolean;
  /** Check only these rules, if the others have been checked before. */
  readonly rules?: readonly string[] | undefined;
}

/** The rules that a page breaks according to axe, a line each. */
export async function violations(
  page: Page,
  { within, without, frames = false, rules }: CheckOptions = {},
): Promise<string[]> {
  // A task that is fading in, or a button that is changing its colour, has too little contrast.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const axe = new AxeBuilder({ page }).setLegacyMode(!frames).options({ resultTypes: ['violations'] });
  if (within !== undefined) axe.include(within);
  if (without !== undefined) axe.exclude(without);
  if (rules) axe.withRules([...rules]);
  const found = await axe.analyze();
  return found.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
}
