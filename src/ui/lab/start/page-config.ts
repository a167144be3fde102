import type { Input, LabHeader } from '../../../lab/index.ts';
import type { Locale } from '../../words/index.ts';

/** A page's description of its lab: JSON in the element `lab-page`. */
export interface PageConfig {
  readonly locale: Locale;
  readonly header: LabHeader;
  /** The name of the lesson, challenge or guide; absent on the home page. */
  readonly lesson?: string;
  /** Whether the page has the lesson's review task instead of the lesson. */
  readonly isReview?: true;
  /** What happens in a new lab before the learner can act. */
  readonly setup?: readonly Input[];
  /** In an author's preview: the version of the lesson's lab. Each version is saved on its own. */
  readonly revision?: string;
}

export const pageConfigId = 'lab-page';

export const readPageConfig = (): PageConfig =>
  JSON.parse(document.getElementById(pageConfigId)!.textContent) as PageConfig;
