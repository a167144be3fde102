import type { Backend, ProxyDecision, ProxyDetails, ProxyRule } from '../../../../lab/details/routes.ts';
import type { Party } from '../../../../lab/journeys/journey.ts';
import type { Scene } from '../diagram.ts';

/** A rule with the backends that are drawn beside it. */
export interface Route {
  readonly rule: ProxyRule;
  readonly backends: readonly Backend[];
  readonly hiddenBackends: number;
}

/** As much of a proxy as fits into the picture. */
export interface Selection {
  readonly routes: readonly Route[];
  readonly hiddenRules: number;
  /** In the order of their rules, so that links don't cross. Those without one come last. */
  readonly decisions: readonly ProxyDecision[];
}

/** A task's service, or a standalone container's own name. */
export const ownerOf = ({ name, serviceId }: Party): string => (serviceId ? name.replace(/\.\d+$/, '') : name);

const mostDecisions = 4;

/**
 * Prefers what the learner's own request used, then the subject's rule, those that are in use, and the broken ones.
 * @param made the decisions of all replicas, oldest first
 */
export function select(
  proxy: ProxyDetails,
  made: readonly ProxyDecision[],
  own: ProxyDecision | undefined,
  { view, subject }: Scene,
): Selection {
  const all = [...new Map([...made, ...(own ? [own] : [])].map((each) => [each.asked, each])).values()];
  const recent = all.sort((a, b) => Number(a === own) - Number(b === own) || a.at - b.at).slice(-mostDecisions);
  const usesOf = ({ id }: ProxyRule): ProxyDecision[] => recent.filter(({ rule }) => rule === id);
  const backendsOf = (rule: ProxyRule): Backend[] => {
    const servers = rule.servers ?? usesOf(rule).map(({ server }) => server);
    const nameOf = ({ parties, server }: Backend): string => parties[0]?.name ?? server;
    return proxy.backends
      .filter(({ server }) => servers.includes(server))
      .sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }));
  };
  const weightOf = (rule: ProxyRule): number =>
    8 * Number(rule.id === own?.rule) +
    4 * Number(backendsOf(rule).some(({ parties }) => parties.some((party) => ownerOf(party) === subject))) +
    2 * Number(usesOf(rule).length > 0) +
    Number(rule.error !== undefined || backendsOf(rule).some(({ trouble }) => trouble));

  const listed = proxy.rules.filter((rule) => !rule.isBuiltIn || usesOf(rule).length > 0);
  const others = [view.visitors, proxy.problems[0], recent.find(({ rule }) => rule === undefined)].filter(
    Boolean,
  ).length;
  const room = Math.max(2, 4 - others);
  const kept = listed.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, room);
  const rules = listed.filter((rule) => kept.includes(rule));
  const forwarding = rules.filter((rule) => backendsOf(rule).length > 0).length;
  const perRule = Math.max(1, Math.floor((view.visitors ? 4 : 5) / Math.max(1, forwarding)));
  const routes = rules.map((rule): Route => {
    const backends = backendsOf(rule);
    const urgency = ({ server, trouble }: Backend): number =>
      2 * Number(rule.id === own?.rule && server === own.server) + Number(trouble !== undefined);
    const shown = backends.toSorted((a, b) => urgency(b) - urgency(a)).slice(0, perRule);
    return {
      rule,
      backends: backends.filter((each) => shown.includes(each)),
      hiddenBackends: backends.length - shown.length,
    };
  });
  const placeOf = ({ rule }: ProxyDecision): number =>
    rule === undefined ? rules.length : rules.findIndex(({ id }) => id === rule);
  const decisions = recent
    .filter((each) => placeOf(each) >= 0)
    .sort((a, b) => placeOf(a) - placeOf(b) || a.asked.localeCompare(b.asked));
  return { routes, hiddenRules: listed.length - rules.length, decisions };
}
