import type { Backend, ProxyDecision, ProxyDetails, ProxyRule } from '../../../../lab/details/routes.ts';
import type { Party } from '../../../../lab/journeys/journey.ts';
import type { Scene } from '../diagram.ts';

/** A rule with the backends that are drawn beside it. */
export interface Route {
  readonly rule: ProxyRule;
  readonly backends: readonly Backend[];
  /** The one that stands for them all where room is short. */
  readonly mainBackend: Backend | undefined;
  /** Whether nothing draws attention to it, so that it may be left out. */
  readonly isOptional: boolean;
}

/** A proxy's rules and its latest requests. */
export interface Selection {
  readonly routes: readonly Route[];
  /** In the order of their rules, so that links don't cross. Those without one come last. */
  readonly decisions: readonly ProxyDecision[];
}

/** A task's service, or a standalone container's own name. */
export const ownerOf = ({ name, serviceId }: Party): string => (serviceId ? name.replace(/\.\d+$/, '') : name);

const mostDecisions = 4;

/**
 * The subject's rule, those that are in use and the broken ones are never optional. If there are none, the first isn't.
 * @param made the decisions of all replicas, oldest first
 */
export function select(
  proxy: ProxyDetails,
  made: readonly ProxyDecision[],
  own: ProxyDecision | undefined,
  { subject }: Scene,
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
  const rules = proxy.rules.filter((rule) => !rule.isBuiltIn || usesOf(rule).length > 0);
  const notable = rules.filter(
    (rule) =>
      usesOf(rule).length > 0 ||
      rule.error !== undefined ||
      backendsOf(rule).some(({ parties, trouble }) => trouble ?? parties.some((party) => ownerOf(party) === subject)),
  );
  const routes = rules.map((rule): Route => {
    const backends = backendsOf(rule);
    const urgency = ({ server, trouble }: Backend): number =>
      2 * Number(rule.id === own?.rule && server === own.server) + Number(trouble !== undefined);
    const [mainBackend] = backends.toSorted((a, b) => urgency(b) - urgency(a));
    return {
      rule,
      backends,
      mainBackend,
      isOptional: notable.length > 0 ? !notable.includes(rule) : rule !== rules[0],
    };
  });
  const placeOf = ({ rule }: ProxyDecision): number =>
    rule === undefined ? rules.length : rules.findIndex(({ id }) => id === rule);
  const decisions = recent
    .filter((each) => placeOf(each) >= 0)
    .sort((a, b) => placeOf(a) - placeOf(b) || a.asked.localeCompare(b.asked));
  return { routes, decisions };
}
