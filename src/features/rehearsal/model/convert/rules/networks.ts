import type { Service } from '../../../../../lab/rules/compose-project.ts';
import { namesOf } from '../declared.ts';
import { mapAt, swarmName, type Draft, type Fields, type Plan } from '../plan.ts';
import { escaped } from '../templates.ts';
import { isDockerSocket } from './binds.ts';
import { fates, keysWith } from './fates.ts';
import { copied } from './settings.ts';

/* Networks, and the names by which services find each other. */

const isOnHost = (plan: Plan, spec: Service): boolean =>
  spec.network_mode === 'host' ||
  Object.keys(spec.networks ?? {}).some((key) => plan.read.project.networks[key]?.name === 'host');

/** The keys of a service's networks in the stack. */
function networksOf(plan: Plan, spec: Service): string[] {
  if (isOnHost(plan, spec)) return [];
  const partner = plan.read.project.services[/^service:(.*)/.exec(spec.network_mode ?? '')?.[1] ?? ''];
  if (partner) return Object.keys(partner.networks ?? { default: null });
  return spec.network_mode ? [spec.network_mode === 'none' ? 'isolated' : 'bridged'] : Object.keys(spec.networks ?? {});
}

/** A network's name on the swarm. */
export function networkName(plan: Plan, key: string): string {
  const { name: project, networks } = plan.read.project;
  const { name = `${project}_${key}`, external } = networks[key] ?? {};
  if (name === 'bridge') return `${plan.name}_bridged`;
  return external ? name : swarmName((name === `${project}_${key}` ? `${plan.name}_${key}` : name).slice(0, 63));
}

function declare(plan: Plan, key: string): void {
  if (Object.hasOwn(plan.sections.networks, key)) return;
  const { services, networks } = plan.read.project;
  const network = networks[key];
  const at = ['networks', key];
  const name = networkName(plan, key);
  const out = mapAt(plan.sections.networks, key);
  if (name !== `${plan.name}_${key}` || network?.external) out['name'] = plan.text([...at, 'name'], name);
  if (network?.external && network.name !== 'bridge') {
    out['external'] = true;
    plan.work.networks.push(name);
    const question = {
      id: `network.${name}`,
      group: 'external-networks',
      choices: ['overlay'] as const,
      values: { name },
    };
    plan.decide('external-network', at, question);
    return;
  }
  out['driver'] = 'overlay';
  if (!network && key === 'isolated') out['internal'] = true;
  // Whoever has Docker's socket may start containers on it.
  const hasSocket = Object.values(services).some(({ volumes }) => volumes?.some(isDockerSocket));
  if (hasSocket || [...plan.work.outside].some((each) => Object.hasOwn(services[each]?.networks ?? {}, key)))
    out['attachable'] = true;
  if (!network) return;
  plan.gather('overlay', ['networks'], key);
  const isOverlay = network.driver === 'overlay';
  for (const field of [
    ...keysWith('kept', fates.network, network),
    ...(isOverlay && network.driver_opts ? ['driver_opts'] : []),
  ])
    out[field] = copied(plan, [...at, field], (network as unknown as Fields)[field]);
  const { config: pools = [], ...ipam } = network.ipam ?? {};
  const kept = pools.flatMap(({ subnet }, i) =>
    subnet?.includes('.') && /^(bridge|overlay)$/.test(network.driver ?? 'bridge')
      ? { subnet: plan.text([...at, 'ipam', 'config', i, 'subnet'], subnet) }
      : [],
  );
  if (kept.length > 0) out['ipam'] = { config: kept };
  const dropped = [
    ...keysWith('dropped', fates.network, network),
    ...(!isOverlay && network.driver_opts ? ['driver_opts'] : []),
    ...[ipam, ...pools]
      .flatMap(Object.keys)
      .flatMap((field) => (field === 'subnet' && kept.length === pools.length ? [] : `ipam.${field}`)),
  ];
  for (const field of dropped) plan.gather('dropped', at, `networks.${key}.${field}`);
}

/** Where an engine takes the subnets of its bridges from, such as docker_gwbridge's. */
const bridgePools = /^(172\.(1[6-9]|2\d|3[01])|192\.168)\./;

export function convertNetworks(plan: Plan): void {
  const { project } = plan.read;
  for (const draft of plan.drafts.values()) {
    const { name, spec, path, out } = draft;
    const aliased = Object.values(spec.networks ?? {}).flatMap((each) => each?.aliases ?? []);
    // A service wouldn't have these names, and another project or a database row may use any of them.
    const extra = namesOf(project, name).filter(
      (each) =>
        each !== plan.serviceName(name) &&
        !each.includes('{{') &&
        (!aliased.includes(each) || [name, spec.container_name, spec.hostname].includes(each)),
    );
    const keys = networksOf(plan, spec);
    if (isOnHost(plan, spec)) {
      out['networks'] = ['host'];
      plan.sections.networks['host'] = { name: 'host', external: true };
      draft.constraints.add(plan.pin);
      plan.note('host-network', [...path, 'network_mode']);
    } else if (keys.includes('bridged')) plan.note('default-bridge', [...path, 'network_mode']);
    if (keys.some((key) => project.networks[key]?.ipam?.config?.some(({ subnet = '' }) => bridgePools.test(subnet)))) {
      draft.constraints.add(plan.pin);
      plan.gather('own-subnet', [], name);
    }
    const attachments = keys.map((key) => {
      declare(plan, key);
      const at = [...path, 'networks', key];
      const { aliases: own = [], driver_opts: options } = spec.networks?.[key] ?? {};
      for (const field of keysWith('dropped', fates.attachment, spec.networks?.[key]))
        plan.gather('dropped', at, field);
      const aliases = [
        ...own.map((each, i) => plan.text([...at, 'aliases', i], each)),
        ...extra.filter((each) => !own.includes(each)).map(escaped),
      ];
      const fields = {
        ...(aliases.length > 0 && { aliases }),
        ...(options && { driver_opts: copied(plan, [...at, 'driver_opts'], options) }),
      };
      return [key, Object.keys(fields).length > 0 ? fields : null] as const;
    });
    if (attachments.some(([, fields]) => fields)) out['networks'] = Object.fromEntries(attachments);
    else if (keys.length > 0 && keys.join() !== 'default') out['networks'] = keys;
    if (extra.length > 0 && keys.length > 0)
      plan.note('aliases', [...path, 'container_name'], { names: extra.join(', ') });
    else if (spec.container_name) plan.gather('dropped', [...path, 'container_name'], 'container_name');
    if (spec.links) plan.gather('dropped', [...path, 'links'], 'links');
    if (plan.serviceName(name) !== name) plan.note('renamed', path, { name: plan.serviceName(name) });
    hosts(plan, draft);
  }
}

function hosts(plan: Plan, { spec, path, out, constraints }: Draft): void {
  if (!spec.extra_hosts) return;
  const at = [...path, 'extra_hosts'];
  out['extra_hosts'] = spec.extra_hosts.map((line, i) => plan.text([...at, i], line.replace('=', ':')));
  if (!spec.extra_hosts.some((line) => line.endsWith('=host-gateway'))) return;
  constraints.add(plan.pin);
  plan.note('host-gateway', at);
}
