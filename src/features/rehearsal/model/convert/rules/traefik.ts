import { isTraefik, lacksVipLabel, swarmLabelPrefix } from '../../../../../lab/rules/workloads.ts';
import { append, mapAt, type Draft, type Fields, type Plan } from '../plan.ts';
import type { Subject } from '../types.ts';
import { networkName } from './networks.ts';

/* On a swarm, Traefik reads the labels of services, with another provider, and can't detect a container's port. */

const isVersion2 = ({ spec }: Draft): boolean => /:v?2(\.|$)/.test(spec.image ?? '');
const labelsOf = ({ spec }: Draft): string[] => Object.keys(spec.labels ?? {}).filter((key) => /^traefik\./i.test(key));

/** Returns whether the provider is set in flags or variables, and not in a file. */
function switchProvider(plan: Plan, draft: Draft): boolean {
  const { out, path, spec } = draft;
  const flag = /^--providers\.docker(?=$|[.=])/i;
  const variable = /^TRAEFIK_PROVIDERS_DOCKER(?=$|_)/;
  const hasFlags = spec.command?.some((word) => flag.test(word)) && out['command'];
  const names = Object.keys(spec.environment ?? {}).filter((name) => variable.test(name));
  if (!hasFlags && names.length === 0) return false;
  const explains: Subject[] = [];
  if (hasFlags) {
    if (isVersion2(draft)) append(out, 'command', '--providers.docker.swarmMode=true');
    else out['command'] = (out['command'] as string[]).map((word) => word.replace(flag, '--providers.swarm'));
    explains.push({ aspect: 'command', subject: '*' });
  } else {
    const renamed = (name: string): string =>
      isVersion2(draft) ? name : name.replace(variable, 'TRAEFIK_PROVIDERS_SWARM');
    const added = isVersion2(draft) ? { TRAEFIK_PROVIDERS_DOCKER_SWARMMODE: 'true' } : {};
    const entries = Object.entries(mapAt(out, 'environment')).map(([name, value]) => [renamed(name), value] as const);
    out['environment'] = { ...Object.fromEntries(entries), ...added };
    for (const subject of [...names, ...names.map(renamed), ...Object.keys(added)])
      explains.push({ aspect: 'environment', subject });
  }
  plan.note('traefik-provider', [...path, hasFlags ? 'command' : 'environment'], { explains });
  return true;
}

function addPort(plan: Plan, draft: Draft, labels: Fields): void {
  const { name, spec, path } = draft;
  const keys = labelsOf(draft);
  const isRouted = spec.labels?.['traefik.enable'] !== 'false';
  if (!isRouted || keys.some((key) => /\.loadbalancer\.server\.(port|url)$|^traefik\.port$/i.test(key))) return;
  const declared = [
    ...(spec.ports ?? []).map(({ target = 0 }) => target),
    ...(spec.expose ?? []).map((each) => Number.parseInt(each, 10)),
  ];
  const known = isTraefik(spec.image) ? [8080] : [...new Set(declared)].sort((a, b) => a - b);
  // Under Compose, Traefik takes the lowest port that the container exposes.
  const choices = known.length > 0 ? known : [80, 3000, 5000, 8000, 8080, 9000];
  const port = plan.decide('traefik-port', [...path, 'labels'], {
    id: `${name}.traefik-port`,
    choices,
    safe: known[0]?.toString(),
  });
  const service = keys.map((key) => /^traefik\.\w+\.services\.[^.]+/.exec(key)?.[0]).find(Boolean);
  labels[`${service ?? `traefik.http.services.${plan.name}-${plan.serviceName(name)}`}.loadbalancer.server.port`] =
    port;
}

export function convertTraefik(plan: Plan): void {
  const drafts = [...plan.drafts.values()];
  const routed = drafts.filter((draft) => labelsOf(draft).length > 0);
  const proxies = drafts.filter(({ spec }) => isTraefik(spec.image));
  const unswitched = proxies.filter((proxy) => !switchProvider(plan, proxy));
  if (routed.length === 0) return;
  if (unswitched.length > 0 || proxies.length === 0) {
    const question = { id: 'traefik', choices: ['swarm-provider', 'docker-provider'] as const };
    if (plan.decide('traefik-elsewhere', (unswitched[0] ?? routed[0]!).path, question) === 'docker-provider') {
      for (const draft of [...routed, ...proxies]) draft.constraints.add(plan.pin);
      return;
    }
  }
  const { networks } = plan.read.project;
  const prefix = swarmLabelPrefix(proxies[0]?.spec.image);
  for (const draft of routed) {
    const labels = mapAt(draft.deploy, 'labels');
    const all = Object.entries(mapAt(draft.out, 'labels'));
    const moved = labelsOf(draft);
    for (const [key, value] of all.filter(([each]) => moved.includes(each))) {
      const network =
        key === 'traefik.docker.network'
          ? Object.keys(networks).find((each) => networks[each]?.name === draft.spec.labels?.[key])
          : undefined;
      const isRenamed = network !== undefined && networkName(plan, network) !== networks[network]?.name;
      labels[key.replace(/^traefik\.docker\./, prefix)] = isRenamed ? networkName(plan, network) : value;
    }
    draft.out['labels'] =
      all.length > moved.length ? Object.fromEntries(all.filter(([key]) => !moved.includes(key))) : undefined;
    plan.note('traefik-labels', [...draft.path, 'labels']);
    addPort(plan, draft, labels);
    const isDirect = draft.spec.labels?.['traefik.enable'] === 'false' || draft.deploy['endpoint_mode'] === 'dnsrr';
    if (isTraefik(draft.spec.image) || isDirect || !lacksVipLabel(moved)) continue;
    labels[`${prefix}lbswarm`] = 'true';
    plan.note('traefik-vip', [...draft.path, 'labels']);
  }
}
