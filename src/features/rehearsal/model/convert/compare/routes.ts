import type { ComposeProject } from '../../../../../lab/rules/compose-project.ts';
import { isTraefik } from '../../../../../lab/rules/workloads.ts';
import type { Fact, Surroundings } from '../../../../../lab/stand-ins/facts.ts';

/* What a container finds through Docker's socket. For Traefik that's its routes, which it builds as its documentation says. */

type Containers = ReadonlyMap<string, Surroundings>;

const route = (subject: string, value: string, others: readonly string[] = []): Fact => ({
  aspect: 'routes',
  subject,
  value,
  others,
});

function routesOf(proxy: Surroundings, isVersion2: boolean, all: Containers): Fact[] {
  const settings = [...proxy.argv, ...[...proxy.environment].map((each) => each.join('='))].join(' ');
  const isOnSwarm = (isVersion2 ? /providers[._]docker[._]swarmmode=true/i : /providers[._]swarm/i).test(settings);
  const other = isOnSwarm && !isVersion2 ? '@docker' : '@swarm';
  // Every route of an entry point needs the middlewares that the settings name.
  if (settings.includes(other)) return [];
  return [...all].flatMap(([service, { node, labels, serviceLabels, networks }]) => {
    const visible = (isOnSwarm ? serviceLabels : node === proxy.node ? labels : undefined) ?? {};
    const own = Object.entries(visible).filter(([key]) => key.startsWith('traefik.'));
    const hasPort = own.some(([key]) => /\.loadbalancer\.server\.(port|url)$/i.test(key));
    const isReached = networks.some((network) => proxy.networks.includes(network));
    if (visible['traefik.enable'] === 'false' || (isOnSwarm && !hasPort) || !isReached) return [];
    return own.flatMap(([key, rule]) => {
      const [, router, name] = /^(traefik\.\w+\.routers\.([^.]+)\.)rule$/i.exec(key) ?? [];
      const isBroken = own.some(([each, value]) => each.startsWith(router ?? '') && value.includes(other));
      return name === undefined || isBroken ? [] : route(name, `${rule} ${service}`, [service]);
    });
  });
}

/** A proxy's provider has another name on a swarm, and its routes show whether that was done right. */
function withoutProvider(fact: Fact): Fact[] {
  if (/swarmmode$/i.test(fact.subject)) return [];
  const general = (text: string): string =>
    text.replace(/(?<=providers[._]|@)(docker|swarm)/gi, 'any').replace(/,"--providers\.any\.swarmMode=true"/, '');
  return [{ ...fact, subject: general(fact.subject), value: general(fact.value) }];
}

/** Adds what each service finds through the socket to its facts. */
export function withRoutes(
  facts: ReadonlyMap<string, readonly Fact[]>,
  all: Containers,
  { services }: ComposeProject,
): Map<string, Fact[]> {
  return new Map(
    [...facts].map(([service, own]) => {
      const self = all.get(service)!;
      const { image = '' } = services[service] ?? {};
      if (isTraefik(image))
        return [service, [...own.flatMap(withoutProvider), ...routesOf(self, /:v?2(\.|$)/.test(image), all)]];
      const seen = [...all].filter(([, { node }]) => self.hasSocket && node === self.node);
      return [service, [...own, ...seen.map(([name]) => route(`container of ${name}`, 'listed', [name]))]];
    }),
  );
}
