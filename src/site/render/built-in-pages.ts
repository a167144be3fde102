import { guidePage } from '../../features/laptop-kit/model/kit.ts';
import { planIds } from '../../features/plans/content/plans.ts';
import type { Edition } from '../../ui/render/edition.ts';

/* Pages that only our own site has. They're kept out of optional-pages.ts, so that the workshop doesn't load the plans. */

export const planPages = planIds.map((id) => `teach/${id}`);

export const kitPages = ({ lessons, challenges }: Edition): string[] =>
  [...lessons, ...challenges].map(({ id }) => guidePage(id));
