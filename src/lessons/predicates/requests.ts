import type { RequestView, View } from '../../lab/index.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate, type Judgement } from './predicate.ts';
import { tooFewAnswered } from './shortfalls.ts';

/* Checks on the requests that the learner and the lab's programs have sent since the step began. Visitors don't count. */

/**
 * A predicate on all requests since the step began, except those that a container sends to itself, as health checks do.
 * The view drops old requests, so they are collected here.
 */
export function watchRequests(name: string, judge: (since: readonly RequestView[], now: View) => Judgement): Predicate {
  return {
    name,
    begin: (start) => {
      let last = start.requests.at(-1)?.id ?? -1;
      const since: RequestView[] = [];
      return ({ now }) => {
        since.push(...now.requests.filter(({ id, from, containerId }) => id > last && from !== containerId));
        last = now.requests.at(-1)?.id ?? last;
        return judge(since, now);
      };
    },
  };
}

/** The host to which a request was sent, by name, address or as localhost; undefined when it was sent to no host. */
export function entryHost({ to, from }: RequestView, now: View): string | undefined {
  if (to === 'localhost' || to.startsWith('127.')) return now.hosts[from]?.name;
  return Object.values(now.hosts).find(({ name, address }) => to === name || to === address)?.name;
}

/** At least `n` requests to port `p` of a host were answered. */
export function http(H: string, p: number, n: number): Predicate {
  return watchRequests(`http(${H}:${p})>=${n}`, (since, now) => {
    const have = since.filter(
      (each) => each.port === p && each.outcome === 'answered' && entryHost(each, now) === H,
    ).length;
    return have >= n ? met : unmet(have === 0 ? messages.notAnswered : messages.answered, { H, p, have, n });
  });
}

/** At least `d` different tasks of the service answered requests. */
export function by(S: string, d: number): Predicate {
  return watchRequests(`by(${S})>=${d}`, (since, now) => {
    const answering = since.filter((each) => each.outcome === 'answered').map((each) => each.taskId ?? '');
    const tasks = [...new Set(answering)].filter((id) => now.swarm?.tasks[id]?.serviceName === S);
    return tasks.length >= d ? met : tooFewAnswered(S, tasks.length, d);
  });
}

/** The latest pages of two tasks of the service differ. Only their first lines are compared: the view has no more. */
export function differ(S: string): Predicate {
  return watchRequests(`differ(${S})`, (since, now) => {
    const pages = since.filter(
      ({ status, taskId }) => status === 200 && now.swarm?.tasks[taskId ?? '']?.serviceName === S,
    );
    const latest = new Map(pages.map(({ taskId, answer }) => [taskId, answer]));
    if (new Set(latest.values()).size > 1) return met;
    return latest.size > 1 ? unmet(messages.samePage, { S }) : tooFewAnswered(S, latest.size, 2);
  });
}
