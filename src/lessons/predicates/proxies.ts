import type { RequestView, View } from '../../lab/index.ts';
import { serviceNamed } from './lookup.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate, type Judgement } from './predicate.ts';
import { watchRequests } from './requests.ts';

/* Checks on requests that a proxy forwards to services. */

const serviceOf = (now: View, taskId: string | undefined): string | undefined =>
  now.swarm?.tasks[taskId ?? '']?.serviceName;

/**
 * Judges the requests since the step began that the proxy `P` answered with what a task of `S` had told it. Each is looked at
 * as soon as it is seen, while the tasks still exist.
 */
function watchForwarded(
  name: string,
  P: string,
  S: string,
  judge: (requests: readonly RequestView[], now: View) => Judgement,
): Predicate {
  return {
    name,
    begin: (start) => {
      let last = start.requests.at(-1)?.id ?? -1;
      const answers = new Set<string | undefined>();
      const found: RequestView[] = [];
      return ({ now }) => {
        for (const each of now.requests.filter(({ id, status }) => id > last && status === 200)) {
          const asking = serviceOf(now, now.containers[each.from]?.taskId);
          const answering = serviceOf(now, each.taskId);
          if (asking === P && answering === S) answers.add(each.answer);
          if (answering === P && answers.has(each.answer)) found.push(each);
        }
        last = now.requests.at(-1)?.id ?? last;
        return judge(found, now);
      };
    },
  };
}

/** The proxy passed a request on its port `p` to a task of `S`, whose answer has a text in its first line. */
export const behind = (P: string, S: string, p = 80, have = ''): Predicate =>
  watchForwarded(`behind(${P},${S}:${p}~${have})`, P, S, (requests) =>
    requests.some(({ port, answer }) => port === p && answer?.includes(have))
      ? met
      : unmet(have === '' ? messages.notForwarded : messages.notForwardedYet, { P, S, p, have }),
  );

/** `S` knows the address of a host that sent a request to the proxy: its answer names it. */
export const tellsCaller = (P: string, S: string): Predicate =>
  watchForwarded(`tellsCaller(${P},${S})`, P, S, (requests, now) =>
    requests.some(({ from, answer }) => answer?.endsWith(` ${now.hosts[from]?.address ?? '?'}`))
      ? met
      : unmet(messages.callerUnknown, { S }),
  );

/** The latest request that the proxy passed to `S` went to its virtual IP, not to the address of a task. */
export const viaVip = (P: string, S: string): Predicate => ({
  name: `viaVip(${P},${S})`,
  begin: (start) => {
    let last = start.requests.at(-1)?.id ?? -1;
    let holds = false;
    return ({ now }) => {
      const addresses = Object.values(serviceNamed(now, S)?.virtualIps ?? {}).map((each) => each.split('/')[0]);
      for (const { id, from, to, taskId } of now.requests)
        if (id > last && serviceOf(now, now.containers[from]?.taskId) === P && serviceOf(now, taskId) === S)
          holds = addresses.includes(to);
      last = now.requests.at(-1)?.id ?? last;
      return holds ? met : unmet(messages.notViaVip, { P, S });
    };
  },
});

/** A request to port 80 of the proxy was answered with a redirect. */
export const redirects = (P: string): Predicate =>
  watchRequests(`redirects(${P})`, (since, now) =>
    since.some(
      ({ port, status = 0, taskId }) => port === 80 && status > 300 && status < 400 && serviceOf(now, taskId) === P,
    )
      ? met
      : unmet(messages.notRedirected, { P }),
  );
