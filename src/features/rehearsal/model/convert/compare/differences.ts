import { isWithin } from '../../../../../lab/rules/workloads.ts';
import type { Fact } from '../../../../../lab/stand-ins/facts.ts';
import type { Change, Subject } from '../types.ts';

/** Something that a service's container gets under Compose and not on the swarm, or the other way round. */
export interface Difference extends Subject {
  readonly service: string;
  /** Whether a choice of the owner's explains it. */
  readonly isListed: boolean;
}

function explains({ service: owner = '', explains: subjects }: Change, service: string, fact: Fact): boolean {
  const involved = [service, ...fact.others];
  return subjects.some(({ aspect, subject }) => {
    if (aspect === 'service') return involved.includes(subject);
    if (aspect !== fact.aspect) return false;
    if (subject === '*') return aspect === 'routes' || involved.includes(owner);
    if (owner !== service) return false;
    if (aspect !== 'files') return subject === fact.subject;
    const [chosen, found] = [subject, fact.subject].map((each) => /^(\w+ )?(.*)/s.exec(each)!);
    return (chosen![1] === undefined || chosen![1] === found![1]) && isWithin(found![2]!, chosen![2]!);
  });
}

/** Whether something new can't take anything from the app, or open it to anyone who was shut out. */
function isGain({ aspect, subject }: Fact, before: ReadonlyMap<string, Fact>): boolean {
  if (aspect === 'ports') return before.has(`ports ${subject.replace(/ on other nodes$/, '')}`);
  return aspect === 'environment' ? subject === 'HOSTNAME' : ['files', 'names', 'routes'].includes(aspect);
}

function changed(...sides: [readonly Fact[] | undefined, readonly Fact[] | undefined]): Fact[] {
  const [before, after] = sides.map(
    (facts) => facts && new Map(facts.map((each) => [`${each.aspect} ${each.subject}`, each])),
  );
  if (!before || !after) return [{ aspect: 'service', subject: '*', value: '', others: [] }];
  return [...new Map([...before, ...after])].flatMap(([key, fact]) => {
    const [a, b] = [before.get(key), after.get(key)];
    if (a ? a.value === b?.value : isGain(fact, before)) return [];
    return { ...fact, others: [...(a?.others ?? []), ...(b?.others ?? [])] };
  });
}

/** It has no values, since they may be passwords. */
export const differencesOf = (
  before: ReadonlyMap<string, readonly Fact[]>,
  after: ReadonlyMap<string, readonly Fact[]>,
  changes: readonly Change[],
): Difference[] =>
  [...new Set([...before.keys(), ...after.keys()])].flatMap((service) =>
    changed(before.get(service), after.get(service)).map((fact) => ({
      service,
      aspect: fact.aspect,
      subject: fact.subject,
      isListed: changes.some((change) => explains(change, service, fact)),
    })),
  );
