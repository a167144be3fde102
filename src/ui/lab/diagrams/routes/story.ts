import type { Backend, ProxyDecision, ProxyDetails } from '../../../../lab/details/routes.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { ownerOf } from './selection.ts';
import type { Words } from './words.ts';

/** Sentences are read aloud, so they only quote the start of a long URL or rule. */
const quoted = (text: string): string => code(text.length > 36 ? `${text.slice(0, 35)}…` : text);

/** Whether the proxy couldn't get an answer from the server that it chose. */
export const isUndelivered = ({ server, isDelivered }: ProxyDecision): boolean => server !== undefined && !isDelivered;

export const isRedirect = ({ server, status }: ProxyDecision): boolean =>
  server === undefined && status >= 300 && status < 400;

export const isEncrypted = ({ asked }: ProxyDecision): boolean => asked.startsWith('https://');

const nameOf = (backend: Backend | undefined, server = ''): string =>
  code(backend?.virtual ?? backend?.parties[0]?.name ?? server);

/** What is wrong with a backend, in a few words. */
export function troubleOf({ trouble, listening, server }: Backend, w: Words): string | undefined {
  const facts = { port: server.split(':')[1] ?? '', listening: listening.join(', ') };
  return trouble && fill(w.troubles[trouble === 'closed' && listening.length > 0 ? 'otherPort' : trouble], facts);
}

/** What became of a request. */
export function outcomeOf(decision: ProxyDecision, { rules, backends }: ProxyDetails, { says }: Words): string {
  const { asked, server, status } = decision;
  const rule = rules.find(({ id }) => id === decision.rule);
  const backend = backends.find((each) => each.server === server);
  const facts = {
    asked: quoted(asked),
    status,
    target: nameOf(backend, server),
    port: server?.split(':')[1] ?? '',
    listening: backend?.listening.join(', ') ?? '',
  };
  if (decision.rule === undefined) return fill(says.unmatched, facts);
  if (isRedirect(decision)) return fill(says.redirected, facts);
  if (server === undefined)
    return fill(status === 503 && rule?.servers?.length === 0 ? says.noServer : says.itself, facts);
  if (!isUndelivered(decision)) return fill(isEncrypted(decision) ? says.decrypted : says.passed, facts);
  if (backend?.trouble === 'closed' && backend.listening.length > 0) return fill(says.otherPort, facts);
  return fill(backend?.trouble === 'apart' ? says.apart : says.undelivered, facts);
}

/** The steps of a request: it arrives, a rule matches, and it ends. */
export function stepsOf(decision: ProxyDecision, proxy: ProxyDetails, w: Words): string[] {
  const rule = proxy.rules.find(({ id }) => id === decision.rule);
  const facts = {
    asked: quoted(decision.asked),
    rule: quoted(rule?.match ?? ''),
    proxy: code(proxy.party.name),
  };
  const matched = rule && decision.server !== undefined ? [fill(w.steps.matched, facts)] : [];
  return [fill(w.steps.arrives, facts), ...matched, outcomeOf(decision, proxy, w)];
}

const ruleCount = ({ rules }: ProxyDetails): number =>
  rules.filter(({ isBuiltIn, error }) => !isBuiltIn && error === undefined).length;

/**
 * For a proxy that hasn't been asked anything.
 * @param replicas all tasks of its service, including itself
 */
export function summaryOf(proxy: ProxyDetails, replicas: readonly ProxyDetails[], { says }: Words): string {
  const { problems, party } = proxy;
  const n = ruleCount(proxy);
  if (replicas.length > 1 && replicas.every((each) => each.problems.length === 0 && ruleCount(each) === n))
    return fill(says.sameRules, { proxy: code(ownerOf(party)), tasks: replicas.length, n });
  if (problems.some((each) => each.includes('not a swarm manager')))
    return fill(says.onWorker, { proxy: code(party.name), host: code(party.host) });
  const template =
    problems.length === 0 ? (n > 0 ? says.rules : says.noRules) : n === 0 ? says.unread : says.partlyRead;
  return fill(template, { proxy: code(party.name), n });
}
