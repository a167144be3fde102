import type { RequestView, View } from '../../lab/index.ts';
import { runningTasks, serviceNamed } from './lookup.ts';
import { browserName } from '../../lab/traffic/browser-name.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate, type Judgement } from './predicate.ts';
import { entryHost, watchRequests } from './requests.ts';
import { tooFewAnswered } from './shortfalls.ts';

/* Checks on the path of requests: the host through which they entered, and the services that called each other. */

/** At least `n` requests to port `p` of any host were answered. */
export function httpAny(p: number, n: number): Predicate {
  return watchRequests(`http(any:${p})>=${n}`, (since, now) => {
    const have = since.filter(
      (each) => each.port === p && each.outcome === 'answered' && entryHost(each, now) !== undefined,
    ).length;
    return have >= n ? met : unmet(have === 0 ? messages.notAnsweredAt : messages.answeredAt, { p, have, n });
  });
}

/** A page on port `p` of any host was opened in the browser, which runs the page's scripts. */
export function viewed(p: number): Predicate {
  return watchRequests(`viewed(${p})`, (since) =>
    since.some(({ from, port, status }) => from === browserName && port === p && status === 200)
      ? met
      : unmet(messages.notViewed, { p }),
  );
}

/**
 * Collects a value from each request since the step began. It is taken as soon as the request is seen, while the task and
 * the container that took part still exist.
 */
function collect(
  name: string,
  valueOf: (request: RequestView, now: View) => string | undefined,
  judge: (values: ReadonlySet<string>, now: View) => Judgement,
): Predicate {
  return {
    name,
    begin: (start) => {
      let last = start.requests.at(-1)?.id ?? -1;
      const values = new Set<string>();
      return ({ now }) => {
        for (const request of now.requests.filter(({ id }) => id > last)) {
          const value = valueOf(request, now);
          if (value !== undefined) values.add(value);
        }
        last = now.requests.at(-1)?.id ?? last;
        return judge(values, now);
      };
    },
  };
}

/** A task of the service answered a request that entered through a host that runs none of its tasks. */
export function detour(S: string): Predicate {
  return collect(
    `detour(${S})`,
    (each, now) => {
      const hosts = runningTasks(now, S).map(({ nodeId }) => now.swarm?.nodes[nodeId]?.hostname);
      const entry = answeredBy(each, now) === S ? entryHost(each, now) : undefined;
      return hosts.includes(entry) ? undefined : entry;
    },
    (entries) => (entries.size > 0 ? met : unmet(messages.noDetour, { S })),
  );
}

/** The service whose task answered a request; undefined when none did. */
function answeredBy({ outcome, taskId }: RequestView, now: View): string | undefined {
  return outcome === 'answered' ? now.swarm?.tasks[taskId ?? '']?.serviceName : undefined;
}

/** The service whose container sent a request. */
function askedBy({ from }: RequestView, now: View): string | undefined {
  return now.swarm?.tasks[now.containers[from]?.taskId ?? '']?.serviceName;
}

/** The value for requests without an answer. */
const failed = '';

/** At least `d` different tasks answered requests that a container of service `C` sent to this name. */
export function knows(C: string, name: string, d = 1): Predicate {
  return collect(
    d === 1 ? `knows(${C},${name})` : `knows(${C},${name})>=${d}`,
    (each, now) => {
      if (each.to !== name || askedBy(each, now) !== C) return undefined;
      return each.outcome === 'answered' ? each.taskId : failed;
    },
    (values) => {
      const { size } = new Set([...values].filter((value) => value !== failed));
      if (size >= d) return met;
      if (size > 0) return tooFewAnswered(name, size, d);
      return unmet(values.has(failed) ? messages.unknown : messages.notAsked, { S: C, name });
    },
  );
}

/** A container of service `C` got an answer from this name, and the text is part of its first line. */
export function received(C: string, name: string, text: string): Predicate {
  return collect(
    `received(${C},${name}~${text})`,
    (each, now) => (each.to === name && askedBy(each, now) === C ? each.answer : undefined),
    (answers) =>
      [...answers].some((answer) => answer.includes(text))
        ? met
        : unmet(messages.notReceived, { S: C, name, have: text }),
  );
}

/** A task of the service that is still running answered a request, and the text is part of the answer's first line. */
export function serves(S: string, text: string): Predicate {
  return collect(
    `serves(${S}~${text})`,
    (each, now) => (answeredBy(each, now) === S && each.answer?.includes(text) ? each.taskId : undefined),
    (tasks, now) =>
      runningTasks(now, S).some(({ id }) => tasks.has(id)) ? met : unmet(messages.notServed, { S, have: text }),
  );
}

/**
 * Containers of service `C` got answers from as many addresses of `S` as it has running tasks: one request to each, not
 * several to the address that they share.
 */
export function measured(C: string, S: string): Predicate {
  return collect(
    `measured(${C},${S})`,
    (each, now) =>
      askedBy(each, now) === C && answeredBy(each, now) === S ? `${each.to} ${each.taskId ?? ''}` : undefined,
    (pairs, now) => {
      if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
      const tasks = runningTasks(now, S);
      const asked = [...pairs].map((pair) => pair.split(' '));
      const addresses = new Set(asked.filter(([, id]) => tasks.some((task) => task.id === id)).map(([to]) => to));
      const reached = tasks.filter(({ id }) => asked.some(([, task]) => task === id)).length;
      const have = Math.min(addresses.size, reached);
      return tasks.length > 0 && have >= tasks.length
        ? met
        : unmet(have === 0 ? messages.noneMeasured : messages.notMeasured, { P: C, S, have, n: tasks.length });
    },
  );
}

/** A Prometheus that runs as service `S` has answered that an alert fires. */
export function rang(S: string, alert: string): Predicate {
  return collect(
    `rang(${S},${alert})`,
    (each, now) =>
      answeredBy(each, now) === S && each.answer?.includes(`"alertname":"${alert}"`) && each.answer.includes('"firing"')
        ? alert
        : undefined,
    (found) => (found.size > 0 ? met : unmet(messages.notRang, { S, have: alert })),
  );
}

/** A connection of service `C` was still good after so many minutes without a request. */
export function outlasts(C: string, n: number): Predicate {
  const minute = 60_000_000;
  return watchRequests(`outlasts(${C})>=${n}`, (since, now) => {
    const own = since.filter((each) => askedBy(each, now) === C);
    const held = own.some(({ at, from, outcome }, i) => {
      const before = own.slice(0, i).findLast((each) => each.from === from);
      return outcome === 'answered' && before?.outcome === 'answered' && at - before.at >= n * minute;
    });
    return held ? met : unmet(messages.notOutlasted, { S: C, n });
  });
}
