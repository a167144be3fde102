import type { Cause } from './cause.ts';
import type { IncidentId } from './id.ts';
import { fits, shuffled, type IncidentPlan } from './plan.ts';
import { catalogueOf } from './versions.ts';

const wrongAnswers = 4;

/** Causes whose titles are partly true of each other, so that one can't be a wrong answer for another. */
const overlapping: readonly (readonly string[])[] = [
  ...['broken-daemon-json', 'conflicting-drop-in', 'damaged-raft-log', 'expired-node-certificate'].map((cause) => [
    cause,
    'stopped-engine',
  ]),
  ['removed-node-label', 'rejoined-without-label', 'empty-database', 'second-database'],
  ['worker-left-swarm', 'rejoined-without-label', 'lost-quorum'],
  ['rotated-password', 'undeployed-password', 'stale-password-file'],
  ['duplicate-service-alias', 'forgotten-canary'],
  ['blocked-overlay-port', 'blocked-gossip-port'],
  ['wrong-proxy-upstream', 'drifted-proxy-config'],
];

const overlap = (a: Cause, b: Cause): boolean =>
  a.id === b.id || overlapping.some((group) => group.includes(a.id) && group.includes(b.id));

/** An incident's causes, among others that could have happened to its application and would have looked similar. */
export function suspectsOf(id: IncidentId, { app, causes }: IncidentPlan): Cause[] {
  const looksOf = (cause: Cause): string[] => {
    const { failure, extent } = cause.details(app).symptom;
    return [failure, extent, cause.area];
  };
  const seen = new Set(causes.flatMap(looksOf));
  const others = shuffled(id, 'suspects', catalogueOf(id.version).causes)
    .filter((cause) => fits(cause, app) && !causes.some((each) => overlap(each, cause)))
    .map((cause) => ({ cause, likeness: looksOf(cause).filter((look) => seen.has(look)).length }))
    .sort((a, b) => b.likeness - a.likeness)
    .map(({ cause }) => cause);
  return shuffled(id, 'order of suspects', [...causes, ...others.slice(0, wrongAnswers)]);
}
