import { useEffect, useState } from 'preact/hooks';
import type { LabPort } from '../../../../lab/index.ts';
import { addedOutage } from '../../model/debrief/added-outage.ts';
import type { Debrief } from '../../model/debrief/debrief.ts';
import { findLooseEnds, type LooseEnd } from '../../model/debrief/loose-ends.ts';
import type { EndedIncident } from '../state/incident.ts';

/** Looks for loose ends in a copy of the lab, which takes a few seconds. */
export function useLooseEnds(
  ended: EndedIncident,
  debrief: Debrief,
  connect: () => LabPort,
): readonly LooseEnd[] | 'checking' | 'failed' {
  const [found, setFound] = useState<readonly LooseEnd[] | 'checking' | 'failed'>('checking');
  useEffect(() => {
    const port = connect();
    void addedOutage(debrief, ended.lab, port)
      .then(async (outage) => [...(outage ? [outage] : []), ...(await findLooseEnds(ended, port))])
      .then(setFound, () => setFound('failed'))
      .finally(() => port.close());
    return () => port.close();
  }, [ended, debrief, connect]);
  return found;
}
