import { serviceNamed, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { compare, met, stateless, unmet, type Comparison, type Predicate } from './predicate.ts';
import { wantedCount, wrongTaskCount } from './shortfalls.ts';

/** Compares how many of a job's tasks run now. Their desired state is `complete`, so `running` does not count them. */
export function atOnce(S: string, operator: Comparison, n: number): Predicate {
  return stateless(`atOnce(${S})${operator}${n}`, (now) => {
    const have = tasksOf(now, S).filter((task) => task.state === 'running').length;
    return compare(have, operator, n) ? met : wrongTaskCount(S, have, operator, n);
  });
}

/** Compares how often the job was run again since it was created. */
export function rerun(S: string, operator: Comparison, times: number): Predicate {
  return stateless(`rerun(${S})${operator}${times}`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const have = service.jobIteration ?? 0;
    if (compare(have, operator, times)) return met;
    return unmet(have === 0 ? messages.notRerun : messages.reruns, {
      S,
      have,
      want: wantedCount(operator, times, '회'),
    });
  });
}
