import type { ComposeProject, Service } from '../../../../../lab/rules/compose-project.ts';
import type { Plan } from '../plan.ts';
import type { Subject } from '../types.ts';
import { fates, keysWith } from './fates.ts';

/* Settings that Swarm can't honor. The owner does without them, or leaves the service with Compose. */

/** Without one of these, a service is unlikely to do its job. */
const essential =
  /^(privileged|devices|gpus|runtime|pid|network_mode|provider|models|platform|deploy\.|networks\..*driver)/;

const usualTmpfsOption = /^(rw|noexec|nosuid|nodev|mode=0?1777|size=\d+[kmg]?)$/i;

function unsupportedIn(project: ComposeProject, spec: Service): string[] {
  const { limits, reservations } = spec.deploy?.resources ?? {};
  const found = {
    network_mode: !/^(host|bridge|default)$/.test(spec.network_mode ?? 'default'),
    platform: !/^(linux|windows|amd64|arm64)(\/|$)/.test(spec.platform ?? 'linux'),
    // A service can replace the image's entrypoint, but can't remove it.
    entrypoint: spec.entrypoint?.join('') === '' && !spec.command?.length,
    volumes_from: spec.volumes_from?.some((from) => from.startsWith('container:')),
    tmpfs: spec.tmpfs?.some((each) =>
      each
        .split(':')[1]
        ?.split(',')
        .some((option) => !usualTmpfsOption.test(option)),
    ),
    'deploy.resources.limits.devices': limits?.devices ?? limits?.generic_resources,
    'deploy.resources.reservations.devices': reservations?.devices,
  };
  const ofMounts = (spec.volumes ?? []).flatMap(({ type, volume, bind, tmpfs }, i) =>
    Object.entries({
      type: type === 'image',
      'volume.subpath': volume?.subpath,
      'bind.recursive': bind?.recursive,
      'tmpfs.mode': tmpfs?.mode !== undefined && tmpfs.mode !== 0o1777,
    }).flatMap(([key, value]) => (value ? `volumes.${i}.${key}` : [])),
  );
  const ofNetworks = Object.entries(spec.networks ?? {}).flatMap(([key, attachment]) =>
    [
      ...keysWith('decision', fates.attachment, attachment),
      ...(/^(bridge|overlay)$/.test(project.networks[key]?.driver ?? 'bridge') ? [] : ['driver']),
    ].map((each) => `networks.${key}.${each}`),
  );
  const own = Object.entries(found).flatMap(([key, value]) => (value ? key : []));
  return [...keysWith('decision', fates.service, spec), ...own, ...ofMounts, ...ofNetworks];
}

/** The services whose namespaces a service joins. */
const partnersOf = ({ network_mode: network, pid, ipc }: Service): string[] =>
  [network, pid, ipc].flatMap((mode) => /^service:(.*)/.exec(mode ?? '')?.[1] ?? []);

/** What doing without a setting changes for the container. */
function effectsOf(spec: Service, key: string): Subject[] {
  if (key === 'network_mode')
    return [
      { aspect: 'names', subject: '*' },
      { aspect: 'ports', subject: '*' },
    ];
  if (key === 'entrypoint') return [{ aspect: 'command', subject: '*' }];
  if (key === 'group_add') return [{ aspect: 'user', subject: 'groups' }];
  if (key === 'external_links' || key === 'domainname' || key.endsWith('.driver'))
    return [{ aspect: 'names', subject: '*' }];
  const target = key.startsWith('volumes.') ? spec.volumes?.[Number(key.split('.')[1])]?.target : undefined;
  return target ? [{ aspect: 'files', subject: target }] : [];
}

export function decideUnsupported(plan: Plan): void {
  const { project } = plan.read;
  const { outside } = plan.work;
  const services = Object.entries(project.services);
  const gone: Subject[] = [{ aspect: 'service', subject: '*' }];
  /** A service, and all that share a namespace with it. */
  const groupOf = (name: string): Set<string> => {
    const group = new Set([name]);
    for (const member of group)
      for (const [other, spec] of services)
        if (partnersOf(spec).includes(member) || partnersOf(project.services[member] ?? {}).includes(other))
          group.add(other);
    return group;
  };
  for (const [name, spec] of services) {
    const keys = unsupportedIn(project, spec);
    if (keys.length === 0 || outside.has(name)) continue;
    const group = groupOf(name);
    const leavesStack = services.some(([other]) => !group.has(other) && !outside.has(other));
    const prefersOutside = leavesStack && keys.some((key) => essential.test(key));
    const choices = spec.provider
      ? (['outside'] as const)
      : prefersOutside
        ? (['outside', 'without'] as const)
        : (['without', 'outside'] as const);
    const question = { id: `${name}.unsupported`, choices, values: { service: name, names: keys.join(', ') } };
    const path = ['services', name, ...keys[0]!.split('.')];
    const explains = (choice: string) => (choice === 'outside' ? gone : keys.flatMap((key) => effectsOf(spec, key)));
    if (plan.decide('unsupported', path, question, explains) !== 'outside') continue;
    for (const member of group) {
      if (member !== name && !outside.has(member))
        plan.note('partner', ['services', member], { values: { other: name }, explains: gone });
      outside.add(member);
    }
  }
}
