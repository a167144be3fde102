import type { ComposeProject, Service } from '../../../../../lab/rules/compose-project.ts';
import type { Plan } from '../plan.ts';
import type { Subject } from '../types.ts';
import { fates, keysWith } from './fates.ts';

/* Settings that Swarm can't honor. The owner does without them, or leaves the service with Compose. */

/** These only restrain a container, or share out the server's resources, so no app can depend on them. */
const restraints =
  /^(cpu\w+|memswap_limit|mem_swappiness|oom_kill_disable|blkio_config|storage_opt|cgroup_parent|annotations)$/;

function isRestraint(spec: Service, key: string): boolean {
  if (key === 'security_opt') return spec.security_opt!.every((option) => option.startsWith('no-new-privileges'));
  const value: unknown = spec[key as keyof Service];
  return restraints.test(key) || value === false || (Array.isArray(value) && value.length === 0);
}

const usualTmpfsOption = /^(rw|noexec|nosuid|nodev|noatime|mode=0?1777|size=\d+[kmg]?)$/i;

/** A stack's tmpfs only takes a size. */
const tmpfsOptions = ({ tmpfs = [] }: Service): string[] =>
  [...new Set(tmpfs.flatMap((each) => each.split(':')[1]?.split(',') ?? []))].filter(
    (option) => !usualTmpfsOption.test(option),
  );

function unsupportedIn(project: ComposeProject, spec: Service): string[] {
  const { limits, reservations } = spec.deploy?.resources ?? {};
  const found = {
    network_mode: !/^(host|bridge|default)$/.test(spec.network_mode ?? 'default'),
    platform: !/^(linux|windows|amd64|arm64)(\/|$)/.test(spec.platform ?? 'linux'),
    // A service can replace the image's entrypoint, but can't remove it.
    entrypoint: spec.entrypoint?.join('') === '' && !spec.command?.length,
    volumes_from: spec.volumes_from?.some((from) => from.startsWith('container:')),
    tmpfs: tmpfsOptions(spec).length > 0,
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
  if (key === 'volumes_from') return [{ aspect: 'files', subject: '*' }];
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
  /** A service, and all that share a namespace with it. */
  const groupOf = (name: string): Set<string> => {
    const group = new Set([name]);
    for (const member of group)
      for (const [other, spec] of services)
        if (partnersOf(spec).includes(member) || partnersOf(project.services[member] ?? {}).includes(other))
          group.add(other);
    return group;
  };
  const jobs = Object.keys(project.jobs ?? {}).join(', ');
  if (jobs) plan.decide('triggered-jobs', ['jobs'], { id: 'jobs', choices: ['omitted'], values: { names: jobs } });
  for (const [name, spec] of services) {
    if (outside.has(name)) continue;
    const all = unsupportedIn(project, spec);
    const keys = all.filter((key) => !isRestraint(spec, key));
    for (const key of all) if (!keys.includes(key)) plan.gather('unenforced', ['services', name, key], key);
    if (keys.length === 0) continue;
    const question = {
      id: `${name}.unsupported`,
      ...(spec.provider
        ? { choices: ['outside'] as const }
        : { group: 'unsupported', choices: ['without', 'outside'] as const }),
      values: {
        names: keys.map((key) => (key === 'tmpfs' ? `tmpfs (${tmpfsOptions(spec).join(',')})` : key)).join(', '),
      },
    };
    const path = ['services', name, ...keys[0]!.split('.')];
    const explains = (choice: string): Subject[] =>
      choice === 'outside'
        ? [...groupOf(name)].map((subject) => ({ aspect: 'service', subject }))
        : keys.flatMap((key) => effectsOf(spec, key));
    if (plan.decide('unsupported', path, question, explains) !== 'outside') continue;
    for (const member of groupOf(name)) {
      if (member !== name && !outside.has(member)) plan.note('partner', ['services', member], { other: name });
      outside.add(member);
    }
  }
}
