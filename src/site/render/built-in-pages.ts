import { plans } from '../../features/plans/content/plans.ts';

/* Pages that only our own site has. They're kept out of optional-pages.ts, so that the workshop doesn't load the plans. */

export const planPages = plans.map(({ id }) => `teach/${id}`);
