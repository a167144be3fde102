import type { SwarmView } from '../../lab/index.ts';
import { fieldWords } from './fields.ts';
import { messages } from './messages.ts';
import { compare, met, stateless, unmet, type Comparison, type Predicate } from './predicate.ts';
import { wantedValue } from './shortfalls.ts';

/** Properties of the swarm that checks can compare. */
const fields = {
  workerToken: (swarm: SwarmView) => swarm.workerToken,
  managerToken: (swarm: SwarmView) => swarm.managerToken,
  taskHistory: (swarm: SwarmView) => swarm.spec.Orchestration.TaskHistoryRetentionLimit ?? 5,
  autolock: (swarm: SwarmView) => (swarm.spec.EncryptionConfig.AutoLockManagers ? 1 : 0),
} as const;

export type ClusterField = keyof typeof fields;

/** Compares the task history limit of the swarm, or whether autolock is on (1 or 0), with a number. */
export function cluster(path: 'taskHistory' | 'autolock', operator: Comparison, want: number): Predicate {
  return stateless(`cluster(${path}${operator}${want})`, (now) => {
    const have = now.swarm && fields[path](now.swarm);
    if (have === undefined) return unmet(messages.noLeader);
    if (compare(have, operator, want)) return met;
    if (path === 'autolock') return unmet(have ? messages.autolocked : messages.unlocked);
    return unmet(messages.cluster, { path: fieldWords[path]!, have: String(have), want: wantedValue(operator, want) });
  });
}

/** A property of the swarm has changed since the step began. */
export function changed(path: ClusterField): Predicate {
  return {
    name: `changed(${path})`,
    begin: (start) => {
      const before = start.swarm && fields[path](start.swarm);
      return ({ now }) =>
        now.swarm && fields[path](now.swarm) !== before ? met : unmet(messages.unchanged, { path: fieldWords[path]! });
    },
  };
}
