import { useEffect } from 'preact/hooks';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { withQuality } from '../model/repair-quality.ts';
import { incidentWords } from '../words/index.ts';
import type { EndedIncident } from './state/incident.ts';
import { clockTime } from './traffic-graph.ts';

/** "Resolved in 2:08", followed a few seconds later by whether the repair was clean. Undefined unless it's resolved. */
export function useResolvedText(ended: EndedIncident | undefined, locale: Locale): string | undefined {
  useEffect(() => {
    if (ended?.resolved) void ended.sideEffects.run();
  }, [ended]);
  if (!ended?.resolved) return undefined;
  const result = fill(incidentWords[locale].goal.resolved, { time: clockTime(ended.took) });
  return withQuality(result, ended.sideEffects.count, locale);
}
