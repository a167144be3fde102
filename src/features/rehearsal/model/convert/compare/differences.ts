import { isWithin } from '../../../../../lab/rules/workloads.ts';
import type { Fact, Facts } from '../../../../../lab/stand-ins/facts.ts';
import type { Change, Subject } from '../types.ts';

/** Something that a service's container gets under Compose and not on the swarm, or the other way round. */
export interface Difference extends Subject {
  readonly service: string;
  /** Whether an entry of the list explains it. */
  readonly isListed: boolean;
}

const pathIn = (subject: string): string => subject.replace(/^write /, '');

function explains({ service: owner, explains: subjects }: Change, service: string, fact: Fact): boolean {
  return subjects.some(({ aspect, subject }) => {
    const isInvolved = [service, ...fact.others].includes(owner ?? '');
    if (aspect === 'service') return isInvolved;
    if (aspect !== fact.aspect) return false;
    if (subject === '*') return isInvolved;
    // A name is the same for all who look it up.
    if (aspect === 'names') return subject === fact.subject;
    if (owner !== service) return false;
    if (aspect !== 'files') return subject === fact.subject;
    const isOnlyWriting = subject.startsWith('write ');
    return (!isOnlyWriting || fact.subject.startsWith('write ')) && isWithin(pathIn(fact.subject), pathIn(subject));
  });
}

function* changed(before: Facts | undefined, after: Facts | undefined): Iterable<Fact> {
  if (!before || !after) {
    yield { aspect: 'service', subject: '*', value: '', others: [] };
    return;
  }
  for (const [key, fact] of new Map([...before, ...after])) {
    const [a, b] = [before.get(key), after.get(key)];
    // An added name does no harm, so the list has to tell it from a lost one.
    const subject = fact.aspect === 'names' && !a ? `new ${fact.subject}` : fact.subject;
    if (a?.value !== b?.value) yield { ...fact, subject, others: [...(a?.others ?? []), ...(b?.others ?? [])] };
  }
}

/** It has no values, since they may be passwords. */
export const differencesOf = (
  before: ReadonlyMap<string, Facts>,
  after: ReadonlyMap<string, Facts>,
  changes: readonly Change[],
): Difference[] =>
  [...new Set([...before.keys(), ...after.keys()])].flatMap((service) =>
    [...changed(before.get(service), after.get(service))].map((fact) => ({
      service,
      aspect: fact.aspect,
      subject: fact.subject,
      isListed: changes.some((change) => explains(change, service, fact)),
    })),
  );
