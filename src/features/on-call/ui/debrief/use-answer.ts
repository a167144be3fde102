import { useState } from 'preact/hooks';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { SafeStore } from '../../../../ui/storage/safe-store.ts';
import { formatIncidentId } from '../../model/id.ts';
import type { EndedIncident } from '../state/incident.ts';

/** The IDs of the causes that the learner named. Empty if they didn't know. */
export type Answer = readonly string[];

/** The answer to "What was the cause?", undefined until it's given. */
export function useAnswer(
  { incident, lasted }: EndedIncident,
  { values }: LabStore,
): [Answer | undefined, (answer: Answer) => void] {
  const store = new SafeStore(values);
  const key = `swarmbox:on-call:answer:${formatIncidentId(incident.id)}:${lasted}`;
  const [answer, setAnswer] = useState(() => store.readJson<unknown[], Answer>(key, (stored) => stored.map(String)));
  const give = (given: Answer): void => {
    store.writeJson(key, given);
    setAnswer(given);
  };
  return [answer, give];
}
