import { isTraefik, lacksVipLabel, swarmLabelPrefix } from '../../../../../lab/rules/workloads.ts';
import { filesBelow, isInProject, textIn } from '../folder.ts';
import { append, mapAt, type Draft, type Fields, type Plan } from '../plan.ts';
import type { Subject } from '../types.ts';
import { isDockerSocket, MOST_FILES } from './binds.ts';
import { networkName } from './networks.ts';
import { fitsSwarm } from './payloads.ts';

/* On a swarm, Traefik reads the labels of services, with another provider, and can't detect a container's port. */

const isVersion2 = ({ spec }: Draft): boolean => /:v?2(\.|$)/.test(spec.image ?? '');
const labelsOf = ({ spec }: Draft): string[] => Object.keys(spec.labels ?? {}).filter((key) => /^traefik\./i.test(key));

const flag = /^--providers\.docker(?=$|[.=])/i;
const variable = /^TRAEFIK_PROVIDERS_DOCKER(?=$|_)/;
/** A router, a middleware or a service that the Docker provider defines. */
const reference = /@docker\b/g;

const providerSettings = ({ spec }: Draft): string[] => [
  ...(spec.command ?? []).filter((word) => flag.test(word)),
  ...Object.keys(spec.environment ?? {}).filter((name) => variable.test(name)),
];

/** Whether a file that it mounts may refer to the Docker provider. One that can't be read here may. */
function filesMayRefer({ folder, read }: Plan, { spec }: Draft): boolean {
  const settings = [...(spec.command ?? []), ...Object.keys(spec.environment ?? {})];
  if (!settings.some((each) => /^(--|TRAEFIK_)providers[._]file/i.test(each))) return false;
  const sources = (spec.volumes ?? []).flatMap((each) =>
    each.type === 'bind' && !isDockerSocket(each) ? each.source! : [],
  );
  const files = sources.flatMap(
    (source) => (isInProject(folder, read, source) && filesBelow(folder, source, MOST_FILES)) || [],
  );
  const refers = (file: string): boolean =>
    fitsSwarm(folder.entry(file)!.size) && (textIn(folder.read(file)) ?? '').includes('@docker');
  return files.length === 0 || files.some(refers);
}

/** Whether everything that depends on a Traefik's provider is in the Compose files, where it can be rewritten. */
function canSwitch(plan: Plan, draft: Draft): boolean {
  const { spec } = draft;
  const settings = providerSettings(draft);
  const { networks } = plan.read.project;
  // Other projects join a network by its name, and their containers would lose their routes.
  const isShared = Object.keys(spec.networks ?? {}).some(
    (key) => networks[key]?.name !== `${plan.read.project.name}_${key}`,
  );
  return (
    settings.length > 0 &&
    (spec.volumes ?? []).some(isDockerSocket) &&
    !settings.some((each) => /defaultrule|constraints|usebindportip/i.test(each)) &&
    !isShared &&
    !filesMayRefer(plan, draft)
  );
}

/** Whether a reference to the Docker provider comes from a variable, so that stack.yml can't rewrite it. */
function refersByVariable({ spec, out }: Draft): boolean {
  const count = (...values: unknown[]): number => JSON.stringify(values).match(reference)?.length ?? 0;
  return count(spec.labels, spec.command, spec.environment) > count(out['labels'], out['command']);
}

const withSwarm = (value: unknown): unknown => (typeof value === 'string' ? value.replace(reference, '@swarm') : value);

function switchProvider(plan: Plan, draft: Draft): void {
  const { out, path } = draft;
  const [setting] = providerSettings(draft);
  if (setting === undefined) return;
  const [command, environment] = [out['command'] as string[] | undefined, out['environment'] as Fields | undefined];
  if (!isVersion2(draft)) {
    out['command'] = command?.map((word) => withSwarm(word.replace(flag, '--providers.swarm')));
    out['environment'] =
      environment &&
      Object.fromEntries(
        Object.entries(environment).map(([name, value]) => [name.replace(variable, 'TRAEFIK_PROVIDERS_SWARM'), value]),
      );
  } else if (flag.test(setting)) append(out, 'command', '--providers.docker.swarmMode=true');
  else mapAt(out, 'environment')['TRAEFIK_PROVIDERS_DOCKER_SWARMMODE'] = 'true';
  plan.note('traefik-provider', [...path, flag.test(setting) ? 'command' : 'environment']);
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

/** Returns the proxies that now ask the swarm for its services. */
export function convertTraefik(plan: Plan): Draft[] {
  const drafts = [...plan.drafts.values()];
  const routed = drafts.filter((draft) => labelsOf(draft).length > 0);
  const proxies = drafts.filter(({ spec }) => isTraefik(spec.image));
  if (routed.length === 0) return [];
  const hasRoutesOutside = [...plan.work.outside].some((name) =>
    Object.keys(plan.read.project.services[name]!.labels ?? {}).some((key) => key.startsWith('traefik.')),
  );
  const doubtful = proxies.find((proxy) => !canSwitch(plan, proxy)) ?? [...proxies, ...routed].find(refersByVariable);
  if (doubtful || proxies.length === 0 || hasRoutesOutside) {
    const question = { id: 'traefik', choices: ['docker-provider', 'swarm-provider'] as const };
    const explains = (choice: string): Subject[] =>
      choice === 'swarm-provider' ? [{ aspect: 'routes', subject: '*' }] : [];
    if (plan.decide('traefik-elsewhere', (doubtful ?? routed[0]!).path, question, explains) === 'docker-provider') {
      for (const draft of [...routed, ...proxies]) draft.constraints.add(plan.pin);
      return [];
    }
  }
  for (const proxy of proxies) switchProvider(plan, proxy);
  const isRenaming = !proxies.some(isVersion2);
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
      labels[key.replace(/^traefik\.docker\./, prefix)] = isRenamed
        ? networkName(plan, network)
        : isRenaming
          ? withSwarm(value)
          : value;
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
  return proxies;
}
