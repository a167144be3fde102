import { isPlain } from '../lab/script/guards.ts';
import type { Twin } from '../lab/index.ts';
import { list, plain } from './objects.ts';

type Counts = NonNullable<Twin['notes']>['replaced'];

/** How many values an imported swarm has lost in its public form. A command or a health check counts as one value. */
export function hiddenCounts({ objects: real }: Twin, { objects: shown }: Twin): Counts {
  const counts = { variables: 0, configs: 0, others: 0 };
  function compare(value: unknown, kept: unknown, key: string): void {
    if (key === 'Env') counts.variables += list(value).filter((each) => !list(kept).includes(each)).length;
    else if (isPlain(value))
      for (const [field, each] of Object.entries(value)) compare(each, plain(kept)[field], field);
    else if (Array.isArray(value) && value.some(isPlain)) value.forEach((each, i) => compare(each, list(kept)[i], key));
    else if (value && JSON.stringify(value) !== JSON.stringify(kept)) counts[key === 'Data' ? 'configs' : 'others']++;
  }
  compare(real, shown, '');
  return counts;
}
