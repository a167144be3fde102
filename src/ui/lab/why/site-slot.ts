import { siteRoot } from '../../layout/site-root.ts';
import { createWhySlot } from './WhySlot.tsx';

/** The Why? panel of a page whose lab has a column of text beside it. */
export const WhySlot = createWhySlot(() => import('./WhyAnswer.tsx'), siteRoot);
